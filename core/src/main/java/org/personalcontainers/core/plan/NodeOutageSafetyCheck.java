package org.personalcontainers.core.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;

/**
 * Checks whether the cluster tolerates the temporary loss of a node. It runs before every demotion,
 * reboot, upgrade, replacement and removal. Unknown facts count as unsafe.
 */
public final class NodeOutageSafetyCheck {
  private NodeOutageSafetyCheck() {}

  /** The result of a safety check. */
  public sealed interface Result {
    record Safe() implements Result {}

    record Unsafe(List<String> reasons) implements Result {
      public Unsafe {
        reasons = List.copyOf(reasons);
      }
    }
  }

  /** Counts a Raft voter as available if its node is reachable. */
  public static Result checkNodeLoss(PlanningInput input, NodeName node) {
    return checkNodeLoss(input, node, input.raftMembers(), input.statuses().keySet());
  }

  /** Checks an outage that the operation causes, so that the operation does not block itself. */
  public static Result checkNodeLoss(PlanningInput input, NodeName node, Operation cause) {
    return check(input, node, input.raftMembers(), input.statuses().keySet(), Set.of(cause));
  }

  /**
   * Checks the quorum of Raft, of the swarm and of each volume, and the running operations and
   * jobs.
   *
   * @param available the nodes whose manager is known to respond
   */
  public static Result checkNodeLoss(
      PlanningInput input, NodeName node, Set<NodeName> voters, Set<NodeName> available) {
    return check(input, node, voters, available, Set.of());
  }

  private static Result check(
      PlanningInput input,
      NodeName node,
      Set<NodeName> voters,
      Set<NodeName> available,
      Set<Operation> ignored) {
    List<String> reasons = new ArrayList<>();
    long remaining =
        voters.stream().filter(voter -> !voter.equals(node) && available.contains(voter)).count();
    if (voters.contains(node) && remaining <= voters.size() / 2) {
      reasons.add(
          "without %s, only %d of %d Raft voters are reachable"
              .formatted(node, remaining, voters.size()));
    }
    checkManagers(input, node, reasons);
    checkVolumes(input, node, reasons);
    input.disruptingJobs().forEach(job -> reasons.add("job " + job + " is interrupting a node"));
    input.ledger().operations().blocking().stream()
        .filter(operation -> !ignored.contains(operation) && uses(input, operation, node))
        .forEach(operation ->
            reasons.add(
                "operation %s (%s) is running on %s"
                    .formatted(operation.id(), operation.task().description(), node)));
    return reasons.isEmpty() ? new Result.Safe() : new Result.Unsafe(reasons);
  }

  /** A node that is already unreachable takes part in no operation. */
  private static boolean uses(PlanningInput input, Operation operation, NodeName node) {
    boolean inScope =
        switch (operation.task().scope()) {
          case OperationScope.OfCluster _, OperationScope.OfNode _, OperationScope.OfEachNode _ ->
              true;
          case OperationScope.OfPower _ -> true;
          case OperationScope.OfSelfTest _, OperationScope.OfTasks _, OperationScope.OfCopies _ ->
              false;
          case OperationScope.OfVolume(VolumeName volume) ->
              Stream.ofNullable(input.ledger().volumes().get(volume))
                  .flatMap(record -> record.directories().stream())
                  .anyMatch(directory -> directory.node().equals(node));
          case OperationScope.OfStack _, OperationScope.OfData _, OperationScope.OfRepository _ ->
              false;
        };
    return input
        .status(node)
        .filter(status ->
            inScope
                || status.jobs().stream()
                    .anyMatch(job -> job.id().operation().equals(operation.id())))
        .isPresent();
  }

  /**
   * Checks whether a swarm manager can be demoted. Unlike a failure, a demotion shrinks the set of
   * managers that quorum is based on. A manager that is down can therefore always be demoted, and
   * so can one of two healthy managers.
   */
  public static Result checkDemotion(PlanningInput input, SwarmNode manager) {
    if (input.swarm().isEmpty()) {
      return new Result.Unsafe(List.of("no swarm manager is reachable"));
    }
    if (isStaleMember(input, manager)) {
      return new Result.Safe();
    }
    List<SwarmNode> managers = managers(input.swarm().get());
    long healthy =
        managers.stream()
            .filter(other -> !other.id().equals(manager.id()) && isHealthy(input, other))
            .count();
    int remaining = managers.size() - 1;
    return healthy > remaining / 2
        ? new Result.Safe()
        : new Result.Unsafe(
            List.of("only " + healthy + " of the other " + remaining + " managers are ready"));
  }

