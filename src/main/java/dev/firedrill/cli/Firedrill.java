package dev.firedrill.cli;

import dev.firedrill.cli.eks.EksCommand;
import dev.firedrill.run.Build;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.cluster.Backends;
import dev.firedrill.run.phase.FullDisk;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.scenario.InvalidFile;
import dev.firedrill.scenario.Problem;
import dev.firedrill.scenario.Suggestion;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The command line. */
@Command(
    name = "firedrill",
    description = "Rehearses Kubernetes operations and certifies that they recover.",
    mixinStandardHelpOptions = true,
    versionProvider = Firedrill.BuildVersion.class)
public final class Firedrill implements Runnable {

  @Spec private @org.jspecify.annotations.Nullable CommandSpec spec;

  /** Runs the command and ends the process with its exit code. */
  public static void main(String[] args) {
    StopSignal stop = new StopSignal();
    CompletableFuture<Integer> status = new CompletableFuture<>();
    // SIGTERM and Ctrl-C start the shutdown immediately. The hook waits until a run has stopped
    // cleanly.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  if (stop.isEnabled() && !status.isDone()) {
                    stop.request();
                    Runtime.getRuntime().halt(status.join());
                  }
                },
                "stop"));
    status.complete(status(stop, args));
    System.exit(status.join());
  }

  /**
   * Returns an exit code after every error, so that the process always ends, even if threads of a
   * run still exist.
   */
  private static int status(StopSignal stop, String[] args) {
    try {
      return commandLine(ProjectFiles.find(), Backends.standard(), stop).execute(args);
    } catch (OutOfMemoryError full) {
      System.err.println(
          "firedrill: not enough memory for this run. Next: run it again with more, for example"
              + " FIREDRILL_HEAP=2g");
      return ExitCode.HARNESS_ERROR;
    } catch (Throwable failure) {
      failure.printStackTrace();
      return ExitCode.HARNESS_ERROR;
    }
  }

  /**
   * Runs a command without ending the process.
   *
   * @param out receives the result
   * @param err receives errors and, with {@code --output json}, the progress
   * @return the exit code
   */
  public static int run(PrintWriter out, PrintWriter err, String... args) {
    return commandLine(ProjectFiles.find(), Backends.standard(), new StopSignal())
        .setOut(out)
        .setErr(err)
        .execute(args);
  }

  /** Creates the command line with all commands. */
  public static CommandLine commandLine(ProjectFiles home, Backends backends, StopSignal stop) {
    CommandLine line = new CommandLine(new Firedrill());
    line.addSubcommand(new ListCommand(home, backends));
    line.addSubcommand(new VersionsCommand(home, backends));
    line.addSubcommand(new RunCommand(home, backends, stop));
    line.addSubcommand(new CertifyCommand(home, backends, stop));
    line.addSubcommand(new CompareCommand(home, stop));
    line.addSubcommand(new ExploreCommand(home, backends, stop));
    line.addSubcommand(new MutateCommand(home, backends, stop));
    line.addSubcommand(new BenchCommand(home, backends, stop));
    line.addSubcommand(new ReplayCommand(home));
    line.addSubcommand(new VerifyEvidenceCommand());
    line.addSubcommand(new ReportsCommand(home));
    line.addSubcommand(new GateCommand(home));
    line.addSubcommand(new EvidenceCommand(home));
    line.addSubcommand(new GameDayCommand(home, backends, stop));
    line.addSubcommand(new PlayCommand());
    line.addSubcommand(new CommandLine(new ShellCommand()).setStopAtPositional(true));
    line.addSubcommand(new CertificatesCommand(backends));
    line.addSubcommand(new PreflightCommand());
    line.addSubcommand(new RehearseCommand(home));
    line.addSubcommand(new BackupCommand());
    line.addSubcommand(new VerifyBackupCommand());
    line.addSubcommand(new ExtractBackupCommand());
    line.addSubcommand(new UpgradeCommand(home, stop));
    line.addSubcommand(EksCommand.of(home));
    line.addSubcommand(new CleanCommand());
    line.addSubcommand(new EngineCommand(home));
    line.addSubcommand(new ImagesCommand(home));
    line.addSubcommand(new HelpCommand());
    line.addSubcommand(new CompletionCommand(home, backends));
    withoutVersionOption(line.getSubcommands().values());
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setExecutionStrategy(Firedrill::execute);
    line.setParameterExceptionHandler(Firedrill::misused);
    line.setExecutionExceptionHandler(Firedrill::failed);
    return line;
  }

  @Override
  public void run() {
    CommandLine line = java.util.Objects.requireNonNull(spec).commandLine();
    line.usage(line.getOut());
  }

  /**
   * Else {@code run upgrade --version v1.33.1} starts nothing and exits with the code of a PASS.
   */
  private static void withoutVersionOption(Collection<CommandLine> commands) {
    for (CommandLine command : commands) {
      CommandSpec spec = command.getCommandSpec();
      Optional.ofNullable(spec.findOption("--version")).ifPresent(spec::remove);
      withoutVersionOption(command.getSubcommands().values());
    }
  }

  /** Refuses an unknown command also with {@code --help} and {@code --version}. */
  private static int execute(ParseResult parsed) {
    if (!parsed.hasSubcommand() && !parsed.unmatched().isEmpty()) {
      throw new CommandLine.UnmatchedArgumentException(
          parsed.commandSpec().commandLine(), parsed.unmatched());
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  private static int misused(CommandLine.ParameterException misuse, String[] args) {
    CommandLine command = misuse.getCommandLine();
    PrintWriter err = command.getErr();
    String word = args.length == 0 ? "" : args[0];
    CommandLine root = command.getCommandSpec().root().commandLine();
    List<String> commands = List.copyOf(root.getSubcommands().keySet());
    if (!word.isEmpty() && !word.startsWith("-") && !commands.contains(word)) {
      String hint = Suggestion.hint(word, commands);
      err.println("firedrill: unknown command \"%s\"%s".formatted(word, hint));
      err.println("see: firedrill --help");
    } else {
      err.println("firedrill: " + reason(misuse));
      err.println("see: " + command.getCommandSpec().qualifiedName() + " --help");
    }
    err.flush();
    return ExitCode.USAGE;
  }

  private static String reason(CommandLine.ParameterException misuse) {
    String message =
        String.valueOf(misuse.getMessage()).replace("is not a long", "is not a whole number");
    if (misuse instanceof CommandLine.UnmatchedArgumentException unknown) {
      String first = unknown.getUnmatched().get(0);
      if (first.equals("--inventory")) {
        return "unknown option \"--inventory\": this command creates its own clusters. For your own"
            + " cluster, use \"firedrill upgrade\" or \"firedrill preflight\"";
      }
      if (first.startsWith("--version") || first.equals("-V")) {
        return "unknown option \"%s\"; %s"
            .formatted(first, versionHint(misuse.getCommandLine().getCommandSpec()));
      }
      if (first.startsWith("-")) {
        List<String> options =
            misuse.getCommandLine().getCommandSpec().options().stream()
                .map(CommandLine.Model.OptionSpec::longestName)
                .toList();
        return "unknown option \"%s\"%s".formatted(first, Suggestion.hint(first, options));
      }
    }
    return message.contains("--inventory")
        ? message
            + ". This command works on your own cluster; \"firedrill run\" rehearses on a"
            + " simulated one"
        : message;
  }

  private static String versionHint(CommandSpec command) {
    String options =
        Stream.of("--from", "--to")
            .filter(command.optionsMap()::containsKey)
            .collect(Collectors.joining(" or "));
    return options.isEmpty()
        ? "\"firedrill --version\" prints the version of Firedrill"
        : "for a Kubernetes version, use " + options;
  }

  private static int failed(Exception failure, CommandLine line, ParseResult parsed) {
    PrintWriter err = line.getErr();
    int status = ExitCode.HARNESS_ERROR;
    if (failure instanceof CommandRefused refused) {
      say(err, refused.reasons());
      status = refused.exitCode();
    } else if (failure instanceof InvalidFile found) {
      say(err, found.problems().stream().map(Problem::toString).toList());
      status = ExitCode.USAGE;
    } else if (FullDisk.isCauseOf(failure)) {
      say(
          err,
          List.of(
              failure.getMessage()
                  + ": no space is left on the disk. Next: free some space, then continue the run"
                  + " with --resume"));
    } else {
      err.println("firedrill: internal error; the state of the cluster is unknown:");
      failure.printStackTrace(err);
    }
    err.flush();
    return status;
  }

  private static void say(PrintWriter err, List<String> problems) {
    if (problems.size() > 1) {
      err.println("firedrill: %d errors; nothing was started:".formatted(problems.size()));
    }
    String lead = problems.size() > 1 ? "  " : "firedrill: ";
    problems.forEach(problem -> err.println(lead + problem));
  }

  /** The output of {@code --version}. */
  static final class BuildVersion implements IVersionProvider {

    @Override
    public String[] getVersion() {
      return new String[] {"firedrill " + Build.version()};
    }
  }
}
