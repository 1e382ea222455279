package dev.firedrill.eks.simulated;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Actions of the future. They run when a request arrives, so the clock can be real or virtual. */
final class Timers {
  private final TreeMap<Instant, List<Runnable>> due = new TreeMap<>();
  private Instant now = Instant.EPOCH;

  Instant now() {
    return now;
  }

  void after(Duration delay, Runnable action) {
    due.computeIfAbsent(now.plus(delay), at -> new ArrayList<>()).add(action);
  }

  void advanceTo(Instant time) {
    while (!due.isEmpty() && !due.firstKey().isAfter(time)) {
      now = due.firstKey();
      due.remove(now).forEach(Runnable::run);
    }
    now = time;
  }
}
