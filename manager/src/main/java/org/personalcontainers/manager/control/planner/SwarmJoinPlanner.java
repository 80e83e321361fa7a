package org.personalcontainers.manager.control.planner;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.NodeOutageSafetyCheck;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.MemberStep.RemoveMember;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;

/**
 * Joins every node in the spec to the existing swarm, in its desired role. An instance is used for
 * one pass.
 */
final class SwarmJoinPlanner {
  private static final PlanSubject SUBJECT = PlanSubject.Kind.SWARM.unnamed();

  private static final String AWAITING_DEMOTION =
      "the other managers to demote this node: its swarm state comes from an old disk image, and"
          + " Docker cannot start with it";

  private static final String AWAITING_HOSTNAME =
      "the node to report its hostname: the node is still joining the swarm, or its join was"
          + " interrupted";

  private final PlanningInput input;
  private final SwarmId swarm;
  private final PlanBuilder builder;
  private final List<NodeSpec> outside = new ArrayList<>();

  SwarmJoinPlanner(PlanningInput input, SwarmId swarm, PlanBuilder builder) {
    this.input = input;
    this.swarm = swarm;
    this.builder = builder;
  }

  void plan() {
    input.spec().nodes().values().forEach(this::classify);
    input.swarm().ifPresentOrElse(this::planWithView, this::planWithoutLeader);
  }

  /** A swarm that has no members left cannot recover, so a new one is proposed. */
  private void planWithoutLeader() {
    if (input.spec().nodes().keySet().stream().allMatch(this::isInNoSwarm)) {
      NodeName to = DesiredManagers.candidates(input).iterator().next();
      builder.add(SUBJECT, new WriteLedger(new LedgerEntry.SwarmAbandoned(swarm, to)));
    } else {
      builder.addWaiting(SUBJECT, new Reason.Unknown("no swarm manager reports a leader"));
    }
  }

  private boolean isInNoSwarm(NodeName node) {
    return membership(node)
        .filter(reported ->
            reported instanceof SwarmMembership.Inactive
                || reported instanceof SwarmMembership.Pending)
        .isPresent();
  }

  private void planWithView(SwarmView view) {
    var managerPlanner = new SwarmManagerPlanner(input, view, outsideNames(), builder);
    SwarmManagerPlanner.Changes changes = managerPlanner.plan();
    Optional<NodeName> via = ExecutingManagerSelector.select(input, view, changes.leaving());
    for (NodeSpec node : outside) {
      boolean asManager = changes.joiningAsManagers().contains(node.name());
      join(via, node, asManager ? SwarmRole.MANAGER : SwarmRole.WORKER);
    }
    removeSuperseded(view);
    planUnlistedMembers(view);
  }

  private Set<NodeName> outsideNames() {
    Set<NodeName> names = new HashSet<>();
    outside.forEach(node -> names.add(node.name()));
    return names;
  }

  private void classify(NodeSpec node) {
    Optional<NodeStatus> status = input.status(node.name());
    if (status.isEmpty()) {
      builder.addWaiting(
          SUBJECT, node.name(), new Reason.Unreachable("cannot check its swarm membership"));
      return;
    }
    switch (status.get().swarm()) {
      case Fact.Unknown<SwarmMembership>(String reason) ->
          builder.addWaiting(SUBJECT, node.name(), new Reason.Unknown(reason));
      case Fact.Known<SwarmMembership>(SwarmMembership.Inactive none) -> queueJoin(node);
      case Fact.Known<SwarmMembership>(SwarmMembership.Member member) -> check(node, member);
      case Fact.Known<SwarmMembership>(SwarmMembership.Pending pending) ->
          abandon(node, pending.reason());
      case Fact.Known<SwarmMembership>(SwarmMembership.ClockSkew clockSkew) ->
          builder.add(SUBJECT, new DaemonStep.RestartDocker(node.name()));
      case Fact.Known<SwarmMembership>(SwarmMembership.RolledBack rolledBack) ->
          builder.waitFor(SUBJECT, node.name(), AWAITING_DEMOTION);
    }
  }

  /** A node that cannot join yet is not counted, because new managers must join in pairs. */
  private void queueJoin(NodeSpec node) {
    HostPlanner.missingFirewall(input, node.name())
        .ifPresentOrElse(
            reason -> builder.addWaiting(SUBJECT, node.name(), reason), () -> outside.add(node));
  }

  /**
   * Aborts a pending join only while the swarm has a leader. Without one, the join can still
   * complete later.
   */
  private void abandon(NodeSpec node, String reason) {
    if (input.swarm().isPresent()) {
      builder.add(SUBJECT, new DaemonStep.AbandonJoin(node.name()));
    } else {
      builder.addWaiting(SUBJECT, node.name(), new Reason.Unknown(reason));
    }
  }

