package org.personalcontainers.lab.sim;

import java.util.SortedSet;
import java.util.function.Consumer;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.lab.sim.Scenario.Trigger;
import org.personalcontainers.lab.sim.world.SimDaemon;
import org.personalcontainers.lab.sim.world.World;

/** An external event in a scenario. Times are in milliseconds. */
sealed interface ScenarioEvent {
  /** The network is unreliable for a while. */
  record LossyNetwork(
      SimNetwork.MessageFault fault, double probability, long maxDelay, long duration)
      implements ScenarioEvent {}

  record Partition(SortedSet<NodeName> side, long duration) implements ScenarioEvent {}

  /** The power fails just before or after the n-th effect from now. */
  record Crash(NodeName node, Edge edge, int effect, long downtime) implements ScenarioEvent {}

  record PowerCut(NodeName node, long downtime) implements ScenarioEvent {}

  /** A node fails and is never repaired. */
  record PermanentFailure(NodeName node) implements ScenarioEvent {}

  /** The operator recovers on the survivor, and gives up the lost nodes. */
  record Recovered(NodeName survivor, SortedSet<NodeName> lost) implements ScenarioEvent {}

  /** A majority fails at once. The nodes return with their swarm and Gluster state. */
  record MajorityLost(SortedSet<NodeName> nodes, long downtime) implements ScenarioEvent {}

  /** A node is cut off from the managers and the swarm, and still reaches the bricks. */
  record OnlyStorageReachable(NodeName node, long duration) implements ScenarioEvent {}

  /** A node is suspended. It then continues with its devices and with the jobs that it had. */
  record Frozen(NodeName node, long duration) implements ScenarioEvent {}

  /** A node is reinstalled and keeps its brick disk. */
  record SystemDiskWiped(NodeName node, long downtime) implements ScenarioEvent {}

  /** The block volumes of a node become read-only. */
  record IoError(NodeName node) implements ScenarioEvent {}

  record Filled(BlockVolumeName volume, long usedBytes) implements ScenarioEvent {}

  /** A fixed scenario changes or inspects the machines directly. */
  record Scripted(Consumer<World> action) implements ScenarioEvent {}

  /** The operator deploys, stops or removes a stack. */
  record StackChanged(StackName stack, DesiredStack desired) implements ScenarioEvent {}

  record PowerCutAll(long downtime) implements ScenarioEvent {}

  record Reboot(NodeName node) implements ScenarioEvent {}

  record DisksWiped(NodeName node, long downtime) implements ScenarioEvent {}

  record BricksWiped(NodeName node, long downtime) implements ScenarioEvent {}

  record BrickDiskLate(NodeName node, long downtime, long delay) implements ScenarioEvent {}

  /** A disk image is taken now and restored later. */
  record OldImage(NodeName node, Restore restore) implements ScenarioEvent {}

  /** Like {@link OldImage}, on the current leader's node. */
  record OldManagerImage(Restore restore) implements ScenarioEvent {}

  record DaemonUnresponsive(NodeName node, SimDaemon daemon, long duration)
      implements ScenarioEvent {}

  record WrongClock(NodeName node, long downtime, long duration) implements ScenarioEvent {}

  record AgentStalled(NodeName node, long duration) implements ScenarioEvent {}

  record AgentRestarted(NodeName node) implements ScenarioEvent {}

  record LeaderKilled() implements ScenarioEvent {}

  /** The leader pauses between its last lease check and dispatching its steps. */
  record LeaderPaused(long duration) implements ScenarioEvent {}

  record CommitsUnknown(long duration) implements ScenarioEvent {}

  /** Jobs on the node are slow, so they can outlive the leader. */
  record SlowJobs(NodeName node, long duration) implements ScenarioEvent {}

  /** A process or node is killed at a crash point and restarts shortly afterwards. */
  record Killed(CrashInjector.CrashPoint moment, CrashInjector.Victim victim)
      implements ScenarioEvent {}

  record SecondBootstrap(NodeName at) implements ScenarioEvent {}

  record ManualChange(NodeName node, Change change) implements ScenarioEvent {}

  /** The operator edits the spec. */
  record Edited(SpecEdit edit) implements ScenarioEvent {}

  /** The operator replicates a local volume with the files of the source. */
  record Replicated(VolumeName volume, NodeName source) implements ScenarioEvent {}

  /** The operator starts an operation, unless another one is in the way. */
  record OperationRequested(OperationTask task) implements ScenarioEvent {}

  /** The operator grants all pending approvals. */
  record Approved() implements ScenarioEvent {}

  /**
   * The image is restored when it has reached the age and the trigger fires. The node is off for
   * the downtime.
   */
  record Restore(long age, Trigger trigger, long downtime) {}

  /** Whether the power fails before or after the effect. */
  enum Edge {
    BEFORE,
    AFTER
  }

  /** A manual change that affects a node. */
  enum Change {
    LABELS_REMOVED,
    DEMOTED,
    HOSTS_EDITED,
    FIREWALL_REMOVED,
    NETWORK_DELETED,
    VOLUME_STOPPED,
    UNMOUNTED,
    TREE_REMOVED,
    MOUNT_CRASHED,
    BRICKS_CRASHED,
    GLUSTERD_CRASHED,
    HANDSHAKE_INTERRUPTED,
    DOCKER_RESTARTED,
    MOUNT_SLOW
  }
}
