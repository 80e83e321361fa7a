package org.personalcontainers.core.plan;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.ledger.BlockLedger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.BlockVolumeTask;
import org.personalcontainers.core.operation.ClusterTask;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.StandbyStatus;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.volume.MountStatus;

/** Decides on which node each block volume belongs. */
public final class BlockPlacement {
  /** A new swarm leader reports a node as down after this many heartbeat periods. */
  private static final int HEARTBEATS_AFTER_ELECTION = 6;

  private final PlanningInput input;
  private final BlockLedger ledger;
  private final SortedMap<BlockVolumeName, Claim> claims = new TreeMap<>();

  /**
   * A volume that a running stack needs.
   *
   * @param target the node on which it belongs; empty if no node can take it
   */
  public record Claim(StackName stack, BlockVolumeGroup group, Optional<NodeName> target) {}

  public BlockPlacement(PlanningInput input) {
    this.input = input;
    this.ledger = input.ledger().blocks();
    if (input.ledger().operations().shutdown().isPresent()) {
      return;
    }
    input
        .stacks()
        .forEach((stack, desired) -> {
          if (desired instanceof DesiredStack.Running running) {
            running.blockVolumeGroups().forEach(group -> claim(stack, group));
          }
        });
    input.ledger().operations().running(DataTask.MoveData.class).forEach(this::claim);
    input.ledger().operations().running(DataTask.ResolveCopies.class).forEach(this::claim);
    for (var task : input.ledger().operations().running(ClusterTask.SelfTest.class)) {
      if (task.current().type() == ClusterTask.SelfTest.Type.VOLUME) {
        Optional<NodeName> node =
            Optional.of(task.current().node()).filter(it -> !ledger.fenced().contains(it));
        claims.put(task.name(), new Claim(ClusterTask.SelfTest.STACK, task.group(), node));
      }
    }
    for (var task : input.ledger().operations().running(BlockVolumeTask.PrepareVolume.class)) {
      if (input.stacks().get(task.stack()) instanceof DesiredStack.Stopped) {
        claim(task.stack(), task.group());
      }
    }
    for (var task : input.ledger().operations().running(WorkloadTask.Backup.class)) {
      task.progress().stream()
          .flatMap(progress -> progress.volumes().stream())
          .forEach(group -> claim(task.action().stack().orElseThrow(), group));
    }
  }

  /** A volume that is copied belongs on the node that copies it, once its stack has stopped. */
  private void claim(DataTask.MoveData move) {
    Optional<NodeName> node =
        Optional.of(move.copies().getFirst().node()).filter(it -> !ledger.fenced().contains(it));
    for (DataLocation location : List.of(move.source(), move.target())) {
      if (location instanceof DataLocation.Block(BlockVolumeName volume)) {
        var limit = new TreeMap<>(Map.of(volume, move.limitBytes()));
        BlockVolumeGroup group = new BlockVolumeGroup(limit, new TreeSet<>(), List.of());
        claims.putIfAbsent(volume, new Claim(move.stack(), group, node));
      }
    }
  }

  /**
   * The node with the chosen copy attaches the volume, once all copies are saved. It does not grow.
   */
  private void claim(DataTask.ResolveCopies task) {
    if (task.phase() == DataTask.Phase.WORKING) {
      var group =
          new BlockVolumeGroup(new TreeMap<>(Map.of(task.name(), 0L)), new TreeSet<>(), List.of());
      Optional<NodeName> node =
          Optional.of(task.keep().node()).filter(it -> !ledger.fenced().contains(it));
      claims.put(task.name(), new Claim(task.stack(), group, node));
    }
  }

  private void claim(StackName stack, BlockVolumeGroup group) {
    Optional<NodeName> target = requested(group).or(() -> choose(group));
    Claim claim = new Claim(stack, group, target.filter(_ -> !isBeingDeleted(group)));
    group.volumes().forEach(volume -> claims.putIfAbsent(volume, claim));
  }

