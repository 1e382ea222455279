package dev.firedrill.explore;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.firedrill.verdict.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * The result of a runbook with one mistake.
 *
 * @param edit the mistake
 * @param verdict the verdict
 * @param why the first finding that is not a PASS, or empty
 * @param differences how the end differs from that of the runbook without the mistake
 */
public record EditResult(String edit, Outcome verdict, String why, List<String> differences) {

  /** Copies the list. */
  public EditResult {
    differences = List.copyOf(differences);
  }

  /** True if the runbook passes, although it leaves another cluster behind. */
  public boolean isUnnoticed() {
    return verdict == Outcome.PASS && !differences.isEmpty();
  }

  /** A result with the position of its mistake, as a pod of a Job prints it. */
  public record Numbered(int number, EditResult result) {
    private static final ObjectMapper JSON =
        new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** The result as one line. */
    public String line() {
      return JSON.valueToTree(this).toString();
    }

    /** Parses a {@link #line}; empty for other lines. */
    public static Optional<Numbered> in(String line) {
      try {
        return Optional.ofNullable(JSON.readValue(line, Numbered.class))
            .filter(read -> read.result() != null);
      } catch (JsonProcessingException otherOutput) {
        return Optional.empty();
      }
    }
  }
}