  /**
   * Checks whether a swarm manager can leave without a demotion. It then still counts toward the
   * quorum size.
   */
  public static Result checkLeave(PlanningInput input, SwarmNode manager) {
    if (input.swarm().isEmpty()) {
      return new Result.Unsafe(List.of("no swarm manager is reachable"));
    }
    List<SwarmNode> managers = managers(input.swarm().get());
    long healthy =
        managers.stream()
            .filter(other -> !other.id().equals(manager.id()) && isHealthy(input, other))
            .count();
    return healthy > managers.size() / 2
        ? new Result.Safe()
        : new Result.Unsafe(
            List.of(
                "without this node, only %s of %s managers are ready"
                    .formatted(healthy, managers.size())));
  }

  /**
   * Returns whether the manager is down and its machine reports another node ID or none. The
   * current leader has quorum without it, so demoting it is always safe.
   */
  private static boolean isStaleMember(PlanningInput input, SwarmNode manager) {
    if (!manager.isDown()) {
      return false;
    }
    Optional<SwarmMembership> reported = input.known(manager.hostname(), NodeStatus::swarm);
    return reported.isPresent()
        && switch (reported.get()) {
          case SwarmMembership.Inactive inactive -> true;
          case SwarmMembership.Member member -> !member.id().equals(manager.id());
          case SwarmMembership.Pending _,
              SwarmMembership.ClockSkew _,
              SwarmMembership.RolledBack _ ->
              false;
        };
  }

  private static List<SwarmNode> managers(SwarmView view) {
    return view.cluster().nodes().values().stream()
        .filter(n -> n.role() == SwarmRole.MANAGER)
        .toList();
  }

  private static void checkManagers(PlanningInput input, NodeName node, List<String> reasons) {
    if (input.swarm().isEmpty()) {
      reasons.add("no swarm manager is reachable, so the state of the other managers is unknown");
      return;
    }
    SwarmView view = input.swarm().get();
    List<SwarmNode> managers = managers(view);
    long healthy = managers.stream().filter(m -> isHealthy(input, m) && !isNode(m, node)).count();
    boolean isManager = managers.stream().anyMatch(m -> isNode(m, node));
    if (isManager && healthy <= managers.size() / 2) {
      reasons.add(
          "without %s, only %s of %s managers are ready".formatted(node, healthy, managers.size()));
      managers.stream()
          .filter(manager -> !isNode(manager, node) && isUnobserved(input, manager))
          .forEach(manager -> reasons.add(unobservedMessage(manager.hostname())));
    }
  }

  /**
   * Returns whether the manager is not observed because it is no longer in the spec. Its Ready
   * state does not show whether it votes, so it is not counted. This is reported separately,
   * because waiting does not help.
   */
  private static boolean isUnobserved(PlanningInput input, SwarmNode manager) {
    return manager.isReady()
        && input.status(manager.hostname()).isEmpty()
        && !input.spec().nodes().containsKey(manager.hostname())
        && !input.isRemoved(manager.hostname());
  }

  private static String unobservedMessage(NodeName manager) {
    return manager
        + " does not count as a ready manager because it is missing from cluster.yml; add it to"
        + " cluster.yml again";
  }

  /**
   * Returns whether the swarm reports the node as ready and the node confirms that it is this
   * member of the same swarm.
   */
  private static boolean isHealthy(PlanningInput input, SwarmNode member) {
    return member.isReady()
        && !isInSplitSwarm(input, member.hostname())
        && input
            .known(member.hostname(), NodeStatus::swarm)
            .filter(
                m -> m instanceof SwarmMembership.Member(var id, _, _, _) && id.equals(member.id()))
            .isPresent();
  }

  /**
   * Returns whether the node has a swarm leader but lacks some of the current managers, as after a
   * disk rollback.
   */
  private static boolean isInSplitSwarm(PlanningInput input, NodeName node) {
    Optional<SwarmStatus> own = input.known(node, NodeStatus::cluster);
    return own.isPresent()
        && input.swarm().isPresent()
        && managers(input.swarm().get()).stream()
            .anyMatch(manager -> own.get().node(manager.id()).isEmpty());
  }

  private static boolean isNode(SwarmNode member, NodeName node) {
    return member.hostname().equals(node);
  }

