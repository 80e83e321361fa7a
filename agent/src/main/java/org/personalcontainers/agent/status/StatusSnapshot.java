package org.personalcontainers.agent.status;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.NodeStatus;

/**
 * The result of one observation.
 *
 * @param number the sequence number; an observation starts only after all lower numbers have
 *     finished
 * @param hash covers everything except values that change on their own, such as job durations
 * @param stableStatus the status with crash-looping services masked
 */
public record StatusSnapshot(
    long number, String hash, Observation.Reachable observation, NodeStatus stableStatus) {
  private static final int HASH_BYTES = 12;

  static StatusSnapshot of(
      long number, NodeStatus status, NodeStatus stableStatus, List<AgentJob> jobs) {
    return new StatusSnapshot(
        number, hash(stableStatus, jobs), new Observation.Reachable(status, jobs), stableStatus);
  }

  private static String hash(NodeStatus status, List<AgentJob> jobs) {
    List<AgentJob> withoutDurations =
        jobs.stream()
            .map(job -> new AgentJob(job.step(), job.fence(), Duration.ZERO))
            .sorted(Comparator.comparing(AgentJob::toString))
            .toList();
    byte[] text = AgentMessageCodec.write(new Observation.Reachable(status, withoutDurations));
    return ContentHash.of(text).value().substring(0, 2 * HASH_BYTES);
  }
}
