package org.personalcontainers.manager.control.preview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.check.PlanValidator;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.planner.DesiredManagers;
import org.personalcontainers.manager.control.planner.Planner;

/** The agent of the worker pi4 reports that it is the only swarm manager. */
class ForgedSwarmTest {
  private static final NodeName ATTACKER = new NodeName("pi4");
  private static final SortedSet<NodeName> RAFT_MEMBERS =
      new TreeSet<>(List.of(new NodeName("pi1"), new NodeName("pi2"), new NodeName("pi3")));
  private static final SortedSet<NodeName> NO_RAFT_MEMBERS = new TreeSet<>();

  private final PlanningInput converged =
      ValidatingPlanner.previewAndValidate(FreshNodes.input(4)).outcome();
  private final SwarmStatus actual = converged.swarm().orElseThrow().cluster();

  private PlanningInput forged(SortedSet<NodeName> raftMembers) {
    TreeMap<NodeName, Observation> observations = new TreeMap<>(converged.observations());
    observations.put(
        ATTACKER,
        new Observation.Reachable(forged(converged.status(ATTACKER).orElseThrow()), List.of()));
    return new PlanningInput(
        converged.spec(),
        observations,
        converged.ledger(),
        converged.stacks(),
        converged.certificates(),
        raftMembers);
  }

  private NodeStatus forged(NodeStatus status) {
    SwarmStatus forgedView = actual;
    for (SwarmNode node : actual.nodes().values()) {
      forgedView =
          forgedView.withNode(
              node.withRole(
                  node.hostname().equals(ATTACKER) ? SwarmRole.MANAGER : SwarmRole.WORKER));
    }
    return status.withCluster(Fact.known(forgedView));
  }

  @Test
  void ignoresForgedReport() {
    PlanningInput input = forged(RAFT_MEMBERS);
    assertEquals(actual, input.swarm().orElseThrow().cluster());
    assertEquals(RAFT_MEMBERS, new TreeSet<>(DesiredManagers.of(input, RAFT_MEMBERS)));
    Plan plan = new Planner().plan(input);
    assertEquals(List.of(), plan.steps());
    assertEquals(List.of(), PlanValidator.validate(input, plan));
  }

  @Test
  void forgeryWorksIfAllNodesAreTrusted() {
    assertTrue(DesiredManagers.of(forged(NO_RAFT_MEMBERS), RAFT_MEMBERS).contains(ATTACKER));
  }

  /** After a power failure, the attacker can be the first node to report. */
  @Test
  void ignoresWorkerWhileSwarmHasNoLeader() {
    PlanningInput input =
        withRaftMemberStatus(
            forged(RAFT_MEMBERS),
            Fact.unknown("the swarm has no leader"),
            Fact.unknown("the swarm has no leader"));
    assertEquals(Optional.empty(), input.swarm());
    assertFalse(DesiredManagers.of(input, RAFT_MEMBERS).contains(ATTACKER));
  }

  /** The first pass after a power failure does not wait for nodes that have never responded. */
  @Test
  void ignoresWorkerWhileRaftMembersAreUnreachable() {
    PlanningInput forged = forged(RAFT_MEMBERS);
    TreeMap<NodeName, Observation> observations = new TreeMap<>(forged.observations());
    RAFT_MEMBERS.forEach(
        node -> observations.put(node, new Observation.Unreachable("off", Duration.ZERO)));
    PlanningInput input =
        new PlanningInput(
            forged.spec(),
            observations,
            forged.ledger(),
            forged.stacks(),
            forged.certificates(),
            RAFT_MEMBERS);
    assertEquals(Optional.empty(), input.swarm());
    Plan plan = new Planner().plan(input);
    assertEquals(List.of(), PlanValidator.validate(input, plan));
  }

  /** The swarm was moved manually to nodes that are not yet Raft members. */
  @Test
  void trustsOtherNodesIfRaftMembersManageNoSwarm() {
    PlanningInput input =
        withRaftMemberStatus(
            forged(RAFT_MEMBERS),
            Fact.known(new SwarmMembership.Inactive()),
            Fact.unknown("not a swarm manager"));
    assertEquals(ATTACKER, input.swarm().orElseThrow().via());
  }

  /**
   * This happens if the cluster was bootstrapped from a node that had its own single-node swarm.
   */
  @Test
  void trustsOtherNodesIfRaftMembersManageAnotherSwarm() {
    SwarmMembership other =
        new SwarmMembership.Member(
            new SwarmNodeId("old"), SwarmRole.MANAGER, Optional.of(new SwarmId("another")));
    PlanningInput input =
        withRaftMemberStatus(forged(RAFT_MEMBERS), Fact.known(other), Fact.unknown("not observed"));
    assertEquals(ATTACKER, input.swarm().orElseThrow().via());
    assertEquals(List.of(), PlanValidator.validate(input, new Planner().plan(input)));
  }

  private static PlanningInput withRaftMemberStatus(
      PlanningInput before, Fact<SwarmMembership> swarm, Fact<SwarmStatus> cluster) {
    TreeMap<NodeName, Observation> observations = new TreeMap<>(before.observations());
    for (NodeName raftMember : RAFT_MEMBERS) {
      NodeStatus status = before.status(raftMember).orElseThrow();
      observations.put(
          raftMember,
          new Observation.Reachable(status.withSwarm(swarm).withCluster(cluster), List.of()));
    }
    return new PlanningInput(
        before.spec(),
        observations,
        before.ledger(),
        before.stacks(),
        before.certificates(),
        RAFT_MEMBERS);
  }
}
