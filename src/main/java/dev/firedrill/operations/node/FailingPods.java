package dev.firedrill.operations.node;

import dev.firedrill.operations.core.OperationContext;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The pods that the preflight found not ready. An upgrade is not their cause, so it does not wait
 * for them. The list is a file in the run folder, because a resumed run does not repeat the
 * preflight.
 */
public final class FailingPods {

  private static final String FILE = "failing-pods.txt";

  private FailingPods() {}

  /**
   * Records the pods that are not ready. If a controller has no ready pod, its later pods count
   * too.
   */
  public static void record(OperationContext context, List<Pod> pods) {
    Set<String> names = new TreeSet<>();
    pods.forEach(pod -> names.addAll(names(pod)));
    pods.stream()
        .filter(Readiness::isPodReady)
        .flatMap(pod -> names(pod).stream())
        .forEach(names::remove);
    Path file = context.runFolder().resolve(FILE);
    try {
      if (names.isEmpty()) {
        Files.deleteIfExists(file);
      } else {
        Files.createDirectories(context.runFolder());
        Files.write(file, names);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  /** Returns a test for the recorded pods; it accepts none if no preflight ran. */
  public static Predicate<Pod> recorded(OperationContext context) {
    Path file = context.runFolder().resolve(FILE);
    try {
      List<String> names = Files.exists(file) ? Files.readAllLines(file) : List.of();
      return pod -> names(pod).stream().anyMatch(names::contains);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  /** The names of the pods that are not ready now, except finished and recorded ones. */
  public static List<String> added(OperationContext context) {
    return context
        .cluster()
        .kubernetes()
        .client()
        .pods()
        .inAnyNamespace()
        .list()
        .getItems()
        .stream()
        .filter(pod -> !PodRemoval.isFinished(pod) && !Readiness.isPodReady(pod))
        .filter(recorded(context).negate())
        .map(PodRemoval::name)
        .sorted()
        .toList();
  }

  private static List<String> names(Pod pod) {
    String own = "Pod " + PodRemoval.name(pod);
    return DrainOptions.controller(pod)
        .map(
            owner ->
                List.of(
                    own,
                    "%s %s/%s"
                        .formatted(
                            owner.getKind(), pod.getMetadata().getNamespace(), owner.getName())))
        .orElse(List.of(own));
  }
}
