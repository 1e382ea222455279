package dev.firedrill.eks.run;

import dev.firedrill.eks.ClusterCreation;
import dev.firedrill.eks.EksCluster;
import dev.firedrill.eks.simulated.SimulatedEks;
import dev.firedrill.eks.simulated.SimulatedEks.RequestFault;
import dev.firedrill.model.Seed;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.run.CommandRefused;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;

/** The cluster of a scenario on a simulated endpoint, in virtual time. */
public final class EksSimulation implements AutoCloseable {
  /** The name for {@code --backend}. */
  public static final String BACKEND = "eks-simulated";

  private final TimeSource time = new VirtualClock();
  private final SimulatedEks endpoint;
  private final EksCluster cluster;

  /**
   * Starts the endpoint, and creates the cluster through it.
   *
   * @throws CommandRefused if the endpoint refuses the cluster file
   */
  public EksSimulation(EksScenario scenario) {
    endpoint = new SimulatedEks(0, time::now, scenario.hazards());
    cluster =
        new EksCluster(
            scenario.cluster().cluster().name(), endpoint.aws(time), endpoint.kubernetes());
    try {
      new ClusterCreation(cluster.aws(), scenario.cluster()).run(line -> {});
    } catch (OperationFailed refused) {
      close();
      throw new CommandRefused(List.of(refused.getMessage()));
    }
  }

  /** From now on, one call to AWS in ten is throttled, and one in ten loses its connection. */
  public void injectFaults(Seed seed) {
    SplittableRandom random = new SplittableRandom(seed.value());
    endpoint.inject(
        operation ->
            switch (operation.startsWith("kubernetes:") ? -1 : random.nextInt(10)) {
              case 0 -> RequestFault.THROTTLED;
              case 1 -> RequestFault.DROPPED;
              default -> RequestFault.NONE;
            });
  }

  /** The cluster, with its clients. */
  public EksCluster cluster() {
    return cluster;
  }

  @Override
  public void close() {
    cluster.kubernetes().close();
    cluster.aws().close();
    endpoint.close();
  }

  private static final class VirtualClock implements TimeSource {
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @Override
    public synchronized Instant now() {
      return now;
    }

    @Override
    public synchronized void sleep(Duration duration) {
      now = now.plus(duration);
    }
  }
}
