package dev.firedrill.cli;

import dev.firedrill.backup.BackupSet;
import dev.firedrill.backup.BackupUnusable;
import dev.firedrill.backup.DirectoryStore;
import dev.firedrill.backup.SetEntry;
import dev.firedrill.backup.SetManifest;
import dev.firedrill.cli.options.Output;
import dev.firedrill.ports.BackupStore;
import dev.firedrill.ports.BackupStoreFailed;
import dev.firedrill.run.BackupLocation;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import dev.firedrill.verdict.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code firedrill extract-backup}: the files of a backup set, for a restore by hand. */
@Command(
    name = "extract-backup",
    description = {
      "Copies the files of a backup set into a new folder, decrypted. Needs no cluster.",
      "Exit code: 0 if all files were copied, 1 if one is damaged, 2 if the set cannot be read."
    },
    mixinStandardHelpOptions = true)
final class ExtractBackupCommand implements Callable<Integer> {

  @Mixin private Output output = new Output();

  @Parameters(
      index = "0",
      paramLabel = "SET",
      description = "The folder or the s3:// address with the file " + SetManifest.NAME + ".")
  private String place = "";

  @Parameters(
      index = "1",
      paramLabel = "FOLDER",
      description = "The new folder. Only you can read it.")
  private Path folder = Path.of("");

  @Option(
      names = "--backup-key",
      paramLabel = "FILE",
      defaultValue = "${env:FIREDRILL_BACKUP_KEY:-" + Option.NULL_VALUE + "}",
      description = "The key of an encrypted set (default: the file in FIREDRILL_BACKUP_KEY).")
  private @Nullable Path keyFile;

  @Override
  public Integer call() {
    if (Files.exists(folder)) {
      throw new CommandRefused(
          List.of(folder + ": expected the name of a new folder, but it exists"));
    }
    BackupLocation location = new BackupLocation(keyFile, place, System.getenv());
    location.check();
    try {
      return extract(location.in(""));
    } catch (BackupUnusable | BackupStoreFailed e) {
      throw new CommandRefused(List.of(String.valueOf(e.getMessage())), ExitCode.INCONCLUSIVE);
    }
  }

  /** A damaged file does not keep the operator from the others. */
  private int extract(BackupSet set) {
    SetManifest manifest = set.manifest().orElseThrow(this::noSet);
    BackupStore target = new DirectoryStore(folder);
    List<String> copied = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (SetEntry entry : manifest.entries()) {
      if (entry.name().matches("/.*|(.*/)?\\.\\.(/.*)?")) {
        problems.add(
            entry.name() + ": expected a name inside the folder; use another copy of the set");
        continue;
      }
      try {
        target.put(entry.name(), set.content(entry));
        copied.add(entry.name());
      } catch (BackupUnusable damaged) {
        problems.add(String.valueOf(damaged.getMessage()));
      }
    }
    if (output.isJson()) {
      output.json(Map.of("files", copied));
    } else {
      output.line(
          "%d of %d files copied to %s. They contain all secrets of the cluster; delete them after use"
              .formatted(copied.size(), manifest.entries().size(), folder));
    }
    if (!problems.isEmpty()) {
      throw new CommandRefused(problems, Outcome.FAIL.exitCode());
    }
    return ExitCode.OK;
  }

  private CommandRefused noSet() {
    return new CommandRefused(
        List.of(
            "%s: expected a backup set, but there is no file %s; name the folder that contains it"
                .formatted(place, SetManifest.NAME)),
        ExitCode.INCONCLUSIVE);
  }
}
