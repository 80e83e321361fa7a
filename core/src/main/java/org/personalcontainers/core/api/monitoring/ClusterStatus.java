package org.personalcontainers.core.api.monitoring;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.storage.BackupStatus;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The status of the cluster, as last observed by the leader.
 *
 * @param hash identifies this status; a request that passes it blocks until the status changes
 * @param revision the spec revision that is being reconciled
 * @param health the findings; they do not affect the hash
 * @param managers the Raft members
 * @param cached present if another manager made the observations
 * @param usage the recent resource usage of the reachable nodes; it does not affect the hash
 * @param next the steps that can run now
 * @param operations the running operations; absent if there are none
 * @param backups the last results; absent if backups are not set up, and while the status is
 *     watched
 */
public record ClusterStatus(
    String hash,
    ClusterName cluster,
    long revision,
    HealthReport health,
    State state,
    Optional<NodeName> leader,
    List<Manager> managers,
    Optional<CacheInfo> cached,
    List<Node> nodes,
    List<ClusterUsage.Node> usage,
    List<PlanResponse.Step> next,
    List<PlanResponse.Wait> waiting,
    Optional<List<OperationList.Item>> operations,
    Optional<BackupStatus> backups,
    Optional<Vip> vip) {
  public ClusterStatus {
    managers = List.copyOf(managers);
    nodes = List.copyOf(nodes);
    usage = List.copyOf(usage);
    next = List.copyOf(next);
    waiting = List.copyOf(waiting);
    operations = operations.filter(running -> !running.isEmpty()).map(List::copyOf);
  }

  public List<OperationList.Item> runningOperations() {
    return operations.orElse(List.of());
  }

  public ClusterStatus withHealth(HealthReport report, List<ClusterUsage.Node> newUsage) {
    return withDetails(report, newUsage, backups);
  }

  public ClusterStatus withDetails(
      HealthReport report, List<ClusterUsage.Node> newUsage, Optional<BackupStatus> newBackups) {
    return new ClusterStatus(
        hash,
        cluster,
        revision,
        report,
        state,
        leader,
        managers,
        cached,
        nodes,
        newUsage,
        next,
        waiting,
        operations,
        newBackups,
        vip);
  }

  /** The progress of reconciliation. */
  public enum State {
    /** The cluster matches its spec. */
    CONVERGED,
    /** Steps are running or being retried. */
    RECONCILING,
    /** Nodes are unreachable or report unknown facts. Reconciliation resumes when they recover. */
    BLOCKED,
    /** All remaining steps need an approval. */
    APPROVAL_REQUIRED,
    /** All remaining differences need manual action. */
    MANUAL_ACTION_REQUIRED
  }

  /** The floating address, and the reachable nodes that have it: normally one. */
  public record Vip(IpAddress address, List<NodeName> holders) {}

  /** A Raft member. */
  public record Manager(NodeName node, ManagerState state) {}

  /** The state of a Raft member. */
  public enum ManagerState {
    LEADER,
    /** The manager keeps up with the leader or, if there is no leader, is reachable. */
    REACHABLE,
    UNREACHABLE
  }

  /**
   * The origin and age of observations cached from a previous leader.
   *
   * @param by the node of that leader
   */
  public record CacheInfo(NodeName by, long ageSeconds) {}

  /**
   * A node, whether or not it is in the spec.
   *
   * @param note why it is unreachable, which of its facts are unknown, or why it makes no progress;
   *     empty if it is healthy
   * @param engineVersion the version of Docker Engine, if the node has reported it
   * @param ageSeconds the age of its last known status, if it is slow
   */
  public record Node(
      NodeName name,
      Optional<IpAddress> address,
      NodeState state,
      String note,
      Optional<SwarmRole> role,
      Optional<Availability> availability,
      Optional<String> engineVersion,
      SortedMap<LabelName, String> labels,
      List<Activity> activities,
      Optional<Long> ageSeconds) {
    public Node {
      labels = SortedCopies.copy(labels);
      activities = List.copyOf(activities);
    }

    public Node with(String newNote, List<Activity> newActivities) {
      return new Node(
          name,
          address,
          state,
          newNote,
          role,
          availability,
          engineVersion,
          labels,
          newActivities,
          ageSeconds);
    }

    public Node asSlow(long age) {
      return new Node(
          name,
          address,
          NodeState.SLOW,
          note,
          role,
          availability,
          engineVersion,
          labels,
          activities,
          Optional.of(age));
    }
  }

  /** Whether the node's agent is reachable. */
  public enum NodeState {
    READY,
    /** It runs, but does not report its status in time. Responses show its last known status. */
    SLOW,
    UNREACHABLE,
    /** A swarm node that is not in the cluster spec. */
    UNMANAGED,
    /** A node that was removed from the cluster and is still in the swarm. */
    REMOVING
  }

  /** A step that is running on a node. */
  public record Activity(String text, long runningSeconds) {}
}