  public SortedMap<BlockVolumeName, Claim> claims() {
    return Collections.unmodifiableSortedMap(claims);
  }

  private Optional<NodeName> requested(BlockVolumeGroup group) {
    return input.ledger().operations().running(BlockVolumeTask.MoveBlockVolume.class).stream()
        .filter(move -> group.volumes().contains(move.name()) && canTake(move.node(), group))
        .map(BlockVolumeTask.MoveBlockVolume::node)
        .findFirst();
  }

  private boolean isBeingDeleted(BlockVolumeGroup group) {
    return input.ledger().operations().running(DataTask.DeleteData.class).stream()
        .filter(task -> task.phase() != DataTask.Phase.PREPARING)
        .flatMap(task -> task.locations().stream())
        .anyMatch(
            it -> it instanceof DataLocation.Block(var name) && group.volumes().contains(name));
  }

  private boolean isBeingReplaced(NodeName node) {
    return input.ledger().operations().running(MaintenanceTask.ReplaceNode.class).stream()
        .anyMatch(task -> task.oldNode().equals(node));
  }

  /** A volume stays with its holder unless that node cannot serve it and another one can. */
  private Optional<NodeName> choose(BlockVolumeGroup group) {
    List<NodeName> holders =
        group.volumes().stream().flatMap(volume -> ledger.holder(volume).stream()).toList();
    return holders.stream()
        .filter(holder -> canKeep(holder, group))
        .findFirst()
        .or(() -> candidates(group).stream().findFirst())
        .or(() -> holders.stream().filter(holder -> !ledger.fenced().contains(holder)).findFirst());
  }

  /**
   * Returns the nodes that can take the volumes now: those with the memory and the images first,
   * then their last node, then by the free memory for each volume.
   */
  public List<NodeName> candidates(BlockVolumeGroup group) {
    List<NodeName> previous =
        group.volumes().stream()
            .flatMap(volume -> ledger.volume(volume).stream())
            .map(BlockLedger.Volume::node)
            .toList();
    return input.spec().nodes().keySet().stream()
        .filter(node -> canTake(node, group))
        .sorted(
            Comparator.comparing((NodeName node) -> lacksMemory(node, group))
                .thenComparingLong(node -> missingImages(node, group))
                .thenComparing(node -> !previous.contains(node))
                .thenComparing(
                    node -> input.maintenance().filter(task -> task.isPending(node)).isPresent())
                .thenComparingLong(node -> -availableMemory(node) / (1 + load(node)))
                .thenComparingLong(this::load))
        .toList();
  }

  /** Returns the services that use the volumes, as far as they are deployed. */
  public List<ServiceStatus> services(BlockVolumeGroup group) {
    return stacks(group)
        .flatMap(stack -> input.observedStack(stack).stream())
        .flatMap(stack ->
            group.services().stream()
                .flatMap(name -> Stream.ofNullable(stack.services().get(name))))
        .toList();
  }

  private Stream<StackName> stacks(BlockVolumeGroup group) {
    return input.stacks().keySet().stream()
        .filter(stack ->
            input.stacks().get(stack) instanceof DesiredStack.Running run
                && run.blockVolumeGroups().contains(group));
  }

  /** The agent adds the constraints for the architectures of the images when it deploys. */
  private PlacementConstraints constraints(BlockVolumeGroup group) {
    Stream<String> architectures =
        services(group).stream()
            .flatMap(service -> service.scheduling().stream())
            .flatMap(scheduling -> scheduling.constraints().stream())
            .filter(constraint -> constraint.startsWith(PlacementConstraints.ARCHITECTURE));
    return new PlacementConstraints(
        Stream.concat(group.constraints().stream(), architectures).toList());
  }

  /** Returns whether the node has the devices and the LAN that the services need. */
  private boolean hasHostAccess(NodeName node, BlockVolumeGroup group) {
    DeviceAndLanPlacement access = new DeviceAndLanPlacement(input);
    return stacks(group)
        .flatMap(stack -> access.desired(stack).entrySet().stream())
        .filter(service -> group.services().contains(service.getKey()))
        .allMatch(service -> access.canProvide(service.getValue(), node));
  }

