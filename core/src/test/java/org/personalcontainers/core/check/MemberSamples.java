package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.ClusterFixture.PI1;
import static org.personalcontainers.core.check.ClusterFixture.PI2;
import static org.personalcontainers.core.check.ClusterFixture.PI3;
import static org.personalcontainers.core.check.ClusterFixture.PI4;
import static org.personalcontainers.core.check.ClusterFixture.SWARM;
import static org.personalcontainers.core.check.ClusterFixture.converged;
import static org.personalcontainers.core.check.ClusterFixture.fresh;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.ledger.LedgerEntry;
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
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;

/** Samples for changes to swarm membership. */
final class MemberSamples {
  private static final SwarmNode ABANDONED_JOIN =
      SwarmNode.unregistered(new SwarmNodeId("3hcihhs6isoggnzcfnax5rsmo"))
          .withState(SwarmNode.State.DOWN);

  private MemberSamples() {}

  static List<InvariantSample> all() {
    return List.of(
        twoManagersAfterJoin(),
        twoManagersAfterDemotion(),
        evenAfterRollbackOfOtherMember(),
        evenWithRunningJoin(),
        evenWithRunningInit(),
        evenStaysEven(),
        outdatedMemberVersion(),
        outdatedLabels(),
        wrongName(),
        removedManager(),
        removedWhileUp(),
        removedWithClockSkew(),
        removedWhileUnreachable(),
        removedBeforeDrain(),
        abandonedJoinWithUnreachableNode(),
        demotionLosesQuorum(),
        unapprovedLeave(),
        leaveWithSplitManager(),
        leaveWithWrongId());
  }

  private static ClusterFixture withView(ClusterFixture fixture, SwarmStatus view) {
    List.of(PI1, PI2, PI3)
        .forEach(node -> fixture.update(node, s -> s.withCluster(Fact.known(view))));
    return fixture;
  }

  private static ClusterFixture withRole(
      ClusterFixture fixture, NodeName node, SwarmRole role, SwarmNode.State state) {
    fixture.update(node, s -> s.withSwarm(Fact.known(StatusFixtures.member(node, role))));
    SwarmStatus view = StatusFixtures.cluster().withNode(StatusFixtures.node(node, role, state));
    return withView(fixture, view);
  }

  /** Returns a swarm with one manager. The other nodes have not joined. */
  private static ClusterFixture singleManager() {
    SwarmStatus view =
        StatusFixtures.cluster()
            .withoutNode(StatusFixtures.id(PI2))
            .withoutNode(StatusFixtures.id(PI3));
    return fresh()
        .write(new LedgerEntry.SwarmPending(PI1))
        .write(new LedgerEntry.SwarmCreated(SWARM))
        .update(PI1, s -> s.withSwarm(Fact.known(StatusFixtures.member(PI1, SwarmRole.MANAGER))))
        .update(PI1, s -> s.withCluster(Fact.known(view)));
  }

  private static InvariantSample twoManagersAfterJoin() {
    return new InvariantSample(
        PlanInvariant.EVEN_MANAGERS,
        "join only a second manager",
        singleManager().plan(StepFixtures.join(PI2, SwarmRole.MANAGER)),
        singleManager()
            .plan(
                StepFixtures.join(PI2, SwarmRole.MANAGER),
                StepFixtures.join(PI3, SwarmRole.MANAGER)));
  }

  private static InvariantSample twoManagersAfterDemotion() {
    ClusterFixture withWorker = withRole(converged(), PI4, SwarmRole.WORKER, SwarmNode.State.READY);
    return new InvariantSample(
        PlanInvariant.EVEN_MANAGERS,
        "demote a manager without promoting another",
        withWorker.plan(StepFixtures.demote(PI3)),
        withWorker.plan(StepFixtures.demote(PI3), StepFixtures.promote(PI4)));
  }

  /** The exception applies only to the member whose ID the rolled-back node reports. */
  private static InvariantSample evenAfterRollbackOfOtherMember() {
    return new InvariantSample(
        PlanInvariant.EVEN_MANAGERS,
        "demote a manager whose node reports a rollback under another ID",
        rolledBack(StatusFixtures.id(PI2)).plan(StepFixtures.demote(PI3)),
        rolledBack(StatusFixtures.id(PI3)).plan(StepFixtures.demote(PI3)));
  }

  private static ClusterFixture rolledBack(SwarmNodeId id) {
    SwarmMembership rolledBack = new SwarmMembership.RolledBack(id, "tocommit(169)");
    return withRole(converged(), PI3, SwarmRole.MANAGER, SwarmNode.State.DOWN)
        .update(PI3, s -> s.withSwarm(Fact.known(rolledBack)));
  }

