package dev.firedrill.backend.simulated.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.firedrill.backend.simulated.api.store.ObjectMerge;
import dev.firedrill.model.Version;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Upgrades the static pods and the addons of a control plane node. */
final class ControlPlaneUpgrade {

  private static final Pattern ETCD_IMAGE = Pattern.compile("/etcd:([0-9][^\\s\"]*)");
  private static final Duration ETCD_LIMIT = Duration.ofSeconds(150);

  private final Session session;
  private final ClusterConfiguration target;

  /** Upgrades this machine to the version of that configuration. */
  ControlPlaneUpgrade(Session session, ClusterConfiguration target) {
    this.session = session;
    this.target = target;
  }

  void staticPods() {
    String address = session.machine().address();
    Manifests manifests = new Manifests(target, session.node(), address);
    Certificates certificates = new Certificates(session, target, address);
    StaticPods pods = new StaticPods(session, certificates);
    if (target.external().isEmpty()) {
      etcd(pods, withFlags("etcd", manifests.etcd(List.of())));
    }
    session.say(
        "[upgrade/staticpods] Writing new Static Pod manifests to"
            + " \"/etc/kubernetes/tmp/kubeadm-upgraded-manifests\"");
    Manifests.CONTROL_PLANE.forEach(
        each -> pods.replace(each, withFlags(each, manifests.of(each))));
    certificates.renewKubeconfig(Paths.ADMIN);
    if (session.files().exists(Paths.SUPER_ADMIN)) {
      certificates.renewKubeconfig(Paths.SUPER_ADMIN);
    }
  }

  private void etcd(StaticPods pods, String manifest) {
    session.say("[upgrade/etcd] Upgrading to TLS for etcd");
    EtcdAccess etcd = EtcdAccess.fromCluster(session, Paths.ADMIN);
    etcd.requireHealthy();
    String installed = etcdVersion(session.text(Paths.manifest("etcd")));
    String desired = etcdVersion(manifest);
    if (Version.parse(desired).compareTo(Version.parse(installed)) < 0) {
      session.say(
          "[upgrade/etcd] Non fatal issue encountered during upgrade: the desired etcd version"
              + " \"%s\" is older than the currently installed \"%s\". Skipping etcd upgrade",
          desired, installed);
    } else {
      pods.replace("etcd", manifest);
      session.say("[upgrade/etcd] Waiting for etcd to become available");
      etcd.awaitAvailable(ETCD_LIMIT);
    }
  }

  private static String etcdVersion(String manifest) {
    Matcher image = ETCD_IMAGE.matcher(manifest);
    if (!image.find()) {
      throw new IllegalArgumentException("no image of etcd in " + manifest);
    }
    return image.group(1);
  }

  /** Upgrades the addons after the last control plane node. */
  void addons() {
    List<String> behind = notUpgraded();
    if (behind.isEmpty()) {
      ClusterObjects.addons(session, target);
    } else {
      session.say(
          "[upgrade/addons] skip upgrade addons because control plane instances [%s] have not been"
              + " upgraded",
          String.join(" ", behind));
    }
  }

  private List<String> notUpgraded() {
    List<Pod> servers =
        session.admin(
            client ->
                client
                    .pods()
                    .inNamespace("kube-system")
                    .withLabel("component", "kube-apiserver")
                    .list()
                    .getItems());
    Optional<String> own =
        servers.stream()
            .filter(pod -> session.node().equals(pod.getSpec().getNodeName()))
            .map(StaticPods::image)
            .findFirst();
    return servers.stream()
        .filter(pod -> !own.equals(Optional.of(StaticPods.image(pod))))
        .map(pod -> pod.getSpec().getNodeName())
        .sorted()
        .toList();
  }

  /** Writes the kubelet's configuration from the cluster to this machine. */
  static void kubeletConfiguration(Session session, String prefix, String yaml) {
    session.say(
        "[%s] Backing up kubelet config file to /etc/kubernetes/tmp/kubeadm-kubelet-config/config.yaml",
        prefix);
    KubeletStart.writeConfiguration(session, patched(session, yaml));
    KubeletStart.removeFlags(session);
  }

  private static String patched(Session session, String yaml) {
    return patch(session, "kubeletconfiguration+merge.json")
        .map(patch -> Documents.yaml(ObjectMerge.mergePatch(tree(yaml), patch)))
        .orElse(yaml);
  }

  private String withFlags(String component, String manifest) {
    String appended =
        patch(session, component + "+json.json").stream()
            .flatMap(JsonNode::valueStream)
            .map(each -> "    - " + each.path("value").asText() + "\n")
            .collect(Collectors.joining());
    return manifest.replace("    image: ", appended + "    image: ");
  }

  /**
   * A file in {@code --patches}. Only a merge patch for the kubelet, and a JSON patch that appends
   * flags, are simulated.
   */
  private static Optional<JsonNode> patch(Session session, String name) {
    return session.argv().stream()
        .filter(argument -> argument.startsWith("--patches="))
        .map(argument -> argument.split("=", 2)[1] + "/" + name)
        .filter(session.files()::exists)
        .findFirst()
        .map(file -> tree(session.text(file)));
  }

  private static JsonNode tree(String yaml) {
    return Serialization.unmarshal(yaml, JsonNode.class);
  }
}
