package dev.firedrill.distribution.kubeadm;

import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.model.Version;
import dev.firedrill.release.Releases;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The CoreDNS of a cluster, as {@code kubeadm upgrade} judges it. kubeadm replaces CoreDNS by the
 * version of the new release, and changes its configuration with the library
 * coredns/corefile-migration. This library only knows released versions and some plugins.
 */
final class CoreDns {

  private static final String NAMESPACE = "kube-system";

  /** Any other form is "not supported" as the start version of a migration. */
  private static final Pattern RELEASED = Pattern.compile("v?\\d+\\.\\d+\\.\\d+");

  private static final Set<String> KNOWN_PLUGINS =
      Set.of(
          "autopath",
          "cache",
          "errors",
          "forward",
          "health",
          "hosts",
          "k8s_external",
          "kubernetes",
          "log",
          "loadbalance",
          "loop",
          "prometheus",
          "ready",
          "reload",
          "rewrite",
          "transfer");

  private final List<String> versions;
  private final Set<String> unknownPlugins;
  private final Optional<String> otherService;

  private CoreDns(
      List<String> versions, Set<String> unknownPlugins, Optional<String> otherService) {
    this.versions = versions;
    this.unknownPlugins = unknownPlugins;
    this.otherService = otherService;
  }

  static CoreDns of(KubernetesClient client) {
    Optional<StoredConfiguration> stored = KubeadmSettings.configuration(client);
    Optional<String> address =
        stored.filter(each -> !each.disablesDns()).flatMap(StoredConfiguration::dnsAddress);
    List<Deployment> running =
        client
            .apps()
            .deployments()
            .inNamespace(NAMESPACE)
            .withLabel("k8s-app", "kube-dns")
            .list()
            .getItems();
    ConfigMap map = client.configMaps().inNamespace(NAMESPACE).withName("coredns").get();
    List<Service> services = client.services().inNamespace(NAMESPACE).list().getItems();
    return new CoreDns(
        running.stream()
            .map(each -> each.getSpec().getTemplate().getSpec().getContainers().get(0).getImage())
            .map(image -> image.replaceFirst("@.*", "").replaceFirst("^.*[:/]", ""))
            .toList(),
        map == null ? Set.of() : unknownPlugins(map.getData().getOrDefault("Corefile", "")),
        services.stream().anyMatch(each -> each.getMetadata().getName().equals("kube-dns"))
            ? Optional.empty()
            : services.stream()
                .filter(each -> address.equals(Optional.ofNullable(each.getSpec().getClusterIP())))
                .map(each -> each.getMetadata().getName())
                .findFirst());
  }

  /** The plugins in server blocks that kubeadm does not know. */
  static Set<String> unknownPlugins(String corefile) {
    Set<String> found = new TreeSet<>();
    int depth = 0;
    for (String line : corefile.lines().toList()) {
      List<String> words = List.of(line.replaceFirst("(^|\\s)#.*", "").strip().split("\\s+"));
      if (depth == 1 && words.get(0).matches("[a-z].*")) {
        found.add(words.get(0));
      }
      depth += words.contains("{") ? 1 : 0;
      depth -= words.contains("}") ? 1 : 0;
    }
    found.removeAll(KNOWN_PLUGINS);
    return found;
  }

  /** True if the cluster has another DNS server. */
  boolean isMissing() {
    return versions.isEmpty();
  }

  /**
   * The checks that kubeadm must not enforce. Without CoreDNS they always fail. A plugin that
   * kubeadm does not know stays in the configuration as it is.
   */
  List<String> ignoredChecks() {
    List<String> ignored = new ArrayList<>();
    if (isMissing()) {
      ignored.add("CoreDNSMigration");
    }
    if (isMissing() || !unknownPlugins.isEmpty()) {
      ignored.add("CoreDNSUnsupportedPlugins");
    }
    return ignored;
  }

  /** What the upgrade to that version refuses, or changes at the operator's risk. */
  List<UpgradeConflict> conflicts(Version to) {
    List<UpgradeConflict> found = new ArrayList<>();
    Version target = Version.parse(Releases.known().images(to).coredns());
    if (versions.size() > 1) {
      found.add(
          new UpgradeConflict(
              "the Deployments with the label k8s-app=kube-dns",
              "one, because kubeadm refuses to upgrade several",
              versions.size() + " Deployments",
              Optional.empty()));
    }
    for (String version : versions) {
      if (!RELEASED.matcher(version).matches() || target.isOlderThan(Version.parse(version))) {
        found.add(
            new UpgradeConflict(
                "the image of CoreDNS",
                "the tag of a released version up to %s, because kubeadm can replace no other"
                    .formatted(target),
                "the tag " + version,
                Optional.empty()));
      } else if (!unknownPlugins.isEmpty() && !Version.parse(version).equals(target)) {
        found.add(
            new UpgradeConflict(
                "the ConfigMap coredns",
                "plugins that kubeadm knows",
                "plugins that kubeadm does not know: " + String.join(", ", unknownPlugins),
                Optional.of(
                    "the upgrade keeps their configuration; check that CoreDNS %s accepts it"
                        .formatted(target))));
      }
    }
    otherService.ifPresent(
        service ->
            found.add(
                new UpgradeConflict(
                    "the Service of the DNS server",
                    "the name kube-dns, because kubeadm creates this Service with the same address",
                    "the name " + service,
                    Optional.empty())));
    return found;
  }
}