  /** Returns for how many services of the volumes the node lacks the image. */
  public long missingImages(NodeName node, BlockVolumeGroup group) {
    Optional<StandbyStatus> standby = input.status(node).flatMap(NodeStatus::standby);
    return services(group).stream()
        .filter(service -> standby.filter(it -> it.hasImage(service)).isEmpty())
        .count();
  }

  /** Swarm would not start the services on a node that lacks the memory that they reserve. */
  private boolean lacksMemory(NodeName node, BlockVolumeGroup group) {
    long reserved =
        services(group).stream()
            .flatMap(service -> service.scheduling().stream())
            .mapToLong(ServiceStatus.Scheduling::reservedMemory)
            .sum();
    return reserved > FailoverCheck.freeMemory(input, node);
  }

  /** Keeps only the three highest bits, so that small differences do not decide. */
  private long availableMemory(NodeName node) {
    long free = Math.max(0, FailoverCheck.freeMemory(input, node));
    return free - free % Math.max(1, Long.highestOneBit(free) / 4);
  }

  private long load(NodeName node) {
    return ledger.heldBy(node).size()
        + claims.entrySet().stream()
            .filter(claim ->
                ledger.holder(claim.getKey()).isEmpty()
                    && claim.getValue().target().equals(Optional.of(node)))
            .count();
  }

  private boolean canTake(NodeName node, BlockVolumeGroup group) {
    return mayTake(node, group) && status(node).isPresent() && hasStore(node);
  }

  /**
   * Returns whether the node can take the volumes, provided that its agent and its mount respond.
   */
  public boolean mayTake(NodeName node, BlockVolumeGroup group) {
    PlacementConstraints constraints = constraints(group);
    return !ledger.fenced().contains(node)
        && !isBeingReplaced(node)
        && hasAvailability(node, Availability.ACTIVE)
        && !input.drains(node)
        && hasHostAccess(node, group)
        && input
            .member(node)
            .filter(member -> member.isReady() && constraints.allow(member))
            .isPresent();
  }

  private boolean canKeep(NodeName node, BlockVolumeGroup group) {
    boolean cannotAttach =
        !hasStore(node)
            && input.known(node, NodeStatus::mounts).isPresent()
            && status(node)
                .filter(blocks -> Collections.disjoint(blocks.devices().keySet(), group.volumes()))
                .isPresent();
    return !ledger.fenced().contains(node)
        && !input.ledger().lostNodes().contains(node)
        && !isDown(node)
        && !input.isRemoved(node)
        && !isBeingReplaced(node)
        && !isDrained(node, group)
        && !cannotAttach
        && hasHostAccess(node, group)
        && input.member(node).map(constraints(group)::allow).orElse(true);
  }

  /**
   * A volume stays until the drain removes its label or swarm drains the node, because the tasks
   * that move in between need their database to start.
   */
  private boolean isDrained(NodeName node, BlockVolumeGroup group) {
    return input.drains(node)
        && input.member(node).stream()
            .allMatch(member ->
                member.availability() == Availability.DRAIN
                    || group.volumes().stream()
                        .noneMatch(volume -> member.labels().containsKey(volume.label())));
  }

  private boolean hasAvailability(NodeName node, Availability availability) {
    return input.spec().node(node).filter(spec -> spec.availability() == availability).isPresent();
  }

  /** Returns whether both the managers and the swarm have lost the node. */
  public boolean isLost(NodeName node) {
    return input.ledger().lostNodes().contains(node)
        || (input.status(node).isEmpty() && isDown(node));
  }

