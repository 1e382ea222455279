package dev.firedrill.distribution.kubeadm;

import dev.firedrill.commandline.Crictl;
import dev.firedrill.commandline.Etcd;
import dev.firedrill.commandline.Kubectl;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.SecretOutput;
import dev.firedrill.distribution.ScratchApi;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the second etcd and API server as a static pod, with the images on the node. The API server
 * has the same flags, certificates and encryption as that of the node, but another etcd and another
 * address: loopback, with verification on both sides.
 */
final class KubeadmScratchApi implements ScratchApi {

  private static final String NAME = "firedrill-scratch";
  private static final String MANIFEST = KubeadmFiles.MANIFESTS + "/" + NAME + ".yaml";
  private static final String DATA = "/var/lib/" + NAME;
  private static final String ETCD = "scratch-etcd";
  private static final String API = "scratch-kube-apiserver";
  private static final String ETCD_URL = "https://127.0.0.1:12379";
  private static final String PEER_URL = "https://127.0.0.1:12380";
  private static final int PORT = 16443;
  private static final String SERVER = "https://127.0.0.1:" + PORT;

  /** Flags with another value, and the audit log, which only one API server may write. */
  private static final Set<String> NOT_TAKEN_OVER =
      Set.of(
          "etcd-servers",
          "etcd-servers-overrides",
          "secure-port",
          "bind-address",
          "audit-log-path");

  @Override
  public void start(NodeShell controlPlane, String snapshot) {
    RequiredCommand.run(controlPlane, RequiredCommand.remove(MANIFEST));
    RequiredCommand.run(controlPlane, Command.of("rm", "-rf", DATA));
    try (EtcdPrograms programs =
        EtcdPrograms.mounted(controlPlane, ScratchEtcd.image(controlPlane))) {
      RequiredCommand.run(controlPlane, Etcd.snapshotRestore(programs.etcdutl(), snapshot, DATA));
    }
    Pod api = StaticPod.require(controlPlane, NodeFiles.API_SERVER).pod();
    Pod scratch =
        StaticPod.find(controlPlane, NodeFiles.ETCD)
            .map(etcd -> scratch(etcd.pod(), api))
            .orElseGet(() -> withoutEtcd(controlPlane, api));
    controlPlane.write(
        MANIFEST, Serialization.asYaml(scratch).getBytes(StandardCharsets.UTF_8), "0600");
  }

  @Override
  public Optional<String> notReady(NodeShell controlPlane) {
    CommandResult answer =
        controlPlane.run(Kubectl.raw(KubeadmFiles.ADMIN_CONF, SERVER, "/readyz"));
    return answer.succeeded()
        ? Optional.empty()
        : Optional.of(answer.stderr().strip() + answer.stdout().strip());
  }

  @Override
  public String get(NodeShell controlPlane, String path) {
    return SecretOutput.printedBy(controlPlane, Kubectl.raw(KubeadmFiles.ADMIN_CONF, SERVER, path));
  }

  @Override
  public void remove(NodeShell controlPlane) {
    controlPlane.run(RequiredCommand.remove(MANIFEST));
    for (String container : List.of(API, ETCD)) {
      Crictl.containerId(controlPlane, container)
          .ifPresent(id -> controlPlane.run(Crictl.stopAtOnce(id)));
    }
    controlPlane.run(Command.of("rm", "-rf", DATA));
  }

  @Override
  public boolean ended(NodeShell controlPlane) {
    return Crictl.containerId(controlPlane, API).isEmpty()
        && Crictl.containerId(controlPlane, ETCD).isEmpty()
        && Crictl.readyPods(controlPlane).stream().noneMatch(pod -> pod.startsWith(NAME));
  }

