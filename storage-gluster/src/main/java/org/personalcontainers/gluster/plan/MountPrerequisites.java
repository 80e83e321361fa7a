package org.personalcontainers.gluster.plan;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;

/**
 * Checks whether a new node is ready to mount a running volume. A mount that starts too early hangs
 * until it times out.
 *
 * @param servers the nodes that host the volume's bricks
 */
record MountPrerequisites(VolumeContext context, List<NodeName> servers) {
  /**
   * Host setup is checked only for nodes that are not swarm members yet, so a host file that cannot
   * be written does not block an existing member.
   */
  Optional<Reason> findBlocker(NodeStatus status) {
    return status
        .host()
        .ifKnown()
        .filter(_ -> context.input().member(status.node()).isEmpty())
        .flatMap(host -> missingHostSetup(status.node(), host))
        .or(() -> accessDenied(status.node()))
        .or(() -> certificateDenied(status.node()))
        .map(Reason.Prerequisite::new);
  }

  private Optional<String> missingHostSetup(NodeName node, HostStatus host) {
    if (servers.stream().anyMatch(server -> !server.equals(node) && !resolves(host, server))) {
      return Optional.of("the hosts file to be updated on " + node);
    }
    return lacksFirewall(host)
        ? Optional.of("the firewall to be configured on " + node)
        : Optional.empty();
  }

  /** The address of a node that is no longer in the spec is unknown, so it is not checked. */
  private boolean resolves(HostStatus host, NodeName server) {
    NodeSpec desired = context.input().spec().nodes().get(server);
    return desired == null || desired.address().equals(host.hosts().get(server));
  }

  /** The firewall must be in place before shared files become readable on the node. */
  private boolean lacksFirewall(HostStatus host) {
    return context.input().spec().firewall() == FirewallMode.ON && host.firewall().isEmpty();
  }

  private Optional<String> accessDenied(NodeName node) {
    return Optional.ofNullable(context.input().spec().nodes().get(node))
        .filter(this::isDenied)
        .map(_ -> node + " to be added to the volume's auth.allow option");
  }

  private Optional<String> certificateDenied(NodeName node) {
    return context
        .observed()
        .filter(volume -> VolumeOptions.deniesCertificate(volume, context.input().ledger(), node))
        .map(_ -> node + " to be added to the volume's auth.ssl-allow option");
  }

  private boolean isDenied(NodeSpec node) {
    return context
        .observed()
        .filter(volume -> VolumeOptions.denies(volume, node.address()))
        .isPresent();
  }
}
