package dev.firedrill.operations.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.backend.simulated.SimulatedCluster;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.commandline.KubeProxy;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.SimulatedGround;
import dev.firedrill.ports.Cluster;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.KubernetesAccess;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.scenario.TopologyFile;
import dev.firedrill.testing.FakeApi;
import dev.firedrill.testing.FakeApi.Reply;
import dev.firedrill.testing.FakeApi.Request;
import dev.firedrill.testing.Overridden;
import dev.firedrill.testing.VirtualTime;
import dev.firedrill.wait.WaitTimeout;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeListBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeProxySyncTest {

  private static final NodeName CONTROL_PLANE = new NodeName("cp-1");
  private static final NodeName WORKER = new NodeName("worker-1");
  private static final String SLICES =
      "/apis/discovery.k8s.io/v1/namespaces/kube-system/endpointslices";
  private static final String SLICE = SLICES + "/" + KubeProxySync.SLICE;

  private final Topology topology = TopologyFile.read(Path.of("clusters/single.yaml"));
  private final FakeApi api = new FakeApi(this::answer);
  private VirtualTime time = new VirtualTime();
  private final Set<NodeName> notReady = new HashSet<>();
  private final List<Integer> changes = new ArrayList<>();

  /** The answers of each kube-proxy, by the number of the reading; below 0 for no answer. */
  private final Map<NodeName, IntFunction<Integer>> counts = new TreeMap<>();

  private final Map<NodeName, Integer> looks = new TreeMap<>();
  private boolean hasProxies = true;
  private boolean sliceThere;
  private int refusals;
  @TempDir private Path folder;

  @AfterEach
  void stop() {
    api.close();
  }

  @Test
  void each_kube_proxy_must_count_a_change_after_its_first_reading() {
    counts.put(CONTROL_PLANE, look -> look == 1 ? 12 : 13);
    counts.put(WORKER, look -> look < 40 ? 7 : 8);
    KubeProxySync.await(context());
    assertThat(changes).containsExactly(1);
    assertThat(looks.get(WORKER)).isEqualTo(40);
    assertThat(sliceThere).isFalse();
  }

  @Test
  void a_kube_proxy_without_changes_is_reported_and_the_slice_is_deleted() {
    counts.put(CONTROL_PLANE, look -> look);
    counts.put(WORKER, look -> 7);
    time = new VirtualTime(30);
    assertThatThrownBy(() -> KubeProxySync.await(context()))
        .isInstanceOf(WaitTimeout.class)
        .hasMessageContaining("kube-proxy on every Ready node")
        .hasMessageContaining("{worker-1=no change received since reading 7}");
    assertThat(sliceThere).isFalse();
  }

  @Test
  void a_kube_proxy_that_answers_later_gets_another_change() {
    counts.put(CONTROL_PLANE, look -> look);
    counts.put(WORKER, look -> look < 5 ? -1 : look < 9 ? 30 : 31);
    KubeProxySync.await(context());
    assertThat(changes).containsExactly(1, 2);
  }

  @Test
  void a_restarted_kube_proxy_is_synced_after_its_first_count() {
    counts.put(CONTROL_PLANE, look -> look);
    counts.put(WORKER, look -> look == 1 ? 50 : look < 6 ? 0 : 4);
    KubeProxySync.await(context());
    assertThat(looks.get(WORKER)).isEqualTo(6);
  }

  @Test
  void nodes_that_are_not_ready_are_ignored() {
    notReady.add(WORKER);
    counts.put(CONTROL_PLANE, look -> look);
    counts.put(WORKER, look -> -1);
    KubeProxySync.await(context());
    assertThat(looks).doesNotContainKey(WORKER);
  }

  @Test
  void a_refused_change_is_repeated() {
    refusals = 3;
    counts.put(CONTROL_PLANE, look -> look < 20 ? 12 : 13);
    counts.put(WORKER, look -> look < 20 ? 7 : 8);
    KubeProxySync.await(context());
    assertThat(changes).isNotEmpty();
    assertThat(looks.get(WORKER)).isEqualTo(20);
  }

  @Test
  void the_preflight_names_a_kube_proxy_without_metrics_or_endpoints_and_changes_nothing() {
    counts.put(CONTROL_PLANE, look -> look == 1 ? 3 : -1);
    counts.put(WORKER, look -> look == 1 ? 3 : 0);
    KubeProxySync.awaitReadable(context(), Duration.ofSeconds(1));
    assertThatThrownBy(() -> KubeProxySync.awaitReadable(context(), Duration.ofSeconds(1)))
        .hasMessageContainingAll("cp-1=no metrics at", "worker-1=it has received no endpoints");
    assertThat(changes).isEmpty();
  }

  @Test
  void a_cluster_without_kube_proxy_is_skipped() {
    hasProxies = false;
    KubeProxySync.await(context());
    assertThat(looks).isEmpty();
    assertThat(changes).isEmpty();
  }

  private OperationContext context() {
    SimulatedCluster none =
        new SimulatedCluster(topology, Version.parse("v1.29.4"), new Simulation(1));
    KubernetesAccess access =
        Overridden.with(
            KubernetesAccess.class,
            none.kubernetes(),
            new Object() {
              public KubernetesClient client() {
                return api.client();
              }
            });
    Cluster cluster =
        Overridden.with(
            Cluster.class,
            none,
            new Object() {
              public KubernetesAccess kubernetes() {
                return access;
              }

              public NodeShell shell(NodeName node) {
                return machine(node);
              }

              public TimeSource time() {
                return time;
              }
            });
    return SimulatedGround.with(cluster, SimulatedGround.on(none, folder));
  }

  private NodeShell machine(NodeName node) {
    return Overridden.with(
        NodeShell.class,
        null,
        new Object() {
          public NodeName node() {
            return node;
          }

          public CommandResult run(Command command) {
            assertThat(command.argv()).isEqualTo(KubeProxy.COUNT.argv());
            int count = counts.get(node).apply(looks.merge(node, 1, Integer::sum));
            return count < 0
                ? new CommandResult(1, "", "curl: (7) Failed to connect", Duration.ZERO)
                : new CommandResult(
                    0, KubeProxy.ENDPOINT_CHANGES + " " + count + "\n", "", Duration.ZERO);
          }
        });
  }

  private Reply answer(Request request) {
    if (request.path().endsWith("/daemonsets/kube-proxy")) {
      return hasProxies ? Reply.ok(new DaemonSetBuilder().build()) : missing();
    }
    if (request.is("GET", "/api/v1/nodes")) {
      return Reply.ok(
          new NodeListBuilder()
              .withItems(topology.nodes().stream().map(this::node).toList())
              .build());
    }
    if (request.is("GET", SLICE)) {
      return sliceThere ? Reply.ok(slice(changes.size())) : missing();
    }
    if (request.is("POST", SLICES) || request.is("PUT", SLICE)) {
      if (request.method().equals("POST") && sliceThere) {
        return Reply.refusal(409, "AlreadyExists", "there is one");
      }
      if (refusals-- > 0) {
        return Reply.refusal(500, "InternalError", "etcdserver: leader changed");
      }
      sliceThere = true;
      EndpointSlice slice = request.as(EndpointSlice.class);
      changes.add(slice.getPorts().get(0).getPort());
      assertThat(slice.getMetadata().getLabels()).containsKey("kubernetes.io/service-name");
      return Reply.ok(slice);
    }
    if (request.is("DELETE", SLICE)) {
      sliceThere = false;
      return Reply.ok(slice(changes.size()));
    }
    return missing();
  }

  private Node node(NodeName name) {
    return new NodeBuilder()
        .withNewMetadata()
        .withName(name.value())
        .endMetadata()
        .withNewStatus()
        .addNewCondition()
        .withType("Ready")
        .withStatus(notReady.contains(name) ? "Unknown" : "True")
        .endCondition()
        .endStatus()
        .build();
  }

  private static EndpointSlice slice(int port) {
    return new EndpointSliceBuilder()
        .withNewMetadata()
        .withName(KubeProxySync.SLICE)
        .withNamespace("kube-system")
        .withResourceVersion(String.valueOf(port))
        .endMetadata()
        .build();
  }

  private static Reply missing() {
    return Reply.refusal(404, "NotFound", "no such thing");
  }
}
