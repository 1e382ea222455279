package dev.firedrill.operations.hardening;

import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.review.Finding.Severity;
import dev.firedrill.review.Review;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import dev.firedrill.wait.WaitTimeout;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** The common ends of these steps. */
final class Proof {
  private Proof() {}

  /** Waits until a rule has reached the component that enforces it, and records the check. */
  static String await(
      OperationContext context,
      String object,
      String expected,
      Supplier<String> observed,
      String next) {
    String seen = expected;
    try {
      context.await(
          new Condition<>(
              expected,
              object,
              () -> {
                String now = observed.get();
                return Poll.when(now.equals(expected), () -> now);
              }),
          Duration.ofSeconds(20));
    } catch (WaitTimeout late) {
      seen = late.lastState();
    }
    Checks checks = new Checks(context);
    checks.check("proof", object, seen.equals(expected), expected, seen);
    checks.conclude("verifying the cluster", next);
    return object + ": " + expected;
  }

  /** Throws an exception with all blockers. */
  static void requireNoBlocker(Review review, String doing, String next) {
    List<String> blockers = review.sentences(Severity.BLOCKER);
    if (!blockers.isEmpty()) {
      throw new OperationFailed(doing, "no blocker", String.join(". ", blockers), next);
    }
  }
}