  private void check(NodeSpec node, SwarmMembership.Member member) {
    SwarmStep leave = new DaemonStep.LeaveSwarm(node.name(), member.id());
    Optional<SwarmView> clusterView = input.swarm();
    if (clusterView.filter(view -> isUnknownMember(view, member)).isPresent()) {
      builder.add(SUBJECT, leave);
    } else if (clusterView
        .filter(v -> leadsSeparateSwarm(v, node) || isOrphanedManager(v, node, member))
        .isPresent()) {
      builder.addGuarded(SUBJECT, leave, checkLeave(clusterView.get(), member));
    }
  }

  /** The other managers still count this member as a manager, so leaving needs the safety check. */
  private NodeOutageSafetyCheck.Result checkLeave(
      SwarmView clusterView, SwarmMembership.Member member) {
    return clusterView
        .cluster()
        .node(member.id())
        .filter(swarmNode -> swarmNode.role() == SwarmRole.MANAGER)
        .map(swarmNode -> NodeOutageSafetyCheck.checkLeave(input, swarmNode))
        .orElseGet(NodeOutageSafetyCheck.Result.Safe::new);
  }

  private static boolean isUnknownMember(SwarmView clusterView, SwarmMembership.Member member) {
    return clusterView.cluster().node(member.id()).isEmpty();
  }

  /**
   * Detects a node that was restored from an old disk image. It has a leader but does not know the
   * cluster's manager, or each of the two reports the other as down.
   */
  private boolean leadsSeparateSwarm(SwarmView clusterView, NodeSpec node) {
    Optional<SwarmNodeId> manager = input.member(clusterView.via()).map(SwarmNode::id);
    return manager.isPresent()
        && input
            .known(node.name(), NodeStatus::cluster)
            .filter(reported ->
                reported.node(manager.get()).isEmpty()
                    || seeEachOtherDown(clusterView, node, reported))
            .isPresent();
  }

  /** A node that lists itself as down does not lead a swarm, but repeats the leader's view. */
  private boolean seeEachOtherDown(SwarmView clusterView, NodeSpec node, SwarmStatus reported) {
    Optional<SwarmNode> viaMember =
        input.member(clusterView.via()).flatMap(via -> reported.node(via.id()));
    return viaMember.filter(SwarmJoinPlanner::isDown).isPresent()
        && input
            .member(node.name())
            .filter(SwarmJoinPlanner::isDown)
            .filter(member -> reported.node(member.id()).filter(SwarmNode::isDown).isEmpty())
            .isPresent();
  }

  /**
   * Detects a manager that was orphaned when the swarm leader was restored from an old disk image.
   * The leader lists it as a worker that is down, while the node regards itself as a manager and
   * has no quorum. It contacts only its own manager, so the swarm cannot reach it.
   */
  private boolean isOrphanedManager(
      SwarmView clusterView, NodeSpec node, SwarmMembership.Member member) {
    return isLeaderless(node.name())
        && lacksQuorum()
        && clusterView
            .cluster()
            .node(member.id())
            .filter(swarmNode -> swarmNode.role() == SwarmRole.WORKER && isDown(swarmNode))
            .isPresent();
  }

  /**
   * Returns true if all nodes have reported and the leaderless managers are too few for a quorum.
   */
  private boolean lacksQuorum() {
    Set<NodeName> specNodes = input.spec().nodes().keySet();
    long leaderless = specNodes.stream().filter(this::isLeaderless).count();
    return specNodes.stream().allMatch(node -> membership(node).isPresent())
        && leaderless * 2 < DesiredManagers.of(input, List.of()).size();
  }

  private boolean isLeaderless(NodeName node) {
    return input.known(node, NodeStatus::cluster).isEmpty()
        && membership(node)
            .filter(reported ->
                reported instanceof SwarmMembership.Member(_, var role, _, _)
                    && role == SwarmRole.MANAGER)
            .isPresent();
  }

  private Optional<SwarmMembership> membership(NodeName node) {
    return input.known(node, NodeStatus::swarm);
  }

  private static boolean isDown(SwarmNode member) {
    return member.isDown();
  }

  private void join(Optional<NodeName> manager, NodeSpec node, SwarmRole role) {
    Optional<NodeSpec> via = manager.flatMap(name -> input.spec().node(name));
    if (via.isEmpty()) {
      builder.waitFor(
          SUBJECT,
          node.name(),
          "a swarm manager that is listed in cluster.yml, so that this node can join the"
              + " swarm");
      return;
    }
    builder.add(
        SUBJECT,
        new DaemonStep.JoinSwarm(
            node.name(), node.address(), swarm, role, via.get().name(), via.get().address()));
  }

