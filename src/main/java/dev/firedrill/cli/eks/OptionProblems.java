package dev.firedrill.cli.eks;

import dev.firedrill.run.CommandRefused;
import dev.firedrill.scenario.InvalidFile;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects the problems of all options, so that a command reports them at once. */
final class OptionProblems {
  private final List<String> problems = new ArrayList<>();

  void add(String problem) {
    problems.add(problem);
  }

  /** The converted value; null if the option is missing or wrong. */
  <T> @Nullable T read(String option, @Nullable String text, Function<String, T> read) {
    try {
      return text == null ? null : read.apply(text);
    } catch (IllegalArgumentException wrong) {
      add(option + ": " + wrong.getMessage());
    } catch (InvalidFile invalid) {
      invalid.problems().forEach(problem -> add(problem.toString()));
    }
    return null;
  }

  void requireNone() {
    if (!problems.isEmpty()) {
      throw new CommandRefused(problems);
    }
  }
}