  private static InvariantSample evenWithRunningJoin() {
    return new InvariantSample(
        PlanInvariant.EVEN_MANAGERS,
        "join two managers while a third is joining",
        singleManager()
            .withJob(PI4, StepFixtures.join(PI4, SwarmRole.MANAGER))
            .plan(
                StepFixtures.join(PI2, SwarmRole.MANAGER),
                StepFixtures.join(PI3, SwarmRole.MANAGER)),
        singleManager()
            .withJob(PI2, StepFixtures.join(PI2, SwarmRole.MANAGER))
            .plan(
                StepFixtures.join(PI2, SwarmRole.MANAGER),
                StepFixtures.join(PI3, SwarmRole.MANAGER)));
  }

  /** The init job is still listed, and its manager is already observed. */
  private static InvariantSample evenWithRunningInit() {
    return new InvariantSample(
        PlanInvariant.EVEN_MANAGERS,
        "join a second manager while the init job is finishing",
        singleManager()
            .withJob(PI1, StepFixtures.init(PI1))
            .plan(StepFixtures.join(PI2, SwarmRole.MANAGER)),
        singleManager()
            .withJob(PI1, StepFixtures.init(PI1))
            .plan(
                StepFixtures.join(PI2, SwarmRole.MANAGER),
                StepFixtures.join(PI3, SwarmRole.MANAGER)));
  }

  /**
   * There are two managers because one of two joins failed. The swarm view does not show the second
   * one yet.
   */
  private static InvariantSample evenStaysEven() {
    ClusterFixture two =
        singleManager()
            .update(
                PI2, s -> s.withSwarm(Fact.known(StatusFixtures.member(PI2, SwarmRole.MANAGER))));
    return new InvariantSample(
        PlanInvariant.EVEN_MANAGERS,
        "add two managers to two existing ones",
        two.plan(
            StepFixtures.join(PI3, SwarmRole.MANAGER), StepFixtures.join(PI4, SwarmRole.MANAGER)),
        two.plan(StepFixtures.join(PI3, SwarmRole.MANAGER)));
  }

