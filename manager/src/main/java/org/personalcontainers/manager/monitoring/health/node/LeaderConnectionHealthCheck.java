package org.personalcontainers.manager.monitoring.health.node;

import java.util.Optional;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports that this manager is cut off from a leader that other managers still follow. */
public final class LeaderConnectionHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    Optional<NodeName> leader =
        QuorumHealthCheck.leaderOfOthers(input).filter(_ -> input.status().leader().isEmpty());
    if (leader.isEmpty()) {
      return;
    }
    findings.markOutageExplained(leader.get());
    if (!findings.has(FindingCode.PORT_BLOCKED, FindingCode.NETWORK_PARTITION)
        && !findings.has(EventSubject.node(input.self()), FindingCode.DISK_FULL)) {
      findings.warning(
          FindingCode.MANAGER_UNREACHABLE,
          EventSubject.node(input.self()),
          "The manager on %s has no connection to the leader on %s, and shows only what it can observe itself."
              .formatted(input.self(), leader.get()),
          "Check the network and TCP port 7673 between the two nodes. For the leader's status, run on %s: pcctl cluster status"
              .formatted(leader.get()));
    }
  }
}
