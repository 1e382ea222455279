package dev.firedrill.eks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.firedrill.eks.simulated.Hazards;
import dev.firedrill.testing.VirtualTime;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.services.eks.EksClient;
import software.amazon.awssdk.services.eks.model.EksException;

/** The same client code against the server of moto and against the simulated endpoint. */
@Tag("run")
class MotoTest {
  private static final Pattern ADDRESS = Pattern.compile("Running on (http://127.0.0.1:\\d+)");

  /** Without add-ons, because moto has none. */
  private static final ClusterFile FILE =
      new ClusterFile(
          "us-east-1",
          TestCluster.SHOP.cluster(),
          TestCluster.SHOP.nodeGroups(),
          TestCluster.SHOP.fargateProfiles(),
          List.of());

  @Test
  void both_create_list_describe_and_refuse_the_same(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("moto.log");
    Process moto =
        new ProcessBuilder("clusters/eks/moto", "-H", "127.0.0.1", "-p", "0")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      Awaitility.await()
          .atMost(Duration.ofMinutes(5))
          .until(() -> !moto.isAlive() || ADDRESS.matcher(Files.readString(log)).find());
      String output = Files.readString(log);
      Assumptions.assumeTrue(
          moto.isAlive() || System.getenv("FIREDRILL_REQUIRE_CONTAINERS") != null,
          "moto needs Python 3 with venv: " + output);
      Matcher address = ADDRESS.matcher(output);
      assertThat(address.find()).as(output).isTrue();
      try (AwsClients aws =
              new AwsClients(
                  FILE.region(),
                  URI.create(address.group(1)),
                  StaticCredentialsProvider.create(AwsBasicCredentials.create("any", "any")),
                  new VirtualTime());
          TestCluster simulated = new TestCluster(Hazards.NONE)) {
        assertThat(answers(simulated.aws))
            .isEqualTo(answers(aws))
            .contains(
                "1.36", "general", "ResourceInUseException 409", "ResourceNotFoundException 404");
      }
    } finally {
      moto.descendants().forEach(ProcessHandle::destroyForcibly);
      moto.destroyForcibly().waitFor();
    }
  }

  private static List<Object> answers(AwsClients aws) {
    EksClient eks = aws.eks();
    ClusterCreation creation = new ClusterCreation(aws, FILE);
    List<Object> answers =
        new ArrayList<>(
            List.of(
                creation.plan(),
                creation.run(line -> {}),
                creation.plan(),
                eks.listClusters().clusters()));
    EksCluster cluster = new EksCluster("shop", aws, null);
    var plane = cluster.describe();
    answers.addAll(
        List.of(
            plane.version(),
            plane.status(),
            plane.roleArn(),
            plane.resourcesVpcConfig().subnetIds()));
    for (var group : cluster.nodeGroups()) {
      answers.addAll(
          List.of(
              group.nodegroupName(),
              group.clusterName(),
              group.status(),
              group.scalingConfig(),
              group.subnets(),
              group.instanceTypes()));
    }
    for (Runnable wrong :
        List.<Runnable>of(
            () -> eks.createCluster(FILE.cluster()),
            () -> eks.createNodegroup(FILE.nodeGroups().get(0)),
            () -> eks.describeCluster(it -> it.name("other")),
            () -> eks.describeNodegroup(it -> it.clusterName("shop").nodegroupName("other")))) {
      EksException refusal = (EksException) catchThrowable(wrong::run);
      answers.add(refusal.getClass().getSimpleName() + " " + refusal.statusCode());
    }
    return answers;
  }
}
