package dev.firedrill.cli.eks;

import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.run.CommandOutcome;
import dev.firedrill.run.ExitCode;
import dev.firedrill.verdict.Outcome;
import java.util.List;
import java.util.function.Supplier;

/** The result of a command that leaves no run folder. */
record EksResult(int exitCode, List<String> lines) implements CommandOutcome {
  static EksResult of(Supplier<List<String>> action) {
    try {
      return new EksResult(ExitCode.OK, action.get());
    } catch (OperationFailed failed) {
      return new EksResult(
          Outcome.FAIL.exitCode(), ("FAIL: " + failed.getMessage()).lines().toList());
    }
  }
}
