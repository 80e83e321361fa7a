package org.personalcontainers.manager.monitoring.doctor;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.personalcontainers.core.doctor.DiagnosticCheck;
import org.personalcontainers.core.health.DiagnosticResult;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.transport.http.HttpProbe;

/**
 * Probes the ingress and the DNS records of its domains. The methods block.
 *
 * @param resolver returns the addresses of a name, or none
 */
record IngressDiagnostics(
    int httpPort, int httpsPort, Function<String, List<InetAddress>> resolver) {
  static final IngressDiagnostics SYSTEM =
      new IngressDiagnostics(80, 443, IngressDiagnostics::resolve);

  private static List<InetAddress> resolve(String name) {
    try {
      return List.of(InetAddress.getAllByName(name));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  /** Probes HTTPS only if there is a domain, because the ingress may have no certificate. */
  DiagnosticResult checkNode(NodeSpec node, Optional<String> domain) {
    DiagnosticCheck check = DiagnosticCheck.on(node.name(), "ingress");
    InetAddress address = InetAddress.ofLiteral(node.address().value());
    String remedy = "Check the node's firewall, and the tasks of the ingress stack: pcctl stack ls";
    if (!respondsToHttp(address)) {
      return check.failed("The ingress does not respond on port " + httpPort + ".", remedy);
    }
    if (domain.isEmpty()) {
      return check.passed("The ingress responds to HTTP.");
    }
    return new HttpProbe(new InetSocketAddress(address, httpsPort), domain.get(), "/")
            .probe()
            .isPresent()
        ? check.passed("The ingress responds to HTTP and HTTPS.")
        : check.failed("The ingress does not respond on port " + httpsPort + ".", remedy);
  }

  private boolean respondsToHttp(InetAddress address) {
    return HttpProbe.respondsToHttp(new InetSocketAddress(address, httpPort));
  }

  /**
   * A problem is only a warning, because clients can use other name servers and routes than this
   * node.
   *
   * @param internal whether the domain is only on the internal entry point
   */
  DiagnosticResult checkDomain(String domain, boolean internal, List<NodeSpec> ingressNodes) {
    DiagnosticCheck check = DiagnosticCheck.ofCluster("domain");
    List<InetAddress> addresses = resolver.apply(domain);
    if (addresses.isEmpty()) {
      return check.warning(
          domain + " does not resolve.",
          "Create a DNS record with the address of "
              + (internal
                  ? "the internal entry point."
                  : "an ingress node, or of the router that forwards to it."));
    }
    List<InetAddress> others = new ArrayList<>(addresses);
    ingressNodes.forEach(node -> others.remove(InetAddress.ofLiteral(node.address().value())));
    String resolves =
        domain
            + " resolves to "
            + addresses.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", "));
    if (internal || others.isEmpty()) {
      return check.passed(resolves + ".");
    }
    return others.stream().limit(2).anyMatch(this::respondsToHttp)
        ? check.passed(resolves + ", which is not a node's address but responds to HTTP.")
        : check.warning(
            resolves
                + ", which is not the address of an ingress node and does not respond to HTTP.",
            "Correct the DNS record, or forward ports 80 and 443 in the router. Some routers forward only requests from outside, so also test from another network.");
  }
}
