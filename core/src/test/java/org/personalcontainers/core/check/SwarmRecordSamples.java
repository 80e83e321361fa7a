package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.ClusterFixture.PI1;
import static org.personalcontainers.core.check.ClusterFixture.PI2;
import static org.personalcontainers.core.check.ClusterFixture.PI3;
import static org.personalcontainers.core.check.ClusterFixture.SWARM;
import static org.personalcontainers.core.check.ClusterFixture.converged;
import static org.personalcontainers.core.check.ClusterFixture.fresh;

import java.util.List;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.NodeName;

/** Samples for recording and abandoning the swarm. */
final class SwarmRecordSamples {
  private SwarmRecordSamples() {}

  static List<InvariantSample> all() {
    return List.of(
        swarmPendingAgain(),
        swarmMovedUnapproved(),
        swarmMovedFromReachableNode(),
        swarmAbandonedUnapproved(),
        swarmAbandonedWithMember(),
        swarmNotObserved());
  }

  private static Step writeLedger(LedgerEntry entry) {
    return StepFixtures.writeLedger(entry);
  }

  private static InvariantSample swarmPendingAgain() {
    return new InvariantSample(
        PlanInvariant.CREATED_TWICE,
        "record a second swarm as pending",
        converged().plan(writeLedger(new LedgerEntry.SwarmPending(PI2))),
        fresh().plan(writeLedger(new LedgerEntry.SwarmPending(PI2))));
  }

  private static ClusterFixture pendingOnUnreachableNode() {
    return fresh().write(new LedgerEntry.SwarmPending(PI1)).unreachable(PI1, 300);
  }

  private static InvariantSample swarmMovedUnapproved() {
    Step moved = writeLedger(new LedgerEntry.SwarmMoved(PI1, PI2));
    return new InvariantSample(
        PlanInvariant.UNAPPROVED,
        "move the pending swarm without approval",
        pendingOnUnreachableNode().plan(moved),
        pendingOnUnreachableNode().approve(moved).plan(moved));
  }

  private static InvariantSample swarmMovedFromReachableNode() {
    Step moved = writeLedger(new LedgerEntry.SwarmMoved(PI1, PI2));
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "move the pending swarm away from a reachable node",
        fresh().write(new LedgerEntry.SwarmPending(PI1)).approve(moved).plan(moved),
        pendingOnUnreachableNode().approve(moved).plan(moved));
  }

  private static ClusterFixture leftBy(NodeName... nodes) {
    ClusterFixture fixture = converged();
    for (NodeName node : nodes) {
      fixture = fixture.update(node, s -> s.withSwarm(Fact.known(new SwarmMembership.Inactive())));
    }
    return fixture;
  }

  private static InvariantSample swarmAbandonedUnapproved() {
    Step abandoned = writeLedger(new LedgerEntry.SwarmAbandoned(SWARM, PI1));
    return new InvariantSample(
        PlanInvariant.UNAPPROVED,
        "abandon a swarm without approval",
        leftBy(PI1, PI2, PI3).plan(abandoned),
        leftBy(PI1, PI2, PI3).approve(abandoned).plan(abandoned));
  }

  private static InvariantSample swarmAbandonedWithMember() {
    Step abandoned = writeLedger(new LedgerEntry.SwarmAbandoned(SWARM, PI1));
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "abandon a swarm that still has a member",
        leftBy(PI1, PI2).approve(abandoned).plan(abandoned),
        leftBy(PI1, PI2, PI3).approve(abandoned).plan(abandoned));
  }

  private static InvariantSample swarmNotObserved() {
    ClusterFixture fixture =
        fresh()
            .write(new LedgerEntry.SwarmPending(PI1))
            .update(
                PI1, s -> s.withSwarm(Fact.known(StatusFixtures.member(PI1, SwarmRole.MANAGER))));
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "record a swarm that its node does not report",
        fixture.plan(writeLedger(new LedgerEntry.SwarmCreated(new SwarmId("other")))),
        fixture.plan(writeLedger(new LedgerEntry.SwarmCreated(SWARM))));
  }
}
