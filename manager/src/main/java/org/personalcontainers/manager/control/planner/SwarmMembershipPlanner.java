package org.personalcontainers.manager.control.planner;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;

/** Initializes the swarm exactly once and joins all nodes in the spec to it. */
final class SwarmMembershipPlanner implements ResourcePlanner {
  private static final PlanSubject SUBJECT = PlanSubject.Kind.SWARM.unnamed();

  /** How long a node can be unreachable during a normal reboot. */
  private static final Duration REBOOT_TIMEOUT = Duration.ofMinutes(3);

  /** Ranges that are rare on home networks and that Docker's local bridge networks use last. */
  private static final List<Subnet> FALLBACK_POOLS =
      Stream.of("172.28.0.0/14", "172.24.0.0/14", "192.168.128.0/17", "10.128.0.0/9", "10.0.0.0/9")
          .map(Subnet::parse)
          .toList();

  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    switch (input.ledger().swarm()) {
      case SwarmRecord.NotCreated none -> chooseInitNode(input, builder);
      case SwarmRecord.Pending(NodeName node) -> initialize(input, node, builder);
      case SwarmRecord.Created(SwarmId id) -> new SwarmJoinPlanner(input, id, builder).plan();
    }
  }

  /**
   * The node is recorded in the ledger before the step is dispatched, so the swarm is never
   * initialized on two nodes.
   */
  private static void chooseInitNode(PlanningInput input, PlanBuilder builder) {
    Optional<NodeName> initNode =
        DesiredManagers.candidates(input).stream()
            .filter(node -> isInNoSwarm(input, node))
            .findFirst();
    initNode.ifPresentOrElse(
        node -> builder.add(SUBJECT, new WriteLedger(new LedgerEntry.SwarmPending(node))),
        () ->
            builder.waitFor(
                SUBJECT,
                "a node that can create the swarm: it must be reachable and not already in a"
                    + " swarm"));
    input.statuses().values().forEach(status -> reportForeign(status, builder));
  }

  private static boolean isInNoSwarm(PlanningInput input, NodeName node) {
    return input
        .known(node, NodeStatus::swarm)
        .filter(SwarmMembership.Inactive.class::isInstance)
        .isPresent();
  }

  private static void reportForeign(NodeStatus status, PlanBuilder builder) {
    if (status.swarm() instanceof Fact.Known<SwarmMembership>(SwarmMembership.Member member)) {
      builder.addWaiting(SUBJECT, status.node(), foreign(status.node(), member));
    }
  }

  private static Reason foreign(NodeName node, SwarmMembership.Member member) {
    return new Reason.NeedsOperator(
        node + " belongs to another swarm, with node ID " + member.id(),
        "if that swarm is no longer needed, run on " + node + ": docker swarm leave --force");
  }

  private static void initialize(PlanningInput input, NodeName node, PlanBuilder builder) {
    NodeSpec spec = input.spec().nodes().get(node);
    if (spec == null) {
      builder.addWaiting(SUBJECT, node, initNodeNotInSpec(node));
      proposeOtherNode(input, node, builder);
      return;
    }
    input
        .status(node)
        .ifPresentOrElse(
            status -> initialize(input, spec, status, builder),
            () -> awaitInitNode(input, node, builder));
  }

  private static void awaitInitNode(PlanningInput input, NodeName node, PlanBuilder builder) {
    String remedy =
        "the swarm must be initialized on this node; power it on, or replace it with a new node of"
            + " the same name";
    builder.addWaiting(SUBJECT, node, new Reason.Unreachable(remedy));
    if (input.observations().get(node)
            instanceof Observation.Unreachable(String reason, Duration since, _)
        && since.compareTo(REBOOT_TIMEOUT) >= 0) {
      proposeOtherNode(input, node, builder);
    }
  }

  /** The node may already have initialized a swarm, so choosing another node requires approval. */
  private static void proposeOtherNode(PlanningInput input, NodeName from, PlanBuilder builder) {
    if (input.status(from).isPresent()) {
      return;
    }
    DesiredManagers.candidates(input).stream()
        .filter(node -> !node.equals(from) && isInNoSwarm(input, node))
        .findFirst()
        .ifPresent(
            to -> builder.add(SUBJECT, new WriteLedger(new LedgerEntry.SwarmMoved(from, to))));
  }

  private static Reason noPool() {
    return new Reason.NeedsOperator(
        "every candidate for the swarm's default address pool overlaps a node address or a network"
            + " in cluster.yml",
        "move the networks in cluster.yml out of 172.28.0.0/14");
  }

  private static Reason initNodeNotInSpec(NodeName node) {
    return new Reason.NeedsOperator(
        "the swarm was going to be initialized on " + node + ", which is no longer in cluster.yml",
        "add %s to cluster.yml again until the swarm exists, or approve creating the swarm on another node"
            .formatted(node));
  }

  private static void initialize(
      PlanningInput input, NodeSpec spec, NodeStatus status, PlanBuilder builder) {
    switch (status.swarm()) {
      case Fact.Unknown<SwarmMembership>(String reason) ->
          builder.addWaiting(SUBJECT, spec.name(), new Reason.Unknown(reason));
      case Fact.Known<SwarmMembership>(SwarmMembership.Inactive inactive) ->
          planInit(input, spec, builder);
      case Fact.Known<SwarmMembership>(SwarmMembership.Member member) ->
          member
              .swarm()
              .ifPresentOrElse(
                  id -> builder.add(SUBJECT, new WriteLedger(new LedgerEntry.SwarmCreated(id))),
                  () -> builder.addWaiting(SUBJECT, spec.name(), foreign(spec.name(), member)));
      case Fact.Known<SwarmMembership>(SwarmMembership.Pending pending) ->
          builder.add(SUBJECT, new DaemonStep.AbandonJoin(spec.name()));
      case Fact.Known<SwarmMembership>(SwarmMembership.ClockSkew clockSkew) ->
          builder.add(SUBJECT, new DaemonStep.RestartDocker(spec.name()));
      case Fact.Known<SwarmMembership>(SwarmMembership.RolledBack rolledBack) ->
          builder.addWaiting(SUBJECT, spec.name(), new Reason.Unknown(rolledBack.reason()));
    }
  }

  private static void planInit(PlanningInput input, NodeSpec spec, PlanBuilder builder) {
    Optional<Reason> blocker = HostPlanner.missingFirewall(input, spec.name());
    if (blocker.isPresent()) {
      builder.addWaiting(SUBJECT, spec.name(), blocker.get());
      return;
    }
    defaultAddressPool(input.spec())
        .ifPresentOrElse(
            pool ->
                builder.add(SUBJECT, new DaemonStep.InitSwarm(spec.name(), spec.address(), pool)),
            () -> builder.addWaiting(SUBJECT, spec.name(), noPool()));
  }

  /**
   * Chooses the swarm's default address pool, from which networks without a subnet get theirs. It
   * is chosen once, when the swarm is initialized. / Returns Docker's default pool, or the first
   * fallback that overlaps no node address and no network in the spec. /
   */
  private static Optional<Subnet> defaultAddressPool(ClusterSpec spec) {
    return Stream.concat(Stream.of(DaemonStep.InitSwarm.DEFAULT_POOL), FALLBACK_POOLS.stream())
        .filter(pool -> isFree(spec, pool))
        .findFirst();
  }

  private static boolean isFree(ClusterSpec spec, Subnet pool) {
    return spec.nodes().values().stream().noneMatch(node -> pool.contains(node.address()))
        && spec.networks().values().stream().noneMatch(network -> overlaps(network, pool));
  }

  private static boolean overlaps(NetworkSpec network, Subnet pool) {
    return switch (network) {
      case NetworkSpec.Overlay overlay -> overlay.subnet().filter(pool::overlaps).isPresent();
      case NetworkSpec.Macvlan macvlan -> pool.overlaps(macvlan.subnet());
    };
  }
}
