package org.personalcontainers.lab.sim.world;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.SwarmNodeUpdate;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.Subnet;

/** The swarm leader's decision on a request. */
sealed interface SwarmDecision {
  record Changed(SwarmStatus state) implements SwarmDecision {}

  record Unchanged(DaemonResult result) implements SwarmDecision {}

  static SwarmDecision heartbeat(SwarmStatus state, Duration heartbeat, long version) {
    if (state.heartbeat().equals(heartbeat)) {
      return done();
    }
    if (state.version() != version) {
      return outdated();
    }
    long number = state.asOf() + 1;
    return new Changed(
        new SwarmStatus(
            state.id(),
            number,
            heartbeat,
            number,
            state.nodes(),
            state.networks(),
            state.stacks()));
  }

  static SwarmDecision update(
      SwarmState.Raft raft, SwarmNodeId id, SwarmNodeUpdate change, long version) {
    SwarmNode node = raft.state().nodes().get(id);
    if (node == null) {
      return rejected("node " + id + " not found");
    }
    SwarmNode changed = changed(node, change);
    if (changed.equals(node)) {
      return done();
    }
    if (node.version() != version) {
      return outdated();
    }
    boolean demotes = node.role() == SwarmRole.MANAGER && changed.role() == SwarmRole.WORKER;
    if (demotes && managers(raft.state()) == 1) {
      return rejected("attempting to demote the last manager of the swarm");
    }
    return new Changed(SwarmMembers.changed(raft.state(), id, n -> changed));
  }

  static SwarmDecision relabel(
      SwarmStatus state,
      SwarmNodeId id,
      SortedMap<LabelName, String> expected,
      SortedMap<LabelName, String> labels) {
    SwarmNode node = state.nodes().get(id);
    if (node == null) {
      return outdated();
    }
    if (node.labels().equals(labels)) {
      return done();
    }
    return node.labels().equals(expected)
        ? new Changed(
            SwarmMembers.changed(state, id, it -> with(it, it.role(), it.availability(), labels)))
        : outdated();
  }

  private static long managers(SwarmStatus state) {
    return state.nodes().values().stream().filter(node -> node.role() == SwarmRole.MANAGER).count();
  }

  private static SwarmNode changed(SwarmNode node, SwarmNodeUpdate change) {
    return switch (change) {
      case SwarmNodeUpdate.ToAvailability(var availability) ->
          with(node, node.role(), availability, node.labels());
      case SwarmNodeUpdate.ToRole(var role) -> with(node, role, node.availability(), node.labels());
    };
  }

  private static SwarmNode with(
      SwarmNode node,
      SwarmRole role,
      Availability availability,
      SortedMap<LabelName, String> labels) {
    return new SwarmNode(
        node.id(),
        node.hostname(),
        node.address(),
        role,
        availability,
        labels,
        node.state(),
        node.version());
  }

  static SwarmDecision remove(SwarmState.Raft raft, SwarmNodeId id) {
    SwarmStatus state = raft.state();
    SwarmNode node = state.nodes().get(id);
    if (node == null) {
      return done();
    }
    if (node.role() == SwarmRole.MANAGER || raft.voters().contains(id)) {
      return rejected(
          "node " + id + " is a cluster manager and must be demoted to worker before removal");
    }
    if (node.state() != SwarmNode.State.DOWN && node.availability() != Availability.DRAIN) {
      return rejected("node " + id + " is not down and can't be removed");
    }
    return new Changed(state.withoutNode(id));
  }

  static SwarmDecision create(SwarmStatus state, Subnet pool, SwarmNetwork network) {
    SwarmNetwork existing = state.networks().get(network.name());
    if (existing != null) {
      return existing.equals(network) || matchesWithAnySubnet(existing, network)
          ? done()
          : rejected("network with name " + network.name() + " already exists");
    }
    return new Changed(state.withNetwork(withSubnet(network, pool, state.networks().size())));
  }

  private static boolean matchesWithAnySubnet(SwarmNetwork existing, SwarmNetwork desired) {
    return existing instanceof SwarmNetwork.Overlay found
        && desired instanceof SwarmNetwork.Overlay overlay
        && overlay.subnet().isEmpty()
        && found.attachable() == overlay.attachable()
        && found.encrypted() == overlay.encrypted();
  }

  /** A network without a subnet gets the next one from the swarm's default address pool. */
  private static SwarmNetwork withSubnet(SwarmNetwork network, Subnet pool, int others) {
    if (network instanceof SwarmNetwork.Overlay overlay && overlay.subnet().isEmpty()) {
      Subnet next = pool.subrange(24, others + 1);
      return new SwarmNetwork.Overlay(
          overlay.name(), Optional.of(next), overlay.attachable(), overlay.encrypted());
    }
    return network;
  }

  static SwarmDecision done() {
    return new Unchanged(new DaemonResult.Done());
  }

  static SwarmDecision rejected(String reason) {
    return new Unchanged(new DaemonResult.Rejected(reason));
  }

  private static SwarmDecision outdated() {
    return new Unchanged(new DaemonResult.Outdated("update out of sequence"));
  }
}
