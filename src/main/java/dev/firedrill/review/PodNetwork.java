package dev.firedrill.review;

import static dev.firedrill.review.Finding.Severity.WARNING;

import java.util.Locale;
import java.util.stream.Stream;

/** The CNI plugins that Firedrill knows, with the requirements in their documentation. */
public enum PodNetwork {
  FLANNEL(
      "(kube-)?flannel.*",
      "kube-proxy stays necessary; upgrade flannel separately",
      "a podCIDR, the module br_netfilter, the CNI plugins, and UDP port 8472 to all nodes"),
  CALICO(
      "calico-node|canal",
      "each release of Calico is tested with about three minor versions of Kubernetes: upgrade Calico first",
      "TCP port 179 and IP-in-IP with BGP, or UDP port 4789 with VXLAN; TCP port 5473 with Typha"),
  CILIUM(
      "cilium",
      "upgrade Cilium first, one minor version at a time, after its pre-flight check; if it replaces kube-proxy, disable that add-on",
      "a kernel with eBPF, UDP port 8472 and TCP port 4240 to all nodes");

  private final String daemonSet;
  private final String upgrade;
  private final String node;

  PodNetwork(String daemonSet, String upgrade, String node) {
    this.daemonSet = daemonSet;
    this.upgrade = upgrade;
    this.node = node;
  }

  private boolean isIn(ObjectSet objects) {
    return objects.of("DaemonSet").anyMatch(set -> set.name().matches(daemonSet));
  }

  /** Adds what the plugins of the cluster need. */
  public static void audit(ObjectSet objects, Review review) {
    Review.Sheet table =
        review.table("Pod network", "Plugin", "For an upgrade", "For a new node", "Limit");
    Stream.of(values())
        .filter(each -> each.isIn(objects))
        .forEach(
            each ->
                table.row(
                    each.name().toLowerCase(Locale.ROOT),
                    each.upgrade,
                    each.node,
                    each == FLANNEL
                        ? ""
                        : "Firedrill cannot run this plugin, and does not evaluate its own kinds of policies"));
  }

  static void enforcement(ObjectSet objects, Review review) {
    if (FLANNEL.isIn(objects)
        && objects.of("NetworkPolicy").findAny().isPresent()
        && objects
            .of("DaemonSet", "ServiceAccount")
            .noneMatch(
                each -> each.name().matches(".*(calico|cilium|kube-router|network-policies).*"))) {
      review.add(
          WARNING,
          "flannel",
          "does not enforce NetworkPolicies, so they have no effect",
          NetworkReview.TOPIC,
          "add an engine such as kube-router or Calico");
    }
  }
}
