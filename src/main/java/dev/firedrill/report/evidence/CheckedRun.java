package dev.firedrill.report.evidence;

import dev.firedrill.report.folder.Digests;
import dev.firedrill.report.folder.RunFolder;
import dev.firedrill.report.folder.Signature;
import dev.firedrill.report.overview.SavedRun;
import dev.firedrill.verdict.Verdict;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.List;
import java.util.Optional;

/**
 * A saved run, and whether its files can be trusted.
 *
 * @param saved the run
 * @param changes why the files are not those that the run wrote or signed; empty if they are
 */
public record CheckedRun(SavedRun saved, List<String> changes) {

  /** Checks the digests of the run, and its signature if there is a key. */
  public static CheckedRun of(SavedRun saved, Optional<PublicKey> key) {
    return new CheckedRun(
        saved,
        key.map(signer -> Signature.problems(saved.folder(), signer))
            .orElseGet(() -> Digests.changes(saved.folder())));
  }

  /** Why the run proves no success; empty if it does. */
  public List<String> problems() {
    Verdict verdict = saved.verdict();
    if (verdict == null) {
      return List.of("the run has no verdict: it was interrupted, or still runs");
    }
    if (!changes.isEmpty()) {
      return changes;
    }
    return verdict.problems().stream()
        .limit(1)
        .map(
            first ->
                "the verdict is %s: %s: %s"
                    .formatted(verdict.outcome(), first.checker(), first.summary()))
        .toList();
  }

  /** Also distrusts a run in another folder than its own, so that a copy does not count twice. */
  public CheckedRun inOwnFolder() {
    Path own =
        Path.of(
            saved.run().scenario(),
            RunFolder.nameOf(saved.run().startedAt(), saved.run().seed().value()));
    return changes.isEmpty() && !saved.folder().endsWith(own)
        ? new CheckedRun(saved, List.of("this is a copy of the run " + own))
        : this;
  }
}
