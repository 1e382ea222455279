package dev.firedrill.eks;

import dev.firedrill.history.ManagedClusterSeen;
import dev.firedrill.history.ManagedClusterSeen.Kind;
import dev.firedrill.history.ManagedClusterSeen.Part;
import dev.firedrill.model.NodeGroupUpdate;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.OperationFailed;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.eks.model.AMITypes;
import software.amazon.awssdk.services.eks.model.Addon;
import software.amazon.awssdk.services.eks.model.Cluster;
import software.amazon.awssdk.services.eks.model.Nodegroup;

/** Reads an EKS cluster: its parts from AWS, and its nodes from the API server. */
public final class EksCluster {
  private final String name;
  private final AwsClients aws;
  private final KubernetesClient kubernetes;
  private final Map<String, AddOnVersions> offered = new HashMap<>();

  /** The caller closes both clients. */
  public EksCluster(String name, AwsClients aws, KubernetesClient kubernetes) {
    this.name = name;
    this.aws = aws;
    this.kubernetes = kubernetes;
  }

  /** The name of the cluster in EKS. */
  public String name() {
    return name;
  }

  /** The clients of AWS. */
  public AwsClients aws() {
    return aws;
  }

  /** The client of the API server. */
  public KubernetesClient kubernetes() {
    return kubernetes;
  }

  /**
   * The present state.
   *
   * @throws OperationFailed if it cannot be read, or if the kubeconfig is for another cluster
   */
  public ManagedClusterSeen state() {
    return EksFailure.explained("reading cluster " + name, this::read);
  }

  private ManagedClusterSeen read() {
    Cluster cluster = describe();
    requireSame(cluster);
    Version version = EksValues.minor(cluster.version());
    List<Part> parts = new ArrayList<>();
    parts.add(new Part(Kind.CONTROL_PLANE, name, version, cluster.statusAsString(), true));
    for (String each : aws.eks().listAddonsPaginator(it -> it.clusterName(name)).addons()) {
      Addon addOn = aws.eks().describeAddon(it -> it.clusterName(name).addonName(each)).addon();
      Version installed = Version.parse(addOn.addonVersion());
      parts.add(
          new Part(
              Kind.ADD_ON,
              each,
              installed,
              addOn.statusAsString(),
              versions(each, version).offered().contains(installed)));
    }
    for (Nodegroup group : nodeGroups()) {
      Kind kind = group.amiType() == AMITypes.CUSTOM ? Kind.CUSTOM_NODE_GROUP : Kind.NODE_GROUP;
      parts.add(
          new Part(
              kind,
              group.nodegroupName(),
              EksValues.minor(group.version()),
              group.statusAsString(),
              true));
    }
    parts.addAll(nodes());
    return new ManagedClusterSeen(aws.time().now(), parts);
  }

  /** Through a tunnel the address differs, but the certificate authority is the same. */
  private void requireSame(Cluster cluster) {
    String address = kubernetes.getMasterUrl().toString().replaceFirst("(:443)?/?$", "");
    String authority = kubernetes.getConfiguration().getCaCertData();
    boolean trusted =
        authority != null
            && cluster.certificateAuthority() != null
            && authority.equals(cluster.certificateAuthority().data());
    if (!trusted && !address.equalsIgnoreCase(cluster.endpoint())) {
      throw new OperationFailed(
          "reading cluster " + name,
          "a kubeconfig for " + cluster.endpoint(),
          "one for " + address,
          "choose the right --context, or run: aws eks update-kubeconfig --name " + name);
    }
  }

  Cluster describe() {
    return aws.eks().describeCluster(it -> it.name(name)).cluster();
  }

  List<Nodegroup> nodeGroups() {
    return aws.eks().listNodegroupsPaginator(it -> it.clusterName(name)).nodegroups().stream()
        .map(
            each ->
                aws.eks()
                    .describeNodegroup(it -> it.clusterName(name).nodegroupName(each))
                    .nodegroup())
        .toList();
  }

  AddOnVersions versions(String addOn, Version version) {
    return offered.computeIfAbsent(
        addOn + " " + version, key -> AddOnVersions.read(aws, addOn, version));
  }

  List<Part> nodes() {
    return kubernetes.nodes().list().getItems().stream().map(EksCluster::part).toList();
  }

  private static Part part(Node node) {
    Map<String, String> labels = node.getMetadata().getLabels();
    Kind kind =
        labels.containsKey(NodeGroupUpdate.GROUP_LABEL) ? Kind.NODE : Kind.SELF_MANAGED_NODE;
    return new Part(
        "fargate".equals(labels.get(NodeGroupUpdate.COMPUTE_LABEL)) ? Kind.FARGATE_NODE : kind,
        node.getMetadata().getName(),
        Version.parse(node.getStatus().getNodeInfo().getKubeletVersion()),
        Readiness.isNodeReady(node) ? "Ready" : "NotReady",
        true);
  }
}