  private static InvariantSample outdatedMemberVersion() {
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "update a member with an outdated version",
        converged().plan(pause(StatusFixtures.MEMBER_VERSION - 1)),
        converged().plan(pause(StatusFixtures.MEMBER_VERSION)));
  }

  private static SwarmStep pause(long version) {
    return new MemberStep.SetAvailability(
        PI1, StatusFixtures.id(PI2), PI2, Availability.PAUSE, version);
  }

  private static InvariantSample outdatedLabels() {
    var expected = new TreeMap<>(Map.of(new LabelName("gone"), "true"));
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "replace labels that a member does not have",
        converged()
            .plan(
                new MemberStep.LabelNode(
                    PI1, StatusFixtures.id(PI2), PI2, expected, new TreeMap<>())),
        converged().plan(StepFixtures.label(PI2)));
  }

  private static InvariantSample wrongName() {
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "update a member with another node's name",
        converged()
            .plan(
                new MemberStep.LabelNode(
                    PI1, StatusFixtures.id(PI2), PI3, new TreeMap<>(), new TreeMap<>())),
        converged().plan(StepFixtures.label(PI2)));
  }

  private static NodeStatus withOtherNodeId(NodeStatus status) {
    return status.withSwarm(
        Fact.known(
            new SwarmMembership.Member(
                new SwarmNodeId("another"), SwarmRole.WORKER, Optional.empty())));
  }

  private static ClusterFixture rejoined(SwarmRole role, SwarmNode.State state) {
    return withRole(converged(), PI4, role, state).update(PI4, MemberSamples::withOtherNodeId);
  }

  private static InvariantSample removedManager() {
    return new InvariantSample(
        PlanInvariant.REMOVED_TOO_EARLY,
        "remove a manager without demoting it",
        rejoined(SwarmRole.MANAGER, SwarmNode.State.DOWN).plan(StepFixtures.remove(PI4)),
        rejoined(SwarmRole.WORKER, SwarmNode.State.DOWN).plan(StepFixtures.remove(PI4)));
  }

  private static InvariantSample removedWhileUp() {
    return new InvariantSample(
        PlanInvariant.REMOVED_TOO_EARLY,
        "remove a member whose state is unknown",
        rejoined(SwarmRole.WORKER, SwarmNode.State.UNKNOWN).plan(StepFixtures.remove(PI4)),
        rejoined(SwarmRole.WORKER, SwarmNode.State.DOWN).plan(StepFixtures.remove(PI4)));
  }

  private static InvariantSample removedWithClockSkew() {
    return new InvariantSample(
        PlanInvariant.REMOVED_TOO_EARLY,
        "remove a member whose clock is wrong",
        rejoined(SwarmRole.WORKER, SwarmNode.State.DOWN)
            .update(PI4, s -> s.withSwarm(Fact.known(new SwarmMembership.ClockSkew("1970"))))
            .plan(StepFixtures.remove(PI4)),
        rejoined(SwarmRole.WORKER, SwarmNode.State.DOWN)
            .update(PI4, s -> s.withSwarm(Fact.known(new SwarmMembership.Inactive())))
            .plan(StepFixtures.remove(PI4)));
  }

  private static InvariantSample removedWhileUnreachable() {
    return new InvariantSample(
        PlanInvariant.REMOVED_TOO_EARLY,
        "remove an unreachable member",
        rejoined(SwarmRole.WORKER, SwarmNode.State.DOWN)
            .unreachable(PI4, 600)
            .plan(StepFixtures.remove(PI4)),
        rejoined(SwarmRole.WORKER, SwarmNode.State.DOWN).plan(StepFixtures.remove(PI4)));
  }

  private static InvariantSample removedBeforeDrain() {
    return new InvariantSample(
        PlanInvariant.REMOVED_TOO_EARLY,
        "remove a node at the operator's request before it is drained",
        withRole(converged(), PI4, SwarmRole.WORKER, SwarmNode.State.READY)
            .remove(PI4)
            .plan(StepFixtures.remove(PI4)),
        withRole(converged(), PI4, SwarmRole.WORKER, SwarmNode.State.DOWN)
            .remove(PI4)
            .plan(StepFixtures.remove(PI4)));
  }

  private static ClusterFixture withAbandonedJoin() {
    return withView(converged(), StatusFixtures.cluster().withNode(ABANDONED_JOIN));
  }

  private static InvariantSample abandonedJoinWithUnreachableNode() {
    SwarmStep remove =
        new MemberStep.RemoveMember(
            PI1, ABANDONED_JOIN.id(), ABANDONED_JOIN.hostname(), ABANDONED_JOIN.version());
    return new InvariantSample(
        PlanInvariant.REMOVED_TOO_EARLY,
        "remove an unregistered member that could be an unreachable node",
        withAbandonedJoin().unreachable(PI3, 600).plan(remove),
        withAbandonedJoin().plan(remove));
  }

  private static InvariantSample demotionLosesQuorum() {
    SwarmStatus four =
        StatusFixtures.cluster()
            .withNode(StatusFixtures.node(PI4, SwarmRole.MANAGER, SwarmNode.State.READY));
    ClusterFixture fixture =
        withView(converged(), four)
            .update(
                PI4, s -> s.withSwarm(Fact.known(StatusFixtures.member(PI4, SwarmRole.MANAGER))));
    SwarmStatus half =
        four.withNode(StatusFixtures.node(PI2, SwarmRole.MANAGER, SwarmNode.State.DOWN))
            .withNode(StatusFixtures.node(PI1, SwarmRole.MANAGER, SwarmNode.State.READY));
    return new InvariantSample(
        PlanInvariant.UNSAFE_DISRUPTION,
        "demote one of four managers while two others are unavailable",
        withView(
                converged()
                    .update(
                        PI4,
                        s -> s.withSwarm(Fact.known(StatusFixtures.member(PI4, SwarmRole.MANAGER))))
                    .unreachable(PI2, 600)
                    .unreachable(PI3, 600),
                half)
            .plan(StepFixtures.demote(PI4)),
        fixture.plan(StepFixtures.demote(PI4)));
  }

  private static SwarmStep leave(String id) {
    return new DaemonStep.LeaveSwarm(PI4, new SwarmNodeId(id));
  }

  private static InvariantSample unapprovedLeave() {
    return new InvariantSample(
        PlanInvariant.UNAPPROVED,
        "leave another swarm without approval",
        converged().update(PI4, MemberSamples::withOtherNodeId).plan(leave("another")),
        converged()
            .update(PI4, MemberSamples::withOtherNodeId)
            .approve(leave("another"))
            .plan(leave("another")));
  }

  /**
   * One of the remaining managers was restored from an old disk image and follows another leader.
   */
  private static InvariantSample leaveWithSplitManager() {
    SwarmStep leave = new DaemonStep.LeaveSwarm(PI3, StatusFixtures.id(PI3));
    SwarmStatus split = StatusFixtures.cluster().withoutNode(StatusFixtures.id(PI1));
    return new InvariantSample(
        PlanInvariant.UNSAFE_DISRUPTION,
        "leave as a manager while one of the other two follows another leader",
        converged().approve(leave).update(PI2, s -> s.withCluster(Fact.known(split))).plan(leave),
        converged().approve(leave).plan(leave));
  }

  private static InvariantSample leaveWithWrongId() {
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "leave with a node ID that the node does not have",
        converged()
            .update(PI4, MemberSamples::withOtherNodeId)
            .approve(leave("third"))
            .plan(leave("third")),
        converged()
            .update(PI4, MemberSamples::withOtherNodeId)
            .approve(leave("another"))
            .plan(leave("another")));
  }
}
