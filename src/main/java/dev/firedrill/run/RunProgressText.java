package dev.firedrill.run;

import dev.firedrill.history.FaultObservation.FaultConfirmed;
import dev.firedrill.history.FaultObservation.FaultHealed;
import dev.firedrill.history.FaultObservation.FaultInjected;
import dev.firedrill.history.FaultObservation.FaultNotConfirmed;
import dev.firedrill.history.FaultObservation.RecoveryEnded;
import dev.firedrill.history.Observation;
import dev.firedrill.history.Observation.RunResumed;
import dev.firedrill.history.Observation.StepFinished;
import dev.firedrill.history.Observation.StepStarted;
import dev.firedrill.history.Recorder;
import dev.firedrill.model.DurationText;
import dev.firedrill.ports.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Prints a line for each step and other event, with the seconds since the start. */
public final class RunProgressText {

  /** Starts the second and later lines of a failure, below its first line. */
  private static final String CONTINUED = "\n" + " ".repeat(13);

  /** The plan of kubeadm, for example, is longer; the report contains it. */
  private static final int MOST_LINES = 10;

  private final TimeSource time;
  private final Consumer<String> line;
  private final Instant start;
  private final Map<String, Instant> begun = new ConcurrentHashMap<>();
  private final Set<String> printed = ConcurrentHashMap.newKeySet();

  public RunProgressText(TimeSource time, Consumer<String> line) {
    this.time = time;
    this.line = line;
    this.start = time.now();
  }

  /** Returns a recorder that also prints the observations. */
  public Recorder printing(Recorder recorder) {
    return observation -> {
      recorder.record(observation);
      show(observation);
    };
  }

  private void show(Observation observation) {
    if (observation instanceof StepStarted step) {
      begun.put(step.id(), step.at());
      print(step.at(), step.id());
    } else if (observation instanceof StepFinished step) {
      Instant from = begun.getOrDefault(step.id(), step.at());
      print(
          step.at(),
          "  %s after %s: %s"
              .formatted(
                  step.succeeded() ? "done" : "FAILED",
                  DurationText.text(Duration.between(from, step.at())),
                  step.succeeded() ? result(step) : step.detail().replace("\n", CONTINUED)));
    } else if (observation instanceof FaultInjected fault) {
      print(
          fault.at(),
          fault.scheduled() ? "  fault: " + fault.id() : fault.id() + " " + fault.arguments());
    } else if (observation instanceof FaultConfirmed fault) {
      print(fault.at(), "  fault confirmed: " + fault.seen());
    } else if (observation instanceof FaultNotConfirmed fault) {
      print(fault.at(), "  FAULT NOT CONFIRMED: " + fault.why());
    } else if (observation instanceof RecoveryEnded recovery) {
      print(
          recovery.at(), recovery.settled() ? "  recovered" : "  NOT RECOVERED: " + recovery.why());
    } else if (observation instanceof FaultHealed fault) {
      print(
          fault.at(),
          (fault.healed() ? "  fault removed: " : "  FAULT NOT REMOVED: ")
              + fault.detail().replaceFirst("^nothing: ", "nothing to do, "));
    } else if (observation instanceof RunResumed resumed) {
      print(resumed.at(), "resuming the interrupted run");
    }
  }

  /** The first line. The others follow if they are few and no earlier step had them too. */
  private String result(StepFinished step) {
    List<String> lines = step.detail().lines().toList();
    List<String> result = new ArrayList<>(lines.subList(0, Math.min(1, lines.size())));
    if (lines.size() <= MOST_LINES) {
      lines.stream().skip(1).filter(printed::add).forEach(result::add);
    }
    return String.join(CONTINUED, result);
  }

  /** Prints the current activity of the run. */
  void say(String what) {
    print(time.now(), what);
  }

  private void print(Instant at, String text) {
    line.accept("%5d s  %s".formatted(Duration.between(start, at).toSeconds(), text));
  }
}
