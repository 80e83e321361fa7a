package org.personalcontainers.manager.monitoring.health.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.doctor.HostChecks;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.NetworkHealth;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.AdmissionRevocation;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.check.VolumeState;
import org.personalcontainers.manager.workload.stack.VolumePins;

/** Reports nodes that are down, and running nodes whose agent does not respond. */
public final class NodeHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    Set<NodeName> nodes = input.cluster().spec().nodes().keySet();
    for (NodeName node : nodes) {
      Optional<String> reason = observationError(node, input).or(() -> lostLeader(node, input));
      if (reason.isPresent()
          && input.health(node).isEmpty()
          && !isExplained(node, input, findings)) {
        addUnresponsive(node, reason.get(), input, findings);
      }
    }
    // An observation can time out while the agent waits for Docker or Gluster.
    for (NodeName node : nodes) {
      Optional<String> reason = observationError(node, input);
      if (reason.isPresent() && !isExplained(node, input, findings)) {
        findings.warning(
            FindingCode.NODE_NOT_READY,
            EventSubject.node(node),
            "The agent on %s responds, but does not report its status: %s."
                .formatted(node, reason.get()),
            "For details, run on %s: journalctl -u personal-containers-agent".formatted(node));
        findings.markOutageExplained(node);
      }
    }
  }

  private static void addUnresponsive(
      NodeName node, String reason, HealthInput input, FindingCollector findings) {
    Optional<String> instructions = admissionRemedy(node, input);
    boolean isRejected =
        input.cluster().observations().get(node) instanceof Observation.Unreachable failed
            && failed.identity().isPresent();
    Optional<IpAddress> newAddress = newAddress(node, input);
    if (newAddress.isPresent()) {
      IpAddress old = input.cluster().spec().node(node).orElseThrow().address();
      findings.warning(
          FindingCode.NODE_UNREACHABLE,
          EventSubject.node(node),
          "Node %s does not respond, because its address has changed from %s to %s."
              .formatted(node, old, newAddress.get()),
          HostChecks.changedAddressRemedy(old));
    } else if (instructions.isEmpty() && !isRejected && isRunningWithoutAgent(node, input)) {
      findings.warning(
          FindingCode.AGENT_UNRESPONSIVE,
          EventSubject.node(node),
          "Node %s is running, but its agent does not respond: %s. Its containers and bricks are not affected."
              .formatted(node, reason),
          "Run on %s: sudo systemctl restart personal-containers-agent".formatted(node));
    } else {
      findings.warning(
          FindingCode.NODE_UNREACHABLE,
          EventSubject.node(node),
          "Node %s does not respond: %s.".formatted(node, reason),
          instructions.orElseGet(
              () -> "Check its power and network." + replacementAdvice(node, input)));
    }
  }

  /**
   * Returns an address at which another node has seen the machine, and that is not the cluster's.
   */
  private static Optional<IpAddress> newAddress(NodeName node, HealthInput input) {
    ClusterSpec spec = input.cluster().spec();
    return input.nodes().values().stream()
        .flatMap(report -> report.health().network().ifKnown().stream())
        .flatMap(network -> network.peers().stream())
        .filter(peer -> peer.node().equals(node))
        .flatMap(peer -> peer.otherAddresses().stream())
        .filter(address -> !spec.ingress().vip().equals(Optional.of(address)))
        .filter(
            address -> spec.nodes().values().stream().noneMatch(it -> it.address().equals(address)))
        .findFirst();
  }

  /** A probe that the agent answered can be older than a power cut, so it does not count. */
  private static boolean isRunningWithoutAgent(NodeName node, HealthInput input) {
    // Only the leader has heartbeats. The group view lists a dead manager for longer.
    boolean hasRunningManager =
        input.status().leader().equals(Optional.of(input.self()))
            && input
                .status()
                .managers()
                .contains(new ClusterStatus.Manager(node, ClusterStatus.ManagerState.REACHABLE));
    return node.equals(input.self())
        || hasRunningManager
        || input.nodes().values().stream()
            .flatMap(report -> report.health().network().ifKnown().stream())
            .flatMap(network -> network.peers().stream())
            .filter(peer -> peer.node().equals(node) && !peer.agentResponds())
            .anyMatch(peer -> peer.reachability() == NetworkHealth.Reachability.REACHABLE);
  }

  /** Returns whether the swarm receives heartbeats from the node's Docker daemon. */
  public static boolean isReadyInSwarm(NodeName node, PlanningInput cluster) {
    return cluster.swarm().stream()
        .flatMap(view -> view.cluster().nodes().values().stream())
        .anyMatch(member -> member.hostname().equals(node) && member.isReady());
  }

  private static String replacementAdvice(NodeName node, HealthInput input) {
    return isReadyInSwarm(node, input.cluster())
        ? ""
        : "\n%s\nIf it is gone for good, run: pcctl node replace %s"
            .formatted(describeOnlyCopies(node, input), node);
  }

  /** Returns a sentence about the data that would be lost with the node. */
  static String describeOnlyCopies(NodeName node, HealthInput input) {
    List<String> data = new ArrayList<>();
    VolumeState.all(input).stream()
        .filter(volume -> volume.hasOnlyCopyOn(node))
        .forEach(volume -> data.add("its files in " + volume.spec().mount()));
    new VolumePins(input.documents())
        .all().stream()
            .filter(pin -> pin.node().equals(node))
            .forEach(pin -> data.add("volume %s of stack %s".formatted(pin.volume(), pin.stack())));
    return data.isEmpty()
        ? "No volume that the cluster manages has its only copy on %s.".formatted(node)
        : "This data exists only on %s, and a new disk does not have it: %s."
            .formatted(node, String.join(", ", data));
  }

  private static Optional<String> observationError(NodeName node, HealthInput input) {
    return input.cluster().observations().get(node)
            instanceof Observation.Unreachable(String reason, _, _)
        ? Optional.of(reason)
        : Optional.empty();
  }

  /** The observations of a former leader do not show that its own node has failed since. */
  private static Optional<String> lostLeader(NodeName node, HealthInput input) {
    var lost = new ClusterStatus.Manager(node, ClusterStatus.ManagerState.UNREACHABLE);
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
  private static Optional<String> admissionRemedy(NodeName node, HealthInput input) {
    if (!RevocationList.of(input.documents()).keys().isEmpty()
        && !AdmissionRevocation.isAdmitted(input.documents(), node)) {
      return Optional.of(
          "Node "
              + node
              + " is in cluster.yml but not admitted: start a machine with that host name and this"
              + " cluster's join.yml; if the machine was removed with pcctl node rm, first reinstall"
              + " its system disk, or reset it by running there as root: docker swarm leave --force;"
              + " systemctl stop personal-containers-agent personal-containers-manager; rm -r"
              + " /var/lib/personal-containers; systemctl start personal-containers-agent");
    }
    return Optional.empty();
  }
}
