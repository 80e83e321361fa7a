package org.personalcontainers.cli.stack;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ClusterStatus;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.IpAddress;

/** Finds the addresses of the ingress nodes. */
final class IngressNodes {
  private IngressNodes() {}

  /**
   * If every node is an ingress node, the manager's host comes first, because pcctl is known to
   * reach it.
   */
  static SequencedSet<String> of(ApiClient client) {
    try {
      List<ClusterStatus.Node> nodes = client.send(ApiEndpoints.LIST_NODES).nodes();
      List<ClusterStatus.Node> ingressNodes =
          nodes.stream().filter(IngressNodes::isIngress).toList();
      SequencedSet<String> hosts = new LinkedHashSet<>();
      if (ingressNodes.size() == nodes.size()) {
        hosts.add(client.host());
      }
      ingressNodes.stream()
          .filter(node -> node.state() == ClusterStatus.NodeState.READY)
          .flatMap(node -> node.address().stream())
          .map(IpAddress::value)
          .forEach(hosts::add);
      return hosts;
    } catch (CliException unavailable) {
      return new LinkedHashSet<>(List.of(client.host()));
    }
  }

  private static boolean isIngress(ClusterStatus.Node node) {
    return !"false".equals(node.labels().get(IngressSpec.LABEL));
  }
}
