package org.personalcontainers.manager.health;

import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.api.ClusterStatus;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.join.AdmissionRevocation;
import org.personalcontainers.manager.join.RevocationList;

/** Reports nodes whose agent does not respond. */
final class NodeHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    Set<NodeName> nodes = input.cluster().spec().nodes().keySet();
    for (NodeName node : nodes) {
      Optional<String> reason = observationError(node, input).or(() -> lostLeader(node, input));
      if (reason.isPresent()
          && input.health(node).isEmpty()
          && !isExplained(node, input, findings)) {
        findings.add(
            FindingCode.NODE_UNREACHABLE,
            Severity.WARNING,
            EventSubject.node(node),
            "Node %s does not respond: %s.".formatted(node, reason.get()),
            remedy(node, input));
      }
    }
    // An observation can time out while the agent waits for Docker or Gluster.
    for (NodeName node : nodes) {
      Optional<String> reason = observationError(node, input);
      if (reason.isPresent() && !isExplained(node, input, findings)) {
        findings.add(
            FindingCode.NODE_NOT_READY,
            Severity.WARNING,
            EventSubject.node(node),
            "The agent on %s responds, but does not report its status: %s."
                .formatted(node, reason.get()),
            "For details, run on %s: journalctl -u personal-containers-agent".formatted(node));
        findings.markOutageExplained(node);
      }
    }
  }

  private static Optional<String> observationError(NodeName node, HealthInput input) {
    return input.cluster().observations().get(node)
            instanceof Observation.Unreachable(String reason, _, _)
        ? Optional.of(reason)
        : Optional.empty();
  }

  /** The observations of a former leader do not show that its own node has failed since. */
  private static Optional<String> lostLeader(NodeName node, HealthInput input) {
    ClusterStatus.Manager lost =
        new ClusterStatus.Manager(node, ClusterStatus.ManagerState.UNREACHABLE);
    return input
        .status()
        .cached()
        .filter(cached -> cached.by().equals(node) && input.status().managers().contains(lost))
        .map(_ -> "neither its agent nor its manager is reachable");
  }

  /** A leader that other managers still follow is not down. */
  private static boolean isExplained(NodeName node, HealthInput input, FindingCollector findings) {
    return findings.explainsOutageOf(node)
        || (input.status().leader().isEmpty()
            && QuorumHealthCheck.leaderOfOthers(input).equals(Optional.of(node)));
  }

  /** A removed node that a rollback adds to the spec again sends no join request by itself. */
  private static String remedy(NodeName node, HealthInput input) {
    if (!RevocationList.of(input.documents()).keys().isEmpty()
        && !AdmissionRevocation.isAdmitted(input.documents(), node)) {
      return "Node "
          + node
          + " is in cluster.yml but not admitted: start a machine with that host name and this"
          + " cluster's join.yml; if the machine was removed with pcctl node rm, first reinstall"
          + " its system disk, or reset it by running there as root: docker swarm leave --force;"
          + " systemctl stop personal-containers-agent personal-containers-manager; rm -r"
          + " /var/lib/personal-containers; systemctl start personal-containers-agent";
    }
    return "Check its power and network. If it is gone for good, run: pcctl node replace " + node;
  }
}
