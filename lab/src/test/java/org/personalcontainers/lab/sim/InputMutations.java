package org.personalcontainers.lab.sim;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;

/** Distorts the planner's input. */
final class InputMutations {
  private InputMutations() {}

  static PlanningInput mapObservations(
      PlanningInput input, BiFunction<NodeName, Observation, Observation> distortion) {
    TreeMap<NodeName, Observation> observations = new TreeMap<>();
    input
        .observations()
        .forEach(
            (name, observation) -> observations.put(name, distortion.apply(name, observation)));
    return new PlanningInput(input.spec(), observations, input.ledger(), input.stacks());
  }

  static PlanningInput mapStatuses(PlanningInput input, UnaryOperator<NodeStatus> distortion) {
    return mapObservations(
        input,
        (name, observation) ->
            switch (observation) {
              case Observation.Reachable(var status, var jobs) ->
                  new Observation.Reachable(distortion.apply(status), jobs);
              case Observation.Unreachable unreachable -> unreachable;
            });
  }

  private static PlanningInput mapLedger(PlanningInput input, UnaryOperator<Ledger> distortion) {
    return new PlanningInput(
        input.spec(), input.observations(), distortion.apply(input.ledger()), input.stacks());
  }

  static PlanningInput unreachableIsEmpty(PlanningInput input) {
    return mapObservations(
        input,
        (name, observation) ->
            switch (observation) {
              case Observation.Reachable observed -> observed;
              case Observation.Unreachable unreachableNode ->
                  new Observation.Reachable(empty(name), List.of());
            });
  }

  private static NodeStatus empty(NodeName name) {
    return NodeStatus.builder(name)
        .host(Fact.known(HostStatus.builder().build()))
        .swarm(Fact.known(new SwarmMembership.Inactive()))
        .cluster(Fact.unknown("not a swarm manager"))
        .networks(Fact.known(new TreeMap<>()))
        .pool(Fact.known(new GlusterPool(new PeerId("fresh-" + name), new TreeMap<>())))
        .volumes(Fact.known(new TreeMap<>()))
        .bricks(Fact.known(new TreeMap<>()))
        .mounts(Fact.known(new TreeMap<>()))
        .build();
  }

  static PlanningInput unknownIsAbsent(PlanningInput input) {
    return mapStatuses(input, InputMutations::withoutUnknowns);
  }

  private static NodeStatus withoutUnknowns(NodeStatus s) {
    NodeStatus empty = empty(s.node());
    return s.toBuilder()
        .host(or(s.host(), empty.host()))
        .swarm(or(s.swarm(), empty.swarm()))
        .networks(or(s.networks(), empty.networks()))
        .pool(or(s.pool(), empty.pool()))
        .volumes(or(s.volumes(), empty.volumes()))
        .bricks(or(s.bricks(), empty.bricks()))
        .mounts(or(s.mounts(), empty.mounts()))
        .build();
  }

  private static <T> Fact<T> or(Fact<T> fact, Fact<T> otherwise) {
    return fact.ifKnown().isPresent() ? fact : otherwise;
  }

  static PlanningInput ledgerForgotten(PlanningInput input) {
    return mapLedger(input, ledger -> Ledger.empty(ledger.cluster()));
  }

  static PlanningInput swarmRecordForgotten(PlanningInput input) {
    return mapLedger(
        input,
        l ->
            new Ledger(
                l.cluster(),
                l.revision(),
                new SwarmRecord.NotCreated(),
                l.peers(),
                l.ranges(),
                l.volumes(),
                l.approvals()));
  }

  static PlanningInput volumeRecordsForgotten(PlanningInput input) {
    return mapLedger(
        input,
        l ->
            new Ledger(
                l.cluster(),
                l.revision(),
                l.swarm(),
                l.peers(),
                l.ranges(),
                new TreeMap<>(),
                l.approvals()));
  }

  static PlanningInput peersForgotten(PlanningInput input) {
    return mapLedger(
        input,
        l ->
            new Ledger(
                l.cluster(),
                l.revision(),
                l.swarm(),
                new TreeMap<>(),
                l.ranges(),
                l.volumes(),
                l.approvals()));
  }

  static PlanningInput jobsIgnored(PlanningInput input) {
    return mapObservations(
        input,
        (name, observation) ->
            switch (observation) {
              case Observation.Reachable(var status, var jobs) ->
                  new Observation.Reachable(status, List.of());
              case Observation.Unreachable unreachable -> unreachable;
            });
  }

  static PlanningInput hostsAssumed(PlanningInput input) {
    TreeMap<NodeName, IpAddress> all = new TreeMap<>();
    input.spec().nodes().values().forEach(node -> all.put(node.name(), node.address()));
    return mapStatuses(
        input,
        s ->
            s.withHost(
                Fact.known(
                    HostStatus.builder()
                        .hosts(all)
                        .firewall(Optional.of(new TreeSet<>(all.values())))
                        .glusterd(HostStatus.GlusterdUnit.CONFIGURED)
                        .build())));
  }

  /**
   * Reports all managers as ready and all bricks as online and healed, so every disruption looks
   * safe.
   */
  static PlanningInput allSafe(PlanningInput input) {
    return mapStatuses(
        input, s -> s.withCluster(ready(s.cluster())).withVolumes(healed(s.volumes())));
  }

  private static Fact<SwarmStatus> ready(Fact<SwarmStatus> cluster) {
    return cluster
        .ifKnown()
        .map(observed -> {
          TreeMap<SwarmNodeId, SwarmNode> nodes = new TreeMap<>();
          observed.nodes().forEach((id, node) -> nodes.put(id, ready(node)));
          return Fact.known(
              new SwarmStatus(
                  observed.id(),
                  observed.asOf(),
                  observed.heartbeat(),
                  observed.version(),
                  nodes,
                  observed.networks(),
                  observed.stacks()));
        })
        .orElse(cluster);
  }

  private static SwarmNode ready(SwarmNode n) {
    return new SwarmNode(
        n.id(),
        n.hostname(),
        n.address(),
        n.role(),
        n.availability(),
        n.labels(),
        SwarmNode.State.READY,
        n.version());
  }

  private static Fact<SortedMap<VolumeName, GlusterVolume>> healed(
      Fact<SortedMap<VolumeName, GlusterVolume>> volumes) {
    if (volumes.ifKnown().isEmpty()) {
      return volumes;
    }
    TreeMap<VolumeName, GlusterVolume> all = new TreeMap<>();
    volumes.ifKnown().get().forEach((name, volume) -> all.put(name, healed(volume)));
    return Fact.known(all);
  }

  private static GlusterVolume healed(GlusterVolume v) {
    List<Brick> bricks =
        v.bricks().stream()
            .map(brick -> new Brick(brick.host(), brick.path(), Brick.State.ONLINE))
            .toList();
    return v.toBuilder().bricks(bricks).pendingHeals(Fact.known(0)).build();
  }

  /** Reports every unreachable node as unreachable for an hour. */
  static PlanningInput timeoutsSkipped(PlanningInput input) {
    return mapObservations(
        input,
        (name, observation) ->
            switch (observation) {
              case Observation.Reachable observed -> observed;
              case Observation.Unreachable(String reason, Duration duration, _) ->
                  new Observation.Unreachable(reason, Duration.ofHours(1));
            });
  }
}
