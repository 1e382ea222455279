package dev.firedrill.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.model.RecoveryObjective;
import dev.firedrill.model.Seed;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.report.certification.Certification;
import dev.firedrill.report.certification.CertifiedObjective;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.testing.VirtualTime;
import dev.firedrill.verdict.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineRunsTest {
  private static final List<RecoveryObjective> ASKED =
      List.of(RecoveryObjective.values()).subList(0, 3);
  private final Certification begun =
      new Certification("kubeadm", false, new Seed(1), Instant.EPOCH, ASKED, List.of());
  private final List<String> containers = new ArrayList<>();
  private final List<String> started = new ArrayList<>();
  @TempDir Path folder;

  private static CommandResult answer(boolean well) {
    return new CommandResult(well ? 0 : 1, "false", "", Duration.ZERO);
  }

  private CommandResult docker(String... words) {
    if (words[0].equals("run")) {
      started.add(words[2]);
      containers.add(words[2].replace("--name=", ""));
    }
    if (words[0].equals("cp")) {
      RecoveryObjective objective =
          ASKED.stream()
              .filter(each -> words[1].contains(each.key() + ":"))
              .findFirst()
              .orElseThrow();
      begun
          .with(CertifiedObjective.notRun(objective, Outcome.PASS, ""))
          .write(Certification.folder(Path.of(words[2]), Instant.EPOCH, begun.seed()));
    }
    return answer(!words[0].equals("container") || containers.contains(words[words.length - 1]));
  }

  private Outcome on(Map<String, EngineRuns.Docker> engines) {
    return new EngineRuns(
            new TreeMap<>(engines), "image", new VirtualTime(), new StopSignal(), line -> {})
        .run(begun, folder, run -> {}, kept -> {})
        .outcome();
  }

  @Test
  void another_engine_takes_over_and_a_started_run_is_not_repeated() {
    containers.add("firedrill-certify-0-kubeadm-" + ASKED.get(1).key());
    assertThat(on(Map.of("a", words -> answer(false), "b", this::docker))).isEqualTo(Outcome.PASS);
    assertThat(started).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void without_an_engine_nothing_passes() {
    assertThat(on(Map.of("a", words -> answer(false)))).isEqualTo(Outcome.INCONCLUSIVE);
  }
}
