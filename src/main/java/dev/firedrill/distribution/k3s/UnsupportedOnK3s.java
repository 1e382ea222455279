package dev.firedrill.distribution.k3s;

import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Operations that Firedrill does not support on k3s, or that k3s does not need. */
final class UnsupportedOnK3s {

  private static final List<String> STEPS_AND_FAULTS =
      List.of(
          "check-backup-schedule",
          "check-etcd-alarms",
          "compact-etcd",
          "defragment-etcd",
          "disarm-etcd-alarms",
          "encrypt-secrets",
          "join-worker.expired",
          "join-control-plane.expired",
          "apply",
          "delete",
          "verify-access",
          "set-pod-security",
          "verify-pod-security",
          "install-policy-engine",
          "verify-connection",
          "verify-network",
          "enable-audit-log",
          "verify-audit-log",
          "install-kms-plugin",
          "add-encryption-key",
          "use-encryption-key",
          "rewrite-secrets",
          "remove-encryption-key",
          "verify-encryption",
          "fill-etcd-quota",
          "initialise-etcd",
          "reset-node",
          "restore-namespace",
          "roll-back-control-plane",
          "roll-back-kube-proxy",
          "schedule-backups",
          "upgrade-etcd");

  /** Steps and faults for single etcd members. */
  private static final List<String> MEMBERS =
      List.of(
          "list-etcd-members",
          "rejoin-etcd-member",
          "remove-etcd-member",
          "wipe-etcd-member",
          "check-etcd-alarms",
          "compact-etcd",
          "defragment-etcd",
          "disarm-etcd-alarms",
          "fill-etcd-quota",
          "initialise-etcd",
          "upgrade-etcd");

  private static final List<String> AUTHORITIES =
      List.of("expire-authorities", "publish-authorities", "renew-authorities");

  /** See rotate-ca in pkg/cli/cert and pkg/server/cert.go of k3s. */
  private static final String OF_AUTHORITIES =
      "not supported on %1$s yet: %1$s keeps its CAs in etcd and refuses other CA files";

  private UnsupportedOnK3s() {}

  /** The unsupported steps and faults, each with the reason. */
  static Map<String, String> stepsAndFaults(Flavor flavor) {
    Map<String, String> reasons =
        STEPS_AND_FAULTS.stream()
            .collect(
                Collectors.toMap(
                    Function.identity(),
                    keyword -> "Firedrill does not support this on " + flavor + " yet"));
    AUTHORITIES.forEach(keyword -> reasons.put(keyword, OF_AUTHORITIES.formatted(flavor)));
    reasons.put("restore-etcd.name", flavor + " names the etcd members itself");
    return Map.copyOf(reasons);
  }

  /** The same for a server with SQLite, which has no etcd members. */
  static Map<String, String> withSqlite() {
    Map<String, String> reasons = new HashMap<>(stepsAndFaults(Flavor.K3S));
    MEMBERS.forEach(keyword -> reasons.put(keyword, "with the datastore SQLite, there is no etcd"));
    return Map.copyOf(reasons);
  }

  /** The exception for an unsupported operation. */
  static UnsupportedOperationException yet(Flavor flavor, String doing) {
    return new UnsupportedOperationException(
        doing + ": Firedrill does not support this on " + flavor + " yet");
  }

  /** An implementation of an interface that refuses every call. */
  static <T> T all(Flavor flavor, Class<T> verbs, String doing) {
    return verbs.cast(
        Proxy.newProxyInstance(
            verbs.getClassLoader(),
            new Class<?>[] {verbs},
            (proxy, method, arguments) -> {
              throw yet(flavor, doing + " (" + method.getName() + ")");
            }));
  }
}