  private static void checkVolumes(PlanningInput input, NodeName node, List<String> reasons) {
    PeerId peer = input.ledger().peers().get(node);
    SortedSet<VolumeName> volumeNames = volumesOn(input, node);
    if (peer == null || volumeNames.isEmpty()) {
      return;
    }
    Optional<SortedMap<VolumeName, GlusterVolume>> reported =
        volumesFromOtherPeer(input, node, volumeNames);
    if (reported.isEmpty()) {
      reasons.add(
          "no other node can report the volume status, so it is unknown which bricks are online");
      return;
    }
    reported.get().values().forEach(volume -> checkVolume(volume, peer, node, reasons));
  }

  /** Returns the replicated volumes that have a brick on the node. */
  public static SortedSet<VolumeName> volumesOn(PlanningInput input, NodeName node) {
    TreeSet<VolumeName> volumeNames = new TreeSet<>();
    for (var entry : input.ledger().volumes().entrySet()) {
      var name = entry.getKey();
      var record = entry.getValue();
      if (record instanceof VolumeRecord.Created(_, var bricks, _, _)
          && bricks.stream().anyMatch(brick -> brick.node().equals(node))
          && !wasDeletedManually(input, name, node)) {
        volumeNames.add(name);
      }
    }
    return volumeNames;
  }

  /**
   * Returns whether the volume was removed from the spec and deleted manually: it is still in the
   * ledger, but all other peers confirm that it does not exist.
   */
  private static boolean wasDeletedManually(PlanningInput input, VolumeName volume, NodeName node) {
    List<NodeName> others =
        input.ledger().peers().keySet().stream()
            .filter(peer -> !peer.equals(node) && !input.isRemoved(peer))
            .toList();
    return !input.spec().storage().volumes().containsKey(volume)
        && input.volume(volume).isEmpty()
        && !others.isEmpty()
        && others.stream().allMatch(other -> input.known(other, NodeStatus::volumes).isPresent());
  }

  /**
   * Returns the volumes as reported by another peer that has quorum and has all the given volumes.
   */
  private static Optional<SortedMap<VolumeName, GlusterVolume>> volumesFromOtherPeer(
      PlanningInput input, NodeName node, SortedSet<VolumeName> volumes) {
    return input.statuses().values().stream()
        .filter(status -> !status.node().equals(node) && hasQuorum(status))
        .flatMap(status -> status.volumes().ifKnown().stream())
        .filter(known -> known.keySet().containsAll(volumes))
        .findFirst();
  }

  private static boolean hasQuorum(NodeStatus status) {
    return status.pool().ifKnown().filter(NodeOutageSafetyCheck::hasQuorum).isPresent();
  }

  private static boolean hasQuorum(GlusterPool pool) {
    long connected =
        pool.peers().values().stream()
            .filter(peer -> peer.connection() == GlusterPeer.Connection.CONNECTED)
            .filter(peer -> peer.state() == GlusterPeer.State.IN_CLUSTER)
            .count();
    return 1 + connected > (1 + pool.peers().size()) / 2;
  }

  private static void checkVolume(
      GlusterVolume volume, PeerId peer, NodeName node, List<String> reasons) {
    if (volume.bricks().stream().noneMatch(brick -> brick.host().equals(peer))) {
      return;
    }
    long healthy =
        volume.bricks().stream()
            .filter(brick -> !brick.host().equals(peer) && brick.isOnline())
            .count();
    if (healthy <= volume.bricks().size() / 2) {
      reasons.add(
          "without %s, only %s of %s bricks of volume %s are online"
              .formatted(node, healthy, volume.bricks().size(), volume.name()));
    }
    if (!isOnlyOfflineBrick(volume, peer)) {
      checkHeals(volume, reasons);
    }
  }

  /** If only this peer's brick is offline, all pending heals are for that brick. */
  private static boolean isOnlyOfflineBrick(GlusterVolume volume, PeerId peer) {
    return volume.bricks().stream()
        .allMatch(brick -> brick.isOnline() != brick.host().equals(peer));
  }

  private static void checkHeals(GlusterVolume volume, List<String> reasons) {
    switch (volume.pendingHeals()) {
      case Fact.Known<Integer>(Integer pending) when pending == 0 -> {}
      case Fact.Known<Integer>(Integer pending) ->
          reasons.add(
              pending == 1
                  ? "1 file of volume " + volume.name() + " is pending heal"
                  : pending + " files of volume " + volume.name() + " are pending heal");
      case Fact.Unknown<Integer>(String reason) ->
          reasons.add("the heal status of volume " + volume.name() + " is unknown: " + reason);
    }
  }
}
