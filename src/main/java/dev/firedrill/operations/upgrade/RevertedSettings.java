package dev.firedrill.operations.upgrade;

import dev.firedrill.distribution.ReplacedFlag;
import dev.firedrill.distribution.Upgrade;
import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the flags, volumes, roles and removed add-ons of an operator that an upgrade reverts. */
public enum RevertedSettings implements Operation {
  /** Each of them is a failed check. */
  REFUSED,
  /** Each of them is advice, unless the cluster cannot work without it. */
  PERMITTED;

  private static final String KEPT = "the same flags after the upgrade";

  @Override
  public List<String> changes() {
    return List.of();
  }

  @Override
  public String run(OperationContext context) {
    Checks checks = new Checks(context);
    check(context, checks);
    return checks.conclude("comparison of the settings", "keep them; nothing was changed");
  }

  void check(OperationContext context, Checks checks) {
    KubernetesClient client = context.cluster().kubernetes().client();
    Upgrade upgrade = context.distribution().upgrade();
    Map<ReplacedFlag, List<String>> nodes = new LinkedHashMap<>();
    for (NodeName node : context.cluster().topology().controlPlanes()) {
      upgrade
          .replacedFlags(context.shell(node), client)
          .forEach(flag -> nodes.computeIfAbsent(flag, any -> new ArrayList<>()).add(node.value()));
      upgrade
          .replacedFields(context.shell(node), client)
          .forEach(field -> reverted(checks, "settings", field.object() + " on " + node, field));
    }
    int all = context.cluster().topology().controlPlanes().size();
    nodes.forEach(
        (flag, on) ->
            flag(checks, flag, "the manifests on " + String.join(", ", on), on.size() < all));
    upgrade
        .differentManifests(
            context.cluster().topology().controlPlanes().stream().map(context::shell).toList())
        .forEach(each -> reverted(checks, "copies", each.object(), each));
    upgrade.revertedObjects(client).forEach(each -> reverted(checks, "roles", each.object(), each));
    upgrade
        .returningAddOns(client)
        .forEach(
            (addOn, prevention) ->
                reverted(
                    checks,
                    "removed add-ons",
                    addOn,
                    new UpgradeConflict(
                        addOn,
                        "no " + addOn + " after the upgrade, because this cluster has none",
                        "the upgrade installs it again, which can interrupt Services",
                        Optional.of(prevention))));
  }

  private void flag(Checks checks, ReplacedFlag flag, String object, boolean nodesDiffer) {
    String observed = "the upgrade " + flag;
    String place = flag.configuration();
    if (flag.severe()) {
      checks.check("flags", object, false, KEPT + "; write them into " + place, observed);
    } else if (flag.before().isEmpty()) {
      String next = "if you do not want the flag, remove it from " + place + " first";
      checks.advise("flags", object, false, KEPT, observed, next);
    } else {
      String next =
          nodesDiffer
              ? "the nodes differ, and %s has one value for all; write one value into it and into all manifests first"
                  .formatted(place)
              : "to keep the flag, write it into " + place + " first";
      reverted(
          checks, "flags", object, new UpgradeConflict(object, KEPT, observed, Optional.of(next)));
    }
  }

  private void reverted(Checks checks, String check, String object, UpgradeConflict found) {
    if (this == PERMITTED || found.advice().isEmpty()) {
      checks.conflict(check, object, found);
    } else {
      checks.check(
          check,
          object,
          false,
          found.expected() + ", or permission with --revert-settings",
          found.observed() + "; " + found.advice().get());
    }
  }
}
