package dev.firedrill.backend.ssh;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The HTTP proxy that a login gets, for example from {@code /etc/environment}. Only package
 * managers need it. kubeadm would write it into the manifests of the control plane ({@code
 * GetProxyEnvVars}), and an API server then cannot reach kubelets and webhooks.
 */
final class ProxyVariables {

  private static final List<String> PACKAGE_MANAGERS = List.of("apt-get", "apt-cache", "dnf");

  private static final List<String> REMOVAL =
      Stream.of("http_proxy", "https_proxy", "ftp_proxy", "all_proxy", "no_proxy")
          .flatMap(name -> Stream.of("-u", name, "-u", name.toUpperCase(Locale.ROOT)))
          .toList();

  private ProxyVariables() {}

  /** The words that run the command without these variables, unless it is a package manager. */
  static Stream<String> removedFor(List<String> argv) {
    return argv.stream().anyMatch(PACKAGE_MANAGERS::contains)
        ? argv.stream()
        : Stream.of(List.of("env"), REMOVAL, argv).flatMap(List::stream);
  }
}