  /** Removes workers that are down and whose node reports a different swarm node ID, or none. */
  private void removeSuperseded(SwarmView view) {
    for (SwarmNode member : view.cluster().nodes().values()) {
      boolean stale =
          member.isDown() && member.role() == SwarmRole.WORKER && isSuperseded(input, member);
      if (stale) {
        builder.add(
            SUBJECT,
            new RemoveMember(view.via(), member.id(), member.hostname(), member.version()));
      }
    }
  }

  /** Returns true unless the member's node was removed or has a new swarm identity. */
  static boolean isStaying(PlanningInput input, SwarmNode member) {
    return !input.isRemoved(member.hostname()) && !isSuperseded(input, member);
  }

  static boolean isSuperseded(PlanningInput input, SwarmNode member) {
    return member.isUnregistered()
        ? isAbandonedJoin(input, member)
        : hasOtherIdentity(input, member.hostname(), member.id());
  }

  /** Returns true if the member's join was interrupted and no node reports its ID. */
  private static boolean isAbandonedJoin(PlanningInput input, SwarmNode member) {
    return member.isAbandonedJoin()
        && RunningSteps.all(input).noneMatch(DaemonStep.JoinSwarm.class::isInstance)
        && input.spec().nodes().keySet().stream()
            .allMatch(node -> hasOtherIdentity(input, node, member.id()));
  }

  private static boolean hasOtherIdentity(PlanningInput input, NodeName node, SwarmNodeId id) {
    return input
        .known(node, NodeStatus::swarm)
        .filter(membership -> hasOtherIdentity(membership, id))
        .isPresent();
  }

  private static boolean hasOtherIdentity(SwarmMembership membership, SwarmNodeId id) {
    return switch (membership) {
      case SwarmMembership.Inactive inactive -> true;
      case SwarmMembership.Member member -> !member.id().equals(id);
      case SwarmMembership.Pending _, SwarmMembership.ClockSkew _, SwarmMembership.RolledBack _ ->
          false;
    };
  }

  private boolean allReachable() {
    return input.statuses().keySet().containsAll(input.spec().nodes().keySet());
  }

  /**
   * Members that are not in the spec are left alone unless the operator removed them. A member
   * without a hostname can belong to an unreachable node, so it stays until all nodes respond.
   */
  private void planUnlistedMembers(SwarmView view) {
    for (SwarmNode member : view.cluster().nodes().values()) {
      if (input.isRemoved(member.hostname())) {
        new SwarmNodeRemovalPlanner(input, view, builder).plan(member);
      } else if (!input.spec().nodes().containsKey(member.hostname())
          && !isAbandonedJoin(input, member)) {
        builder.addWaiting(
            PlanSubject.Kind.SWARM_MEMBER.named(member.hostname()),
            member.isUnregistered() && allReachable()
                ? new Reason.Prerequisite(AWAITING_HOSTNAME)
                : new Reason.Unmanaged());
      }
    }
  }

  /**
   * Drains and then removes the swarm member of a node that the operator removed from the cluster.
   * The remaining managers execute all steps, because the machine can be dead or reused. An
   * instance is used for one pass.
   */
  private record SwarmNodeRemovalPlanner(PlanningInput input, SwarmView view, PlanBuilder builder) {
    void plan(SwarmNode member) {
      PlanSubject subject = PlanSubject.Kind.SWARM_MEMBER.named(member.hostname());
      if (member.role() == SwarmRole.MANAGER) {
        builder.addWaiting(subject, demotion(member));
      } else if (!member.isDown() && member.availability() != Availability.DRAIN) {
        builder.add(subject, drain(member));
      } else {
        builder.add(
            subject,
            new RemoveMember(view.via(), member.id(), member.hostname(), member.version()));
      }
    }

    /**
     * {@link SwarmManagerPlanner} plans the demotion, together with the promotion of a replacement.
     */
    private Reason demotion(SwarmNode manager) {
      return switch (NodeOutageSafetyCheck.checkDemotion(input, manager)) {
        case NodeOutageSafetyCheck.Result.Safe safe ->
            new Reason.Prerequisite("the node to be demoted");
        case NodeOutageSafetyCheck.Result.Unsafe(List<String> reasons) ->
            new Reason.Unsafe(reasons);
      };
    }

    private SwarmStep drain(SwarmNode member) {
      return new MemberStep.SetAvailability(
          view.via(), member.id(), member.hostname(), Availability.DRAIN, member.version());
    }
  }
}
