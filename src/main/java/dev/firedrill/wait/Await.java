package dev.firedrill.wait;

import dev.firedrill.ports.ApiProblem;
import dev.firedrill.ports.CommandTimedOut;
import dev.firedrill.ports.ErrorSummary;
import dev.firedrill.ports.EtcdUnavailable;
import dev.firedrill.ports.NodeUnreachable;
import dev.firedrill.ports.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;

/**
 * Waits for conditions on the clock of the run. Awaitility does not support a virtual clock: see
 * docs/architecture.md, Decisions.
 */
public final class Await {

  private static final Duration INTERVAL = Duration.ofMillis(250);

  private final TimeSource time;
  private final Duration interval;

  /** Uses that clock. */
  public Await(TimeSource time) {
    this(time, INTERVAL);
  }

  /** Polls at another interval, for a service that limits the rate of requests. */
  public Await(TimeSource time, Duration interval) {
    this.time = time;
    this.interval = interval;
  }

  /**
   * Polls the condition, at least once, until it holds.
   *
   * @throws WaitTimeout if it does not hold within the limit
   */
  public <T> T until(Condition<T> condition, Duration limit) {
    Instant start = time.now();
    while (true) {
      Poll<T> poll = poll(condition);
      if (poll instanceof Poll.Done<T> holds) {
        return holds.value();
      }
      Duration elapsed = Duration.between(start, time.now());
      if (elapsed.compareTo(limit) >= 0) {
        throw new WaitTimeout(condition, elapsed, ((Poll.Pending<T>) poll).seen());
      }
      time.sleep(interval);
    }
  }

  /**
   * Polls the condition until it has held without interruption for the settle time.
   *
   * @throws WaitTimeout if that does not happen within the limit
   */
  public <T> T untilSettled(Condition<T> condition, Duration settle, Duration limit) {
    Instant start = time.now();
    Instant[] heldSince = new Instant[1];
    Condition<T> settled =
        new Condition<>(
            condition.expected() + " for " + settle.toSeconds() + " s",
            condition.object(),
            () -> {
              Poll<T> poll = poll(condition);
              Instant now = time.now();
              if (poll instanceof Poll.Pending<T>) {
                heldSince[0] = null;
                return poll;
              }
              if (heldSince[0] == null) {
                heldSince[0] = now;
              }
              return Duration.between(heldSince[0], now).compareTo(settle) >= 0
                  ? poll
                  : new Poll.Pending<>(
                      "has held for " + Duration.between(heldSince[0], now).toSeconds() + " s");
            },
            condition.next());
    return until(settled, limit);
  }

  /** Polls the condition once; false if the cluster does not answer. */
  public static boolean holds(Condition<?> condition) {
    return poll(condition) instanceof Poll.Done;
  }

  private static <T> Poll<T> poll(Condition<T> condition) {
    try {
      return condition.look().get();
    } catch (KubernetesClientException e) {
      return new Poll.Pending<>(
          (ApiProblem.isAnswer(e) ? "refused: " : "no answer: ") + ApiProblem.of(e));
    } catch (NodeUnreachable | CommandTimedOut | EtcdUnavailable unanswered) {
      return new Poll.Pending<>("no answer: " + unanswered.getMessage() + cause(unanswered));
    }
  }

  /** Adds the root cause if the message does not contain it. */
  private static String cause(RuntimeException unanswered) {
    String why = ErrorSummary.of(unanswered);
    return String.valueOf(unanswered.getMessage()).contains(why) ? "" : " (" + why + ")";
  }
}
