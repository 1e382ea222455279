package dev.firedrill.explore;

import dev.firedrill.verdict.Outcome;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The result of a seed, to compare two runs of the same seed.
 *
 * @param seed the seed
 * @param verdict the verdict
 * @param expected true if the author of the scenario expects this verdict
 * @param trace a digest of all events of the run
 */
public record SeedTrace(long seed, Outcome verdict, boolean expected, String trace) {

  private static final String EXPECTED = "expected";
  private static final String UNEXPECTED = "unexpected";
  private static final Pattern LINE =
      Pattern.compile(
          "(-?\\d{1,18}) (%s) (%s|%s) (\\p{XDigit}+)"
              .formatted(
                  Arrays.stream(Outcome.values()).map(Enum::name).collect(Collectors.joining("|")),
                  EXPECTED,
                  UNEXPECTED));

  public static SeedTrace of(SeedResult result) {
    return new SeedTrace(result.seed(), result.verdict(), result.expected(), result.trace());
  }

  /** Parses a line of {@link #line}. Returns empty if it is not valid. */
  public static Optional<SeedTrace> in(String line) {
    Matcher parts = LINE.matcher(line);
    return parts.matches()
        ? Optional.of(
            new SeedTrace(
                Long.parseLong(parts.group(1)),
                Outcome.valueOf(parts.group(2)),
                parts.group(3).equals(EXPECTED),
                parts.group(4)))
        : Optional.empty();
  }

  /** Returns true if the seed did not pass, or was not expected to pass. */
  public boolean isNotable() {
    return verdict != Outcome.PASS || !expected;
  }

  /** Returns the trace as one line, without a line end. */
  public String line() {
    return "%d %s %s %s".formatted(seed, verdict, expected ? EXPECTED : UNEXPECTED, trace);
  }
}
