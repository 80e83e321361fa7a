package org.personalcontainers.core.step;

import java.util.Collections;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;

/**
 * The ledger and the statuses of the reachable nodes, which steps change to predict their effect.
 */
public final class PredictedState {
  private final SortedMap<NodeName, NodeStatus> statuses;
  private final Set<NodeName> updated = new HashSet<>();
  private final SortedMap<StackName, DesiredStack> stacks;
  private Ledger ledger;

  public PredictedState(
      SortedMap<NodeName, NodeStatus> statuses,
      Ledger ledger,
      SortedMap<StackName, DesiredStack> stacks) {
    this.statuses = new TreeMap<>(statuses);
    this.ledger = ledger;
    this.stacks = stacks;
  }

  public Ledger ledger() {
    return ledger;
  }

  /** Returns the node's status, if a step has updated it. */
  public Optional<NodeStatus> updatedStatus(NodeName node) {
    return updated.contains(node) ? Optional.of(status(node)) : Optional.empty();
  }

  void setLedger(Ledger value) {
    ledger = value;
  }

  SortedMap<NodeName, NodeStatus> statuses() {
    return Collections.unmodifiableSortedMap(statuses);
  }

  NodeStatus status(NodeName node) {
    NodeStatus status = statuses.get(node);
    if (status == null) {
      throw new IllegalStateException("a step was planned on unreachable node " + node);
    }
    return status;
  }

  void update(NodeName node, UnaryOperator<NodeStatus> change) {
    statuses.put(node, change.apply(status(node)));
    updated.add(node);
  }

  void updateAll(UnaryOperator<NodeStatus> change) {
    statuses.replaceAll((_, status) -> change.apply(status));
    updated.addAll(statuses.keySet());
  }

  void updateHost(NodeName node, UnaryOperator<HostStatus.Builder> change) {
    update(
        node,
        status ->
            status.withHost(status.host().map(host -> change.apply(host.toBuilder()).build())));
  }

  void updateMount(NodeName node, HostPath mountPoint, UnaryOperator<MountStatus> change) {
    updateMounts(
        node,
        all ->
            SortedCopies.with(
                all, mountPoint, change.apply(Objects.requireNonNull(all.get(mountPoint)))));
  }

  void updateMounts(NodeName node, UnaryOperator<SortedMap<HostPath, MountStatus>> change) {
    update(node, status -> status.withMounts(status.mounts().map(change)));
  }

  /** Returns the swarm as the given swarm manager reports it. */
  SwarmStatus swarm(NodeName manager) {
    return status(manager).cluster().ifKnown().orElseThrow();
  }

  /** Changes the swarm on every node that reports it. */
  void updateSwarm(UnaryOperator<SwarmStatus> change) {
    updateAll(status -> status.withCluster(status.cluster().map(change)));
  }

  /** Ignores views of another or an outdated swarm, which do not contain the member. */
  void updateSwarmNode(SwarmNodeId member, UnaryOperator<SwarmNode> change) {
    updateSwarm(swarm -> swarm.node(member).map(change).map(swarm::withNode).orElse(swarm));
  }

  /** Returns the content hash of each desired service of a stack. */
  SortedMap<ServiceName, ContentHash> desiredServices(StackName stack) {
    if (stacks.get(stack) instanceof DesiredStack.Running running) {
      return running.services();
    }
    throw new IllegalStateException(
        "a step was planned for stack " + stack + ", which should not be running");
  }

  GlusterPool pool(NodeName node) {
    return status(node).pool().ifKnown().orElseThrow();
  }

  SortedMap<VolumeName, GlusterVolume> volumes(NodeName node) {
    return status(node).volumes().ifKnown().orElse(new TreeMap<>());
  }

  /** Changes the volume list on every node that reports one. */
  void updateVolumes(UnaryOperator<SortedMap<VolumeName, GlusterVolume>> change) {
    updateAll(status -> status.withVolumes(status.volumes().map(change)));
  }

  /** Changes a volume on every node that has it. */
  void updateVolume(VolumeName name, UnaryOperator<GlusterVolume> change) {
    updateVolumes(all -> {
      GlusterVolume volume = all.get(name);
      return volume == null ? all : SortedCopies.with(all, name, change.apply(volume));
    });
  }

  Brick brick(BrickLocation location, Brick.State state) {
    PeerId host = Optional.ofNullable(ledger.peers().get(location.node())).orElseThrow();
    return new Brick(host, location.path(), state);
  }

  /** Adds a brick directory and its marker to the brick's node. */
  void putBrick(BrickLocation location, VolumeName volume, BrickContent content) {
    var roots = status(location.node()).bricks().ifKnown().orElseThrow();
    var root = roots.getOrDefault(volume, new BrickRootContent(new TreeMap<>(), new TreeMap<>()));
    var changed =
        new BrickRootContent(
            SortedCopies.with(root.markers(), location.number(), location.id()),
            SortedCopies.with(root.bricks(), location.number(), content));
    update(
        location.node(),
        status -> status.withBricks(Fact.known(SortedCopies.with(roots, volume, changed))));
  }
}
