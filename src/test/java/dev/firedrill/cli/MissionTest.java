package dev.firedrill.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests scenarios with disasters. */
@Tag("run")
class MissionTest {
  @TempDir Path folder;
  private final StringWriter out = new StringWriter();

  private int run(String scenario) {
    return Firedrill.run(
        new PrintWriter(out),
        new PrintWriter(out),
        "run",
        scenario,
        "--seed",
        "1",
        "--reports",
        folder.toString());
  }

  private String with(String disasters) throws IOException {
    return Files.writeString(
            folder.resolve("own.yaml"),
            Files.readString(Path.of("scenarios/exercises/health-check.yaml")) + disasters)
        .toString();
  }

  @Test
  void the_mission_passes() throws IOException {
    assertThat(run("mission")).as("%s", out).isZero();
    try (Stream<Path> files = Files.list(folder.resolve("mission"))) {
      assertThat(files.filter(file -> file.toString().endsWith(".html")).findFirst().orElseThrow())
          .content()
          .contains("8 of 8 runs passed", "expire in 182 days", "does not enforce");
    }
  }

  @Test
  void one_failed_disaster_fails_the_whole() throws IOException {
    assertThat(
            run(
                with(
                    "disasters: [control-plane-node-failure]\nafter-each-disaster: [check-backup-schedule]")))
        .as("%s", out)
        .isOne();
    assertThat(out.toString()).contains("FAIL: 1 of 2 runs passed");
  }

  @Test
  void wrong_disasters_start_nothing() throws IOException {
    assertThat(run(with("disasters: [upgrade, worker-falure]"))).isEqualTo(64);
    assertThat(out.toString()).contains("expected a scenario with \"fault\"", "worker-failure");
  }
}
