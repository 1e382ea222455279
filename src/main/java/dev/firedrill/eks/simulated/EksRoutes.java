package dev.firedrill.eks.simulated;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.eks.simulated.EksService.Resource;
import dev.firedrill.eks.simulated.EksService.Type;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The simulated operations of EKS, EC2 and Kubernetes, by HTTP method and path. */
final class EksRoutes {
  /** Small pages show whether a client reads all of them. */
  private static final int PAGE = 3;

  /** The parameters are those of the query, or those of the form that EC2 receives. */
  record Call(List<String> path, Map<String, String> parameters, ObjectNode body) {
    String parameter(String name) {
      return parameters.getOrDefault(name, "");
    }
  }

  record Route(String operation, Pattern request, Function<Call, Object> answer) {}

  private final List<Route> routes = new ArrayList<>();
  private final Map<String, Object> byToken = new HashMap<>();
  private final EksService eks;

  EksRoutes(Timers timers, Hazards hazards, URI endpoint) {
    DataPlane nodes = new DataPlane(timers, hazards);
    eks = new EksService(timers, hazards, nodes, endpoint);
    resource("Cluster", "/clusters", Type.CLUSTER, "clusters");
    resource("Nodegroup", "/clusters/*/node-groups", Type.NODE_GROUP, "nodegroups");
    resource("Addon", "/clusters/*/addons", Type.ADD_ON, "addons");
    resource(
        "FargateProfile",
        "/clusters/*/fargate-profiles",
        Type.FARGATE_PROFILE,
        "fargateProfileNames");
    update("UpdateClusterVersion", "/clusters/*/updates", Type.CLUSTER);
    update("UpdateNodegroupVersion", "/clusters/*/node-groups/*/update-version", Type.NODE_GROUP);
    update("UpdateAddon", "/clusters/*/addons/*/update", Type.ADD_ON);
    list(
        "ListUpdates",
        "GET /clusters/*/updates",
        "updateIds",
        call -> List.copyOf(updates(call).keySet()));
    add(
        "DescribeUpdate",
        "GET /clusters/*/updates/*",
        call ->
            Map.of(
                "update",
                Optional.ofNullable(updates(call).get(call.path().get(3)))
                    .orElseThrow(() -> ServiceError.notFound("the update"))));
    list("ListInsights", "POST /clusters/*/insights", "insights", call -> eks.insights());
    list(
        "DescribeClusterVersions",
        "GET /cluster-versions",
        "clusterVersions",
        call -> VersionCatalog.clusterVersions(timers.now()));
    list(
        "DescribeAddonVersions",
        "GET /addons/supported-versions",
        "addons",
        call ->
            VersionCatalog.addOnVersions(
                call.parameter("addonName"), call.parameter("kubernetesVersion")));
    add("ec2:DescribeSubnets", "POST /", call -> subnets(call, hazards.freeAddresses()));
    kubernetes(nodes);
  }

  private void kubernetes(DataPlane nodes) {
    add("kubernetes:ListNodes", "GET /api/v1/nodes", call -> Map.of("items", nodes.nodes()));
    add(
        "kubernetes:ListPods",
        "GET /api/v1(/namespaces/*)?/pods",
        call ->
            Map.of(
                "items",
                nodes.pods(
                    call.path().size() > 3 ? call.path().get(3) : "",
                    call.parameter("fieldSelector"))));
    add(
        "kubernetes:ListBudgets",
        "GET /apis/policy/v1/poddisruptionbudgets",
        call -> Map.of("items", nodes.budgets()));
    add(
        "kubernetes:CreateEviction",
        "POST /api/v1/namespaces/*/pods/*/eviction",
        call -> nodes.evict(call.path().get(5), eks.cluster().version()));
  }

  Route find(String request) {
    return routes.stream()
        .filter(route -> route.request().matcher(request).matches())
        .findFirst()
        .orElseThrow(() -> notSimulated(request));
  }

  /** A request with a known token gets the result of the first one, and changes nothing. */
  Object answer(Route route, Call call) {
    if (call.path().size() > 1 && call.path().get(0).equals("clusters")) {
      eks.get(Type.CLUSTER, call.path().get(1));
    }
    String token = call.body().path("clientRequestToken").asText();
    return token.isEmpty()
        ? route.answer().apply(call)
        : byToken.computeIfAbsent(route.operation() + token, key -> route.answer().apply(call));
  }

  private void add(String operation, String request, Function<Call, Object> answer) {
    routes.add(new Route(operation, Pattern.compile(request.replace("*", "[^/]+")), answer));
  }

  private void list(String operation, String request, String key, Function<Call, List<?>> items) {
    add(
        operation,
        request,
        call -> {
          List<?> all = items.apply(call);
          int start = Integer.parseInt("0" + call.parameter("nextToken"));
          List<?> page = all.stream().skip(start).limit(PAGE).toList();
          return start + PAGE < all.size()
              ? Map.of(key, page, "nextToken", String.valueOf(start + PAGE))
              : Map.of(key, page);
        });
  }

  private void resource(String noun, String path, Type type, String listKey) {
    add("Create" + noun, "POST " + path, call -> Map.of(type.key, eks.create(type, call.body())));
    add(
        "Describe" + noun,
        "GET " + path + "/*",
        call -> Map.of(type.key, named(type, call).json()));
    list("List" + noun + "s", "GET " + path, listKey, call -> eks.names(type));
  }

  private void update(String operation, String path, Type type) {
    add(
        operation,
        "POST " + path,
        call -> Map.of("update", eks.update(named(type, call), call.body())));
  }

  private Resource named(Type type, Call call) {
    return eks.get(type, call.path().get(type == Type.CLUSTER ? 1 : 3));
  }

  private Map<String, ObjectNode> updates(Call call) {
    return Stream.of(Type.NODE_GROUP, Type.ADD_ON)
        .filter(type -> call.parameters().containsKey(type.nameKey()))
        .map(type -> eks.get(type, call.parameter(type.nameKey())))
        .findFirst()
        .orElseGet(eks::cluster)
        .updates();
  }

  private static String subnets(Call call, int free) {
    if (!call.parameter("Action").equals("DescribeSubnets")) {
      throw notSimulated(call.parameter("Action"));
    }
    String item =
        "<item><subnetId>%1$s</subnetId><availabilityZone>zone-of-%1$s</availabilityZone>"
            + "<availableIpAddressCount>%2$d</availableIpAddressCount></item>";
    return call.parameters().keySet().stream()
        .filter(key -> key.startsWith("SubnetId."))
        .map(key -> item.formatted(call.parameter(key), free))
        .collect(
            Collectors.joining(
                "",
                "<DescribeSubnetsResponse><subnetSet>",
                "</subnetSet></DescribeSubnetsResponse>"));
  }

  private static ServiceError notSimulated(String request) {
    return new ServiceError(400, "UnknownOperationException", "not simulated: " + request);
  }
}
