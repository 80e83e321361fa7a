package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.PlanInvariant.ID_MISMATCH;

import java.util.Optional;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;

/** Checks that swarm steps match the observed state and IDs. */
record SwarmRules(ValidationContext context, ViolationCollector violations) {
  void check(SwarmStep step, NodeStatus status) {
    switch (step) {
      case DaemonStep.InitSwarm init -> checkEnter(init, status);
      case DaemonStep.JoinSwarm join -> checkJoin(join, status);
      case DaemonStep.AbandonJoin abandon ->
          requireMembership(abandon, status, SwarmMembership.Pending.class);
      case DaemonStep.LeaveSwarm leave -> checkLeave(leave, status);
      case DaemonStep.ForceNewSwarm force -> new RecoveryRules(context, violations).check(force);
      case DaemonStep.RestartDocker restart ->
          requireMembership(restart, status, SwarmMembership.ClockSkew.class);
      case SwarmStep.SetHeartbeat set -> checkHeartbeat(set, status);
      case MemberStep.LabelNode label ->
          requireView(label, status).ifPresent(view -> checkLabels(label, view));
      case MemberStep.SetAvailability set ->
          requireMember(set, status, set.member(), set.name(), set.version());
      case MemberStep.PromoteNode promote ->
          requireMember(promote, status, promote.member(), promote.name(), promote.version())
              .ifPresent(node -> checkPromotion(promote, node));
      case MemberStep.DemoteNode demote ->
          requireMember(demote, status, demote.member(), demote.name(), demote.version())
              .ifPresent(node -> requireRole(demote, node, SwarmRole.MANAGER));
      case MemberStep.RemoveMember remove ->
          requireMember(remove, status, remove.member(), remove.name(), remove.version())
              .ifPresent(node -> checkRemoval(remove, node));
      case SwarmStep.CreateOverlay create -> checkNetwork(create, status, create.network().name());
      case SwarmStep.CreateMacvlan create -> checkNetwork(create, status, create.network().name());
      case SwarmStep.CreateMacvlanRange create -> checkRange(create, status);
      case SwarmStep.DeployStack deploy -> checkStack(deploy, status);
      case SwarmStep.RemoveStack remove -> checkStack(remove, status);
      case SwarmStep.ReplaceTasks replace -> checkStack(replace, status);
      case SwarmStep.UnpinService unpin -> {
        checkStack(unpin, status);
        new ReplicationRules(context, violations).check(unpin, status);
      }
    }
  }

  private void requireMembership(
      SwarmStep step, NodeStatus status, Class<? extends SwarmMembership> required) {
    Optional<SwarmMembership> membership =
        violations.requireKnown(status.swarm(), "swarm membership", step);
    if (membership.isPresent() && !required.isInstance(membership.get())) {
      preconditionNotMet(step, step.node() + " reports swarm membership " + membership.get());
    }
  }

  /** Requires the firewall, because Docker listens on the cluster ports once it is in a swarm. */
  private void checkEnter(SwarmStep step, NodeStatus status) {
    requireMembership(step, status, SwarmMembership.Inactive.class);
    if (context.lacksFirewall(status)) {
      preconditionNotMet(step, step.node() + " is not known to have the cluster firewall");
    }
  }

  private void checkJoin(DaemonStep.JoinSwarm join, NodeStatus status) {
    checkEnter(join, status);
    Optional<NodeStatus> via = context.status(join.via());
    if (via.isEmpty() || context.ownSwarm(via.get()).isEmpty()) {
      preconditionNotMet(join, join.via() + " does not currently report the cluster's swarm");
    }
  }

  private void checkLeave(DaemonStep.LeaveSwarm leave, NodeStatus status) {
    Optional<SwarmMembership> membership =
        violations.requireKnown(status.swarm(), "swarm membership", leave);
    if (membership.isPresent()
        && !(membership.get() instanceof SwarmMembership.Member(var id, _, _, _)
            && id.equals(leave.expected()))) {
      violations.add(
          ID_MISMATCH, leave, leave.node() + " reports swarm membership " + membership.get());
    }
  }

  private void checkLabels(MemberStep.LabelNode label, SwarmStatus view) {
    if (view.node(label.member())
        .filter(
            node -> node.hostname().equals(label.name()) && node.labels().equals(label.expected()))
        .isEmpty()) {
      violations.add(
          ID_MISMATCH,
          label,
          "the swarm has no node %s named %s with the labels %s"
              .formatted(label.member(), label.name(), label.expected()));
    }
  }

  private void checkHeartbeat(SwarmStep.SetHeartbeat set, NodeStatus status) {
    Optional<SwarmStatus> view = requireView(set, status);
    if (view.isPresent() && view.get().version() != set.version()) {
      violations.add(
          ID_MISMATCH, set, "the version of the swarm settings is " + view.get().version());
    }
  }

  /**
   * Returns the newest swarm view, provided that the executing node is a manager of the cluster's
   * swarm.
   */
  private Optional<SwarmStatus> requireView(SwarmStep step, NodeStatus status) {
    if (violations.requireKnown(status.cluster(), "swarm status", step).isEmpty()) {
      return Optional.empty();
    }
    if (context.ownSwarm(status).isEmpty()) {
      preconditionNotMet(step, step.node() + " is a manager of another swarm");
      return Optional.empty();
    }
    return context.swarm();
  }

