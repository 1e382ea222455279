package dev.firedrill.eks;

import dev.firedrill.eks.EksStep.Action;
import dev.firedrill.eks.EksStep.Options;
import dev.firedrill.eks.simulated.Hazards;
import dev.firedrill.eks.simulated.SimulatedEks;
import dev.firedrill.eks.simulated.SimulatedEks.Exchange;
import dev.firedrill.model.Version;
import dev.firedrill.testing.VirtualTime;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The cluster of a file on a simulated endpoint. One poll takes 5 virtual minutes. */
final class TestCluster implements AutoCloseable {
  static final ClusterFile SHOP =
      ClusterFile.read(Path.of("clusters/eks/shop.yaml")).at(EksValues.minor(36));
  static final ClusterFile SMALL =
      new ClusterFile(
          SHOP.region(),
          SHOP.cluster(),
          SHOP.nodeGroups().subList(1, 2),
          SHOP.fargateProfiles(),
          SHOP.addOns().subList(2, 3));
  static final Version TO = EksValues.minor(37);

  final VirtualTime time = new VirtualTime(20);
  final List<Exchange> exchanges = new CopyOnWriteArrayList<>();
  final SimulatedEks endpoint;
  final AwsClients aws;
  private final KubernetesClient kubernetes;

  TestCluster(Hazards hazards) {
    endpoint = new SimulatedEks(0, time::now, hazards);
    endpoint.onExchange(exchanges::add);
    aws = endpoint.aws(time);
    kubernetes = endpoint.kubernetes();
  }

  TestCluster(ClusterFile file, Hazards hazards) {
    this(hazards);
    create(file);
  }

  void create(ClusterFile file) {
    new ClusterCreation(aws, file).run(line -> {});
  }

  /** Knows nothing of earlier calls, like a new process. */
  EksUpgrade operations() {
    return new EksUpgrade(new EksCluster("shop", aws, kubernetes));
  }

  void upgrade() {
    EksUpgrade upgrade = operations();
    upgrade.runbook(TO, Options.DEFAULT).forEach(step -> upgrade.run(step, check -> {}));
  }

  String run(Action action, Version to, Options options) {
    return operations().run(new EksStep(action, to, options), check -> {});
  }

  /** The requests that tried to change something, also repeated and refused ones. */
  List<String> changes() {
    return exchanges.stream()
        .filter(
            each ->
                each.operation().matches("(kubernetes:)?(Create|Update).*")
                    && !each.error().equals("AccessDeniedException"))
        .map(Exchange::path)
        .toList();
  }

  @Override
  public void close() {
    kubernetes.close();
    aws.close();
    endpoint.close();
  }
}
