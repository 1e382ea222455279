package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.machine.Places;
import dev.firedrill.model.Component;
import java.util.stream.Stream;

/** The names and paths of k3s, and of RKE2, which is built from the code of k3s. */
public enum Layout {
  /** All components are in one process. */
  K3S("k3s", "k3s"),
  /** The control plane, etcd and kube-proxy are static pods. */
  RKE2("rke2", "rke2-server");

  static final String NODE_PASSWORD = "/etc/rancher/node/password";

  private final Component component;
  private final String serverUnit;

  Layout(String program, String serverUnit) {
    this.component = new Component(program);
    this.serverUnit = serverUnit;
  }

  static Layout of(Machine machine) {
    return machine.programs().containsKey(RKE2.component) ? RKE2 : K3S;
  }

  Component component() {
    return component;
  }

  String serverUnit() {
    return serverUnit;
  }

  String agentUnit() {
    return this + "-agent";
  }

  Stream<String> units() {
    return Stream.of(serverUnit, agentUnit());
  }

  /** The path of the program. */
  public String program() {
    return "/usr/local/bin/" + this;
  }

  String config() {
    return "/etc/rancher/" + this + "/config.yaml";
  }

  String data() {
    return "/var/lib/rancher/" + this;
  }

  String server() {
    return data() + "/server";
  }

  String agent() {
    return data() + "/agent";
  }

  String tls() {
    return server() + "/tls/";
  }

  String listener() {
    return tls() + "dynamic-cert.json";
  }

  String renewListener() {
    return tls() + "dynamic-cert-regenerate";
  }

  String credentials() {
    return server() + "/cred/";
  }

  String token() {
    return server() + "/token";
  }

  String agentToken() {
    return server() + "/agent-token";
  }

  String sqlite() {
    return server() + "/db/state.db";
  }

  String etcd() {
    return server() + "/db/etcd";
  }

  String etcdData() {
    return etcd() + "/member";
  }

  String etcdName() {
    return etcd() + "/name";
  }

  String tombstone() {
    return etcd() + "/tombstone";
  }

  String resetFlag() {
    return server() + "/db/reset-flag";
  }

  String proxyKubeconfig() {
    return agent() + "/kubeproxy.kubeconfig";
  }

  /** The paths that other components read. */
  public Places places() {
    return new Places(
        "/etc/rancher/" + this + "/" + this + ".yaml",
        agent() + "/kubelet.kubeconfig",
        "",
        agent() + "/etc/kubelet.conf.d/00-" + this + "-defaults.conf",
        agent() + "/client-kubelet.crt",
        agent() + "/serving-kubelet",
        agent() + "/pod-manifests",
        agent() + "/etc/cni/net.d",
        credentials() + "controller.kubeconfig",
        credentials() + "scheduler.kubeconfig",
        tls() + "serving-kube-apiserver",
        tls() + "client-ca",
        tls() + "server-ca",
        tls() + "service.key",
        tls() + "etcd/server-client",
        tls() + "etcd/client",
        tls() + "etcd/server-ca");
  }

  /** The name of the program. */
  @Override
  public String toString() {
    return component.value();
  }
}