  private Optional<SwarmNode> requireMember(
      SwarmStep step, NodeStatus status, SwarmNodeId id, NodeName name, long version) {
    Optional<SwarmStatus> view = requireView(step, status);
    if (view.isEmpty()) {
      return Optional.empty();
    }
    Optional<SwarmNode> member = view.get().node(id);
    if (member.isEmpty()
        || !member.get().hostname().equals(name)
        || member.get().version() != version) {
      String actual =
          member
              .map(node ->
                  "reports it as %s at version %d".formatted(node.hostname(), node.version()))
              .orElse("has no node with this ID");
      violations.add(
          ID_MISMATCH,
          step,
          "the step expects swarm node %s to be %s at version %d, but the swarm %s"
              .formatted(id, name, version, actual));
    }
    return member;
  }

  private void requireRole(SwarmStep step, SwarmNode member, SwarmRole required) {
    if (member.role() != required) {
      preconditionNotMet(step, member.hostname() + " is a " + member.role());
    }
  }

  /** If a node's demotion is still in progress, Docker takes half a minute to promote it again. */
  private void checkPromotion(MemberStep.PromoteNode promote, SwarmNode member) {
    requireRole(promote, member, SwarmRole.WORKER);
    boolean reportsManager =
        context
            .known(member.hostname(), NodeStatus::swarm)
            .filter(membership ->
                membership instanceof SwarmMembership.Member(_, var role, _, _)
                    && role == SwarmRole.MANAGER)
            .isPresent();
    if (reportsManager && context.swarm().filter(SwarmRules::hasManagerQuorum).isPresent()) {
      preconditionNotMet(promote, member.hostname() + " still reports that it is a manager");
    }
  }

  /** Without quorum a demotion never completes, so it is reverted immediately. */
  private static boolean hasManagerQuorum(SwarmStatus view) {
    int managers = 0;
    int ready = 0;
    for (SwarmNode node : view.nodes().values()) {
      if (node.role() == SwarmRole.MANAGER) {
        managers++;
        ready += node.isReady() ? 1 : 0;
      }
    }
    return ready > managers / 2;
  }

  private void checkRemoval(MemberStep.RemoveMember remove, SwarmNode member) {
    if (member.role() == SwarmRole.MANAGER) {
      tooEarly(remove, "it is a manager");
    }
    if (context.isRemoved(remove.name())) {
      checkRemovalByOperator(remove, member);
      return;
    }
    if (!member.isDown()) {
      tooEarly(remove, "its state is " + member.state());
    }
    boolean stale =
        member.isAbandonedJoin()
            ? context.spec().nodes().keySet().stream()
                .allMatch(node -> reportsOtherId(node, remove))
            : reportsOtherId(remove.name(), remove);
    if (!stale) {
      tooEarly(remove, "the node does not report another node ID");
    }
  }

  /** For a node that the operator has removed, it is enough that its tasks are stopping. */
  private void checkRemovalByOperator(MemberStep.RemoveMember remove, SwarmNode member) {
    if (!member.isDown() && member.availability() != Availability.DRAIN) {
      tooEarly(remove, "it is neither down nor drained");
    }
  }

  /**
   * A pending join or a clock error is inconclusive, because the node can still return as that
   * member.
   */
  private boolean reportsOtherId(NodeName node, MemberStep.RemoveMember remove) {
    Optional<NodeStatus> status = context.status(node);
    return status.isPresent()
        && status.get().swarm() instanceof Fact.Known<SwarmMembership>(SwarmMembership membership)
        && switch (membership) {
          case SwarmMembership.Inactive inactive -> true;
          case SwarmMembership.Member(var id, _, _, _) -> !id.equals(remove.member());
          case SwarmMembership.Pending _,
              SwarmMembership.ClockSkew _,
              SwarmMembership.RolledBack _ ->
              false;
        };
  }

  private void checkNetwork(SwarmStep step, NodeStatus status, NetworkName name) {
    Optional<SwarmStatus> view = requireView(step, status);
    if (view.isPresent() && view.get().networks().containsKey(name)) {
      violations.add(PlanInvariant.CREATED_TWICE, step, "the swarm already has network " + name);
    }
  }

  private void checkStack(SwarmStep step, NodeStatus status) {
    requireView(step, status)
        .ifPresent(view -> violations.requireKnown(view.stacks(), "stack status", step));
  }

  private void checkRange(SwarmStep.CreateMacvlanRange create, NodeStatus status) {
    var ranges = violations.requireKnown(status.networks(), "network list", create);
    if (ranges.isPresent() && ranges.get().containsKey(create.network())) {
      violations.add(
          PlanInvariant.CREATED_TWICE, create, "the node already has network " + create.network());
    }
  }

  private void tooEarly(MemberStep.RemoveMember remove, String message) {
    violations.add(PlanInvariant.REMOVED_TOO_EARLY, remove, remove.name() + ": " + message);
  }

  private void preconditionNotMet(SwarmStep step, String message) {
    violations.add(PlanInvariant.PRECONDITION_NOT_MET, step, message);
  }
}
