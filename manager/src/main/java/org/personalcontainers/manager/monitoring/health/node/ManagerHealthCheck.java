package org.personalcontainers.manager.monitoring.health.node;

import java.util.Optional;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.status.LeaderProblems.ManagerProblem;

/** Reports managers that do not work although their node does, and damaged Raft logs. */
public final class ManagerHealthCheck implements HealthCheck {
  private static final String DAMAGED = "/var/lib/personal-containers/manager/raft/damaged";

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    for (var entry : input.problems().managers().entrySet()) {
      var node = entry.getKey();
      var problem = entry.getValue();
      if (!findings.explainsOutageOf(node)) {
        reportUnreachable(node, problem, input, findings);
      }
    }
    for (ClusterStatus.Manager manager : input.status().managers()) {
      if (isLogDamaged(manager.node(), input)) {
        reportDamagedLog(manager.node(), input, findings);
      }
    }
  }

  private static void reportUnreachable(
      NodeName node, ManagerProblem problem, HealthInput input, FindingCollector findings) {
    String state =
        switch (problem.kind()) {
          case MISSING -> "does not have a copy of the cluster state yet";
          case UNREACHABLE -> "is unreachable";
          case STALLED -> "is the leader but cannot reconcile";
        };
    boolean stalledLeader = input.status().leader().equals(Optional.of(node));
    findings.add(
        FindingCode.MANAGER_UNREACHABLE,
        stalledLeader ? Severity.CRITICAL : Severity.WARNING,
        EventSubject.node(node),
        "The manager on %s %s%s."
            .formatted(node, state, problem.reason().map(": "::concat).orElse("")),
        "Do not restart other nodes until this is fixed. To find the cause, run on %s: journalctl -u personal-containers-manager"
            .formatted(node));
  }

  /** A manager that does not respond keeps its finding. */
  private static boolean isLogDamaged(NodeName node, HealthInput input) {
    return input
        .manager(node)
        .map(ManagerHealth::raftLogDamaged)
        .orElseGet(() ->
            input.cluster().status(node).isPresent()
                && input.open().stream()
                    .anyMatch(open ->
                        open.code() == FindingCode.RAFT_LOG_DAMAGED
                            && open.subject().equals(EventSubject.node(node))));
  }

  private static void reportDamagedLog(
      NodeName node, HealthInput input, FindingCollector findings) {
    boolean hasIntactLog =
        input.status().managers().stream()
            .anyMatch(manager -> !isLogDamaged(manager.node(), input));
    String recovery =
        hasIntactLog
            ? "It gets the lost entries from the other managers automatically."
            : "No manager has an intact log, so the latest changes may be lost.";
    String rebuild =
        hasIntactLog
            ? ""
            : "To restore lost changes from the export, first run on %s: pcctl cluster recover. "
                .formatted(node);
    findings.warning(
        FindingCode.RAFT_LOG_DAMAGED,
        EventSubject.node(node),
        "The manager on %s found damage in its Raft log, so its disk may be failing. %s The damaged file and the last exported state are kept in %s."
            .formatted(node, recovery, DAMAGED),
        rebuild
            + "Look for disk errors with journalctl -k. To clear this finding, run on %s: sudo rm -r %s"
                .formatted(node, DAMAGED));
  }
}
