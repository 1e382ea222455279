package dev.firedrill.operations.node;

import dev.firedrill.commandline.KubeProxy;
import dev.firedrill.model.Component;
import dev.firedrill.model.IpAddress;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.NodeObjects;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Waits until kube-proxy on every Ready node receives changes of endpoints.
 *
 * <p>A kube-proxy that lost its API server retries with increasing pauses of up to a minute (the
 * reflector of client-go: 800 ms, doubled up to 30 s, plus the same time as jitter). Meanwhile it
 * sends connections to the old pods, and the API does not show this. So this class changes an
 * EndpointSlice without a Service, and each kube-proxy must count a change after that.
 *
 * <p>On a cluster with one control plane node, the API was unavailable for 42 s. A drain 45 s later
 * deleted pods whose replacements neither kube-proxy knew.
 */
public final class KubeProxySync {

  static final Duration LIMIT = Duration.ofMinutes(2);

  /** The EndpointSlice that is changed. It is deleted at the end. */
  static final String SLICE = "firedrill-kube-proxy-sync";

  private static final String NAMESPACE = "kube-system";

  private final OperationContext context;
  private final Map<NodeName, Long> before = new LinkedHashMap<>();
  private int changes;
  private @Nullable String configuration;

  private KubeProxySync(OperationContext context) {
    this.context = context;
  }

  /**
   * Waits for every kube-proxy. No effect in a cluster without kube-proxy, whose pod network
   * replaces it, or without machines.
   */
  static void await(OperationContext context) {
    if (!hasProxies(context)) {
      return;
    }
    try {
      context.await(new KubeProxySync(context).condition(), LIMIT);
    } finally {
      remove(client(context));
    }
  }

  /**
   * Waits until the counter of each kube-proxy can be read, as a drain needs it. Changes nothing.
   *
   * @throws dev.firedrill.wait.WaitTimeout with each node whose kube-proxy has counted nothing
   */
  public static void awaitReadable(OperationContext context, Duration limit) {
    if (!hasProxies(context)) {
      return;
    }
    KubeProxySync sync = new KubeProxySync(context);
    context.await(
        new Condition<>(
            "connected to an API server",
            "kube-proxy on every Ready node",
            () -> {
              Map<NodeName, String> behind = new LinkedHashMap<>();
              for (NodeName node : sync.readyNodes()) {
                if (sync.count(node, behind).orElse(1) == 0) {
                  behind.put(node, "it has received no endpoints");
                }
              }
              return Poll.when(behind.isEmpty(), behind::toString);
            }),
        limit);
  }

  /** The counter of a node. If it cannot be read, {@code problems} gets the reason. */
  private OptionalLong count(NodeName node, Map<NodeName, String> problems) {
    if (configuration == null) {
      ConfigMap stored =
          client(context)
              .configMaps()
              .inNamespace(NAMESPACE)
              .withName(Component.KUBE_PROXY.value())
              .get();
      configuration = stored == null ? "" : stored.getData().getOrDefault("config.conf", "");
    }
    String metrics =
        KubeProxy.metrics(context.cluster().topology().machine(node).address(), configuration);
    CommandResult printed = context.shell(node).run(KubeProxy.count(metrics));
    OptionalLong count = KubeProxy.endpointChanges(printed);
    if (count.isEmpty()) {
      problems.put(
          node, "no metrics at %s (metricsBindAddress): %s".formatted(metrics, printed.tail()));
    }
    return count;
  }

  /** False for a cluster whose pod network replaces kube-proxy. */
  public static boolean hasProxies(OperationContext context) {
    if (!context.cluster().hasMachines()) {
      return false;
    }
    String name = Component.KUBE_PROXY.value();
    return context.distribution().inventory().startsKubeProxy()
        || client(context).apps().daemonSets().inNamespace(NAMESPACE).withName(name).get() != null;
  }

  /** A kube-proxy that is read for the first time must count one more change. */
  private Condition<Boolean> condition() {
    return new Condition<>(
        "receiving changes of endpoints",
        "kube-proxy on every Ready node",
        () -> {
          Map<NodeName, String> behind = new LinkedHashMap<>();
          Map<NodeName, Long> first = new LinkedHashMap<>();
          for (NodeName node : readyNodes()) {
            OptionalLong count = count(node, behind);
            if (count.isEmpty()) {
              continue;
            }
            if (!before.containsKey(node)) {
              first.put(node, count.getAsLong());
              behind.put(node, "waiting for a second reading");
            } else if (count.getAsLong() == before.get(node) || count.getAsLong() == 0) {
              behind.put(node, "no change received since reading " + before.get(node));
            }
          }
          if (!first.isEmpty()) {
            change();
            before.putAll(first);
          }
          return Poll.when(behind.isEmpty(), behind::toString);
        },
        "read the logs of kube-proxy on these nodes. If it has lost its API server, delete its pod, so"
            + " that the DaemonSet starts a new one. Then run the step again");
  }

  private List<NodeName> readyNodes() {
    Set<String> ready =
        client(context).nodes().list().getItems().stream()
            .filter(NodeObjects::isReady)
            .map(node -> node.getMetadata().getName())
            .collect(Collectors.toSet());
    return context.cluster().topology().nodes().stream()
        .filter(node -> ready.contains(node.value()))
        .toList();
  }

  private void change() {
    changes++;
    EndpointSlice slice =
        new EndpointSliceBuilder()
            .withNewMetadata()
            .withNamespace(NAMESPACE)
            .withName(SLICE)
            .addToLabels("kubernetes.io/service-name", SLICE)
            .addToLabels("endpointslice.kubernetes.io/managed-by", "firedrill")
            .endMetadata()
            .withAddressType(
                IpAddress.family(context.cluster().topology().machines().get(0).address()))
            .withEndpoints(List.of())
            .addNewPort()
            .withName("change")
            .withPort(changes)
            .withProtocol("TCP")
            .endPort()
            .build();
    client(context).resource(slice).createOr(found -> found.update());
  }

  private static void remove(KubernetesClient client) {
    try {
      client.discovery().v1().endpointSlices().inNamespace(NAMESPACE).withName(SLICE).delete();
    } catch (KubernetesClientException noAnswer) {
      // An EndpointSlice without a Service does no harm. The next drain deletes it.
      return;
    }
  }

  private static KubernetesClient client(OperationContext context) {
    return context.cluster().kubernetes().client();
  }
}
