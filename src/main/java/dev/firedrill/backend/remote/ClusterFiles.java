package dev.firedrill.backend.remote;

import dev.firedrill.ports.NodeShell;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * The paths of the administrator's credentials on a control plane node.
 *
 * @param adminKubeconfig the administrator's kubeconfig, with inline credentials
 * @param etcdCredentials reads on a node where it has the certificate of etcd's CA, a client
 *     certificate that etcd accepts, and the private key of that certificate
 * @param apiPort reads on a node the port of its API server
 */
public record ClusterFiles(
    String adminKubeconfig,
    Function<NodeShell, List<String>> etcdCredentials,
    ToIntFunction<NodeShell> apiPort) {}
