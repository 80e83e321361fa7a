package org.personalcontainers.manager.monitoring.health.node;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.api.storage.VolumeList.MountState;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.status.VolumeListBuilder;

/**
 * Reports that there is no leader. This manager cannot tell dead managers from a network partition,
 * so the message says what it can reach.
 */
public final class QuorumHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    if (input.status().leader().isPresent()
        || leaderOfOthers(input).isPresent()
        || findings.has(FindingCode.MANAGER_REVOKED)) {
      return;
    }
    int total = input.status().managers().size();
    List<NodeName> missing =
        input.status().managers().stream()
            .filter(manager -> !isResponding(input, manager))
            .map(ClusterStatus.Manager::node)
            .toList();
    missing.forEach(findings::markOutageExplained);
    int responding = total - missing.size();
    int quorum = total / 2 + 1;
    String unreachable =
        missing.isEmpty()
            ? ""
            : " It cannot reach the %s on %s."
                .formatted(
                    missing.size() == 1 ? "manager" : "managers",
                    NameListFormatter.format(missing));
    List<NodeName> full =
        input.status().managers().stream()
            .map(ClusterStatus.Manager::node)
            .filter(node -> DiskHealthCheck.isSystemDiskFull(input, node))
            .toList();
    long working = responding - full.stream().filter(node -> !missing.contains(node)).count();
    if (!full.isEmpty() && working < quorum) {
      reportFullDisks(full, unreachable + unavailableVolumes(input), findings);
      return;
    }
    String message =
        responding < quorum
            ? "The manager on %s has lost quorum: %d of %d managers are needed.%s It accepts no changes."
                .formatted(input.self(), quorum, total, unreachable)
            : "The manager on %s has no leader, although %d of %d managers are running.%s"
                .formatted(input.self(), responding, total, unreachable);
    findings.critical(
        FindingCode.QUORUM_LOST,
        EventSubject.CLUSTER,
        message + unavailableVolumes(input),
        responding < quorum ? restoreRemedy(input, missing) : electionRemedy(input));
  }

  private static String electionRemedy(HealthInput input) {
    return input.manager(input.self()).filter(ManagerHealth::raftLogDamaged).isPresent()
        ? "An election takes about 10 seconds. If this persists, the Raft logs of most managers may be damaged. To check, run: pcctl cluster recover --dry-run"
        : "An election takes about 10 seconds. If this persists, check that TCP port 7673 is open between the managers, and run on each: journalctl -u personal-containers-manager";
  }

  /** Without a leader, only this code is sent as an alert, so it must name the cause. */
  private static void reportFullDisks(
      List<NodeName> nodes, String details, FindingCollector findings) {
    String names = NameListFormatter.format(nodes);
    findings.critical(
        FindingCode.QUORUM_LOST,
        EventSubject.CLUSTER,
        "The cluster has no leader and accepts no changes, because the system disk is full on %s.%s"
            .formatted(names, details),
        "Free space on %s. The manager then resumes by itself. To start, run there: sudo journalctl --vacuum-size=100M; sudo docker image prune"
            .formatted(names));
  }

  /** Returns the leader that another manager follows, unless that is this manager. */
  static Optional<NodeName> leaderOfOthers(HealthInput input) {
    return input.status().managers().stream()
        .map(ClusterStatus.Manager::node)
        .filter(node -> !node.equals(input.self()))
        .flatMap(node -> input.manager(node).flatMap(ManagerHealth::leader).stream())
        .filter(leader -> !leader.equals(input.self()))
        .findFirst();
  }

  /** The group view alone is not enough, because it lists a dead manager for several seconds. */
  private static boolean isResponding(HealthInput input, ClusterStatus.Manager manager) {
    return manager.node().equals(input.self())
        || input.manager(manager.node()).isPresent()
        || (manager.state() != ClusterStatus.ManagerState.UNREACHABLE
            && input.cluster().status(manager.node()).isPresent());
  }

  private static String restoreRemedy(HealthInput input, List<NodeName> missing) {
    String names = NameListFormatter.format(missing);
    return missing.stream().allMatch(node -> input.cluster().status(node).isPresent())
        ? "The nodes are running. Run on %s: sudo systemctl restart personal-containers-manager"
            .formatted(names)
        : "Check the power and network of %s. If they are running, check the network of %s, and run on one of them: pcctl cluster status. If they are gone for good, run on %s: pcctl cluster recover"
            .formatted(names, input.self(), input.self());
  }

  private static String unavailableVolumes(HealthInput input) {
    StringBuilder text = new StringBuilder();
    for (VolumeList.Volume volume : new VolumeListBuilder(input.cluster()).all().volumes()) {
      List<NodeName> nodes =
          volume.mounts().stream()
              .filter(mount -> volume.replication().isPresent() && isUnavailable(mount.state()))
              .map(VolumeList.NodeMount::node)
              .toList();
      if (!nodes.isEmpty()) {
        text.append(
            " The shared volume \"%s\" at %s is unavailable on %s."
                .formatted(volume.name(), volume.mount(), NameListFormatter.format(nodes)));
      }
    }
    return text.toString();
  }

  private static boolean isUnavailable(MountState state) {
    return state == MountState.DISCONNECTED
        || state == MountState.DEAD
        || state == MountState.NOT_MOUNTED;
  }
}