  /** Swarm runs no tasks on such a node. If its agent responds, it can still detach its volumes. */
  private boolean isDown(NodeName node) {
    return input
        .swarm()
        .filter(view ->
            view.cluster().nodes().values().stream()
                .filter(member -> member.hostname().equals(node))
                .allMatch(member -> member.isDown() || (!member.isReady() && isSilent(node))))
        .isPresent();
  }

  /**
   * A new swarm leader starts to count a node's missed heartbeats from zero. That wait adds nothing
   * if the agent has been unreachable for as long, and Gluster has lost the node too.
   */
  private boolean isSilent(NodeName node) {
    Duration gracePeriod =
        input.spec().failover().heartbeat().multipliedBy(HEARTBEATS_AFTER_ELECTION);
    return input.observations().get(node) instanceof Observation.Unreachable agent
        && agent.unreachableFor().compareTo(gracePeriod) >= 0
        && input.statuses().values().stream()
            .flatMap(status -> status.pool().ifKnown().stream())
            .flatMap(pool -> pool.peers().values().stream())
            .filter(peer -> peer.id().equals(input.ledger().peers().get(node)))
            .map(GlusterPeer::connection)
            .distinct()
            .toList()
            .equals(List.of(GlusterPeer.Connection.DISCONNECTED));
  }

  /** Returns whether the block store is mounted on the node and responds. */
  public boolean hasStore(NodeName node) {
    return input
        .known(node, NodeStatus::mounts)
        .map(mounts -> mounts.get(BlockVolumeName.STORE_MOUNT))
        .filter(
            mount -> mount.source().equals(new MountStatus.Source.Volume(BlockVolumeName.STORE)))
        .filter(MountStatus::isResponsive)
        .isPresent();
  }

  public Optional<BlockStatus> status(NodeName node) {
    return input.status(node).flatMap(NodeStatus::blocks);
  }

  /**
   * Returns whether the volume is to stay on the node. One that its stack no longer needs stays
   * until the services that used it are replaced or removed.
   */
  public boolean belongsOn(BlockVolumeName volume, NodeName node) {
    Claim claim = claims.get(volume);
    if (claim != null) {
      return claim.target().equals(Optional.of(node));
    }
    return !ledger.fenced().contains(node)
        && input.ledger().operations().shutdown().isEmpty()
        && ledger.volume(volume).filter(record -> isChanging(record.stack())).isPresent();
  }

  private boolean isChanging(StackName name) {
    return input
        .observedStacks()
        .map(stacks ->
            Optional.ofNullable(stacks.get(name))
                .filter(stack -> !isDeployed(name, stack))
                .isPresent())
        .orElse(true);
  }

  private boolean isDeployed(StackName name, StackStatus actual) {
    return input.stacks().get(name) instanceof DesiredStack.Running running
        && actual.services().entrySet().stream()
            .allMatch(service ->
                service.getValue().rollout() == ServiceStatus.Rollout.STEADY
                    && service
                        .getValue()
                        .content()
                        .equals(Optional.ofNullable(running.services().get(service.getKey()))));
  }

  /** Returns whether a block volume of the stack is still attached, although it is not needed. */
  public boolean isDetaching(StackName stack) {
    return ledger.volumes().entrySet().stream()
        .filter(
            entry -> entry.getValue().stack().equals(stack) && !claims.containsKey(entry.getKey()))
        .anyMatch(entry ->
            entry
                .getValue()
                .holder()
                .flatMap(this::status)
                .flatMap(status -> status.device(entry.getKey()))
                .isPresent());
  }

  /** Returns a block volume of the service whose label no ready node has. */
  public static Optional<BlockVolumeName> awaitedVolume(
      PlanningInput input, DesiredStack.Running run, ServiceName service) {
    return run.blockVolumeGroups().stream()
        .filter(group -> group.services().contains(service))
        .flatMap(group -> group.volumes().stream())
        .filter(volume ->
            input.swarm().stream()
                .flatMap(view -> view.cluster().nodes().values().stream())
                .noneMatch(node -> node.isReady() && node.labels().containsKey(volume.label())))
        .findFirst();
  }
}
