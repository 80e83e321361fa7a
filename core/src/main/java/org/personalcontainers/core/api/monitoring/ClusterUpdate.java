package org.personalcontainers.core.api.monitoring;

import java.time.Instant;
import java.util.Optional;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.value.NodeName;

/**
 * A message of the watch stream. An absent status or stack list is unchanged or not available.
 *
 * @param manager the manager that serves the stream
 * @param stale whether the leader has not confirmed the data, because there is no leader or it does
 *     not respond
 * @param lastEvent the ID of the newest stored event
 */
public record ClusterUpdate(
    NodeName manager,
    Instant time,
    boolean stale,
    Optional<ClusterStatus> status,
    Optional<StackList> stacks,
    long lastEvent) {}
