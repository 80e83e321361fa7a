package org.personalcontainers.manager.monitoring.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.ClusterStatus.CacheInfo;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.StartOrder;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.operation.OperationView;
import org.personalcontainers.manager.control.preview.PlanView;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.control.state.ClusterSnapshot;
import org.personalcontainers.manager.workload.check.IngressMismatch;
import org.personalcontainers.manager.workload.stack.StackRepository;

/**
 * Builds the cluster status from the latest observations.
 *
 * @param self this manager's node
 */
public record StatusView(ClusterAccess cluster, NodeName self) {
  /** Returns the status without findings and usage, because the health checks read it. */
  public ClusterStatus of(ClusterSnapshot snapshot, Optional<NodeName> leader) {
    LeaderProblems problems = LeaderProblems.of(snapshot.input(), cluster, self);
    List<ClusterStatus.Node> nodes =
        new NodeListBuilder(snapshot.input(), problems).withSource(snapshot);
    List<PlanResponse.Step> next =
        snapshot.plan().steps().stream()
            .filter(problems::countsAsWork)
            .map(step -> PlanView.step(1, step))
            .toList();
    List<PlanResponse.Wait> waiting = PlanView.waits(snapshot.plan());
    ClusterStatus unhashed =
        new ClusterStatus(
            "",
            snapshot.input().spec().cluster(),
            snapshot.input().ledger().revision(),
            HealthReport.of(Instant.EPOCH, List.of()),
            snapshot.reconciled()
                ? state(snapshot.input(), problems, nodes, next, waiting)
                : stateWithoutOwnPass(leader),
            leader,
            new ManagerView(cluster, self).all(),
            snapshot
                .cached()
                .map(cached -> new CacheInfo(cached.source(), cached.age().toSeconds())),
            nodes,
            List.of(),
            next,
            waiting,
            Optional.of(new OperationView(snapshot.input().ledger(), snapshot.plan()).running()),
            Optional.empty(),
            snapshot
                .input()
                .spec()
                .ingress()
                .vip()
                .map(vip -> new ClusterStatus.Vip(vip, snapshot.input().vipHolders())));
    String hash =
        hash(
            withoutVolatileFields(unhashed)
                + problems.managers().keySet()
                + problems.stuck().hashCode());
    return with(hash, unhashed.cached(), nodes, unhashed);
  }

  /**
   * Cached observations never count as converged. The leader is either about to observe or stalled.
   */
  private ClusterStatus.State stateWithoutOwnPass(Optional<NodeName> leader) {
    return leader.isPresent() && cluster.stallReason().isEmpty()
        ? ClusterStatus.State.RECONCILING
        : ClusterStatus.State.BLOCKED;
  }

  /** The plan has no step for a service that waits for its dependencies. */
  private static boolean isDeployingInOrder(PlanningInput input) {
    return input.stacks().entrySet().stream()
        .anyMatch(stack ->
            stack.getValue() instanceof DesiredStack.Running run
                && run.gate().filter(gate -> gate.status() == HealthGate.Status.PENDING).isPresent()
                && !StartOrder.of(run, input.observedStack(stack.getKey())).deferred().isEmpty());
  }

  private ClusterStatus.State state(
      PlanningInput input,
      LeaderProblems problems,
      List<ClusterStatus.Node> nodes,
      List<PlanResponse.Step> next,
      List<PlanResponse.Wait> waiting) {
    if (!problems.delayed().isEmpty()
        || !next.isEmpty()
        || nodes.stream().anyMatch(node -> !node.activities().isEmpty())) {
      return ClusterStatus.State.RECONCILING;
    }
    if (!problems.managers().isEmpty()
        || hasWait(waiting, PlanResponse.Kind.NODE, PlanResponse.Kind.SAFETY)) {
      return ClusterStatus.State.BLOCKED;
    }
    if (hasWait(waiting, PlanResponse.Kind.APPROVAL)) {
      return ClusterStatus.State.APPROVAL_REQUIRED;
    }
    if (!problems.stuck().isEmpty()
        || hasWait(waiting, PlanResponse.Kind.MANUAL_ACTION)
        || !IngressMismatch.findAll(input, new StackRepository(cluster.documents())).isEmpty()) {
      return ClusterStatus.State.MANUAL_ACTION_REQUIRED;
    }
    // During a drain, swarm is moving tasks.
    if (hasWait(waiting, PlanResponse.Kind.OPERATION)
        || isDeployingInOrder(input)
        || waiting.stream()
            .anyMatch(wait -> wait.subject().kind() == PlanSubject.Kind.AVAILABILITY)) {
      return ClusterStatus.State.RECONCILING;
    }
    // A step that waits for an earlier step is blocked either briefly or by one of the reasons
    // above.
    return hasWait(waiting, PlanResponse.Kind.DEPENDENCY)
        ? ClusterStatus.State.BLOCKED
        : ClusterStatus.State.CONVERGED;
  }

  private static boolean hasWait(List<PlanResponse.Wait> waiting, PlanResponse.Kind... kinds) {
    return waiting.stream().anyMatch(wait -> List.of(kinds).contains(wait.kind()));
  }

  private static ClusterStatus with(
      String hash,
      Optional<CacheInfo> cached,
      List<ClusterStatus.Node> nodes,
      ClusterStatus status) {
    return new ClusterStatus(
        hash,
        status.cluster(),
        status.revision(),
        status.health(),
        status.state(),
        status.leader(),
        status.managers(),
        cached,
        nodes,
        status.usage(),
        status.next(),
        status.waiting(),
        status.operations(),
        status.backups(),
        status.vip());
  }

  /** Removes durations, so that the passing of time does not change the hash. */
  private static String withoutVolatileFields(ClusterStatus status) {
    return with(
            "",
            status.cached().map(cached -> new CacheInfo(cached.by(), 0)),
            status.nodes().stream().map(StatusView::withoutVolatileFields).toList(),
            status)
        .toString();
  }

  /** Also removes the error of an unreachable node, which can differ between attempts. */
  private static ClusterStatus.Node withoutVolatileFields(ClusterStatus.Node node) {
    return (node.ageSeconds().isPresent() ? node.asSlow(0) : node)
        .with(
            node.state() == ClusterStatus.NodeState.UNREACHABLE ? "" : node.note(),
            node.activities().stream()
                .map(job -> new ClusterStatus.Activity(job.text(), 0))
                .toList());
  }

  private static String hash(String text) {
    return ContentHash.of(text).value().substring(0, 16);
  }
}