  /** Creates the pod on a node whose etcd is external. */
  private static Pod withoutEtcd(NodeShell controlPlane, Pod api) {
    ScratchEtcd own = new ScratchEtcd(DATA + "/pki");
    own.createCertificates(controlPlane);
    Pod etcd =
        new PodBuilder()
            .withNewSpec()
            .withContainers(own.container(controlPlane))
            .endSpec()
            .build();
    Pod scratch = scratch(etcd, api);
    List<Container> containers = scratch.getSpec().getContainers();
    List<String> command =
        new ArrayList<>(
            containers.get(1).getCommand().stream()
                .filter(flag -> !ScratchEtcd.REPLACED.contains(name(flag)))
                .toList());
    command.addAll(own.ofApiServer());
    Container server =
        new ContainerBuilder(containers.get(1))
            .withCommand(command)
            .addNewVolumeMount()
            .withName(NAME)
            .withMountPath(DATA)
            .endVolumeMount()
            .build();
    return new PodBuilder(scratch)
        .editSpec()
        .withContainers(containers.get(0), server)
        .endSpec()
        .build();
  }

  /** Creates the pod from the manifests of the node. */
  static Pod scratch(Pod etcd, Pod api) {
    List<Volume> volumes = new ArrayList<>(api.getSpec().getVolumes());
    etcd.getSpec().getVolumes().stream()
        .filter(volume -> volume.getName().equals("etcd-certs"))
        .forEach(volumes::add);
    volumes.add(
        new VolumeBuilder()
            .withName(NAME)
            .withNewHostPath()
            .withPath(DATA)
            .withType("DirectoryOrCreate")
            .endHostPath()
            .build());
    return new PodBuilder()
        .withNewMetadata()
        .withName(NAME)
        .withNamespace("kube-system")
        .endMetadata()
        .withNewSpec()
        .withHostNetwork(true)
        .withPriorityClassName(api.getSpec().getPriorityClassName())
        .withSecurityContext(api.getSpec().getSecurityContext())
        .withContainers(
            etcd(etcd.getSpec().getContainers().get(0)), api(api.getSpec().getContainers().get(0)))
        .withVolumes(volumes)
        .endSpec()
        .build();
  }

  private static Container etcd(Container own) {
    List<String> command = new ArrayList<>(List.of("etcd"));
    for (String flag :
        List.of(
            "cert-file",
            "client-cert-auth",
            "key-file",
            "trusted-ca-file",
            "peer-cert-file",
            "peer-client-cert-auth",
            "peer-key-file",
            "peer-trusted-ca-file")) {
      own.getCommand().stream()
          .filter(each -> each.startsWith("--" + flag + "="))
          .forEach(command::add);
    }
    command.addAll(
        List.of(
            "--name=default",
            "--data-dir=" + DATA,
            "--listen-client-urls=" + ETCD_URL,
            "--advertise-client-urls=" + ETCD_URL,
            "--listen-peer-urls=" + PEER_URL,
            "--initial-advertise-peer-urls=" + PEER_URL,
            "--initial-cluster=default=" + PEER_URL));
    return new ContainerBuilder()
        .withName(ETCD)
        .withImage(own.getImage())
        .withImagePullPolicy(own.getImagePullPolicy())
        .withCommand(command)
        .withVolumeMounts(
            own.getVolumeMounts().stream()
                .filter(mount -> mount.getName().equals("etcd-certs"))
                .toList())
        .addNewVolumeMount()
        .withName(NAME)
        .withMountPath(DATA)
        .endVolumeMount()
        .build();
  }

  private static Container api(Container own) {
    List<String> command =
        new ArrayList<>(
            own.getCommand().stream()
                .filter(flag -> !NOT_TAKEN_OVER.contains(name(flag)))
                .toList());
    command.addAll(
        List.of("--etcd-servers=" + ETCD_URL, "--secure-port=" + PORT, "--bind-address=127.0.0.1"));
    return new ContainerBuilder(own)
        .withName(API)
        .withCommand(command)
        .withLivenessProbe(null)
        .withReadinessProbe(null)
        .withStartupProbe(null)
        .withResources(null)
        .build();
  }

  private static String name(String flag) {
    return flag.replaceFirst("^--", "").replaceFirst("=.*", "");
  }
}
