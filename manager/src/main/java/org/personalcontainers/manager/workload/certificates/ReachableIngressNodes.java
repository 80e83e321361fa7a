package org.personalcontainers.manager.workload.certificates;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;

/**
 * The reachable ingress nodes, which can receive HTTP-01 challenge requests.
 *
 * @param ready the addresses of the nodes that have the challenge response
 * @param outdated the nodes that do not have it
 */
record ReachableIngressNodes(List<IpAddress> ready, List<NodeName> outdated) {
  ReachableIngressNodes {
    ready = List.copyOf(ready);
    outdated = List.copyOf(outdated);
  }

  static ReachableIngressNodes of(PlanningInput input, ContentHash bundleHash) {
    List<IpAddress> ready = new ArrayList<>();
    List<NodeName> outdated = new ArrayList<>();
    for (NodeSpec node : input.spec().nodes().values()) {
      Optional<NodeStatus> observed = input.status(node.name());
      if (input.spec().ingress().isIngressNode(node.name()) && observed.isPresent()) {
        if (hasBundle(observed.get(), bundleHash)) {
          ready.add(node.address());
        } else {
          outdated.add(node.name());
        }
      }
    }
    return new ReachableIngressNodes(ready, outdated);
  }

  private static boolean hasBundle(NodeStatus node, ContentHash bundleHash) {
    return node.host().ifKnown().flatMap(HostStatus::certificates).equals(Optional.of(bundleHash));
  }

  boolean areReady() {
    return outdated.isEmpty() && !ready.isEmpty();
  }

  /** Returns the reason why no node can respond to the challenge. */
  String unavailableReason() {
    return outdated.isEmpty()
        ? "no ingress node is reachable"
        : "the challenge response could not be installed on "
            + outdated.stream().map(NodeName::toString).collect(Collectors.joining(", "))
            + ", and no other ingress node is reachable";
  }
}
