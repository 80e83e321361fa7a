package org.personalcontainers.agent.executor;

import java.util.List;
import java.util.function.Supplier;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.port.BlockDevices;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.status.DirtyShards;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.NodeName;

/**
 * Executes one step on this node. It reads the current state first and returns Done if the step is
 * already applied, or Stale if the state differs from what the step expects. Steps are idempotent,
 * even after a power cut in the middle of one. Calls block as long as the daemons do; daemon
 * failures are returned as results and not thrown.
 */
public final class StepExecutor {
  private final NodeName node;
  private final HostStepExecutor host;
  private final SwarmMembershipStepExecutor membership;
  private final SwarmStepExecutor swarm;
  private final NetworkStepExecutor networks;
  private final StackStepExecutor stacks;
  private final GlusterPoolStepExecutor pool;
  private final NodeStorageStepExecutor localStorage;
  private final RecoveryStepExecutor recovery;
  private final HostSystem system;
  private final DirtyShards dirtyShards;

  /**
   * Creates an executor for one step request.
   *
   * @param payload the secret data sent with the step
   */
  public StepExecutor(
      NodeName node,
      DockerDaemon docker,
      GlusterDaemon gluster,
      HostSystem host,
      JoinTokenSource tokens,
      StepPayload payload) {
    this.node = node;
    this.host = new HostStepExecutor(host, payload);
    this.membership = new SwarmMembershipStepExecutor(docker, tokens);
    this.swarm = new SwarmStepExecutor(docker);
    this.recovery = new RecoveryStepExecutor(docker, gluster);
    this.system = host;
    this.dirtyShards = payload.dirtyShards().orElse(DirtyShards.NONE);
    this.networks = new NetworkStepExecutor(docker);
    this.stacks = new StackStepExecutor(docker, host, payload);
    this.pool = new GlusterPoolStepExecutor(node, gluster, host);
    this.localStorage = new NodeStorageStepExecutor(gluster, host);
  }

  public StepResult execute(NodeStep step) {
    if (!step.node().equals(node)) {
      return StepResults.stale(
          "the step is for node " + step.node() + ", but this node is " + node);
    }
    return switch (step) {
      case HostStep hostStep -> host.execute(hostStep);
      case BlockStep blockStep ->
          new BlockStepExecutor(system.blocks(), dirtyShards).execute(blockStep);
      case SwarmStep swarmStep -> execute(swarmStep);
      case PoolStep poolStep -> pool.execute(poolStep);
      case GlusterdStep.RestorePeer restore -> localStorage.restorePeer(restore);
      case GlusterdStep.ResetLostNode reset -> recovery.reset(reset);
      case GlusterdStep.ResetPeer reset -> localStorage.resetPeer(reset);
      case GlusterdStep.CompleteHandshake handshake -> localStorage.completeHandshake(handshake);
      case GlusterdStep.StartBrick start -> localStorage.startBrick(start);
      case StorageStep.CreateBrick create -> localStorage.createBrick(create);
      case MountStep.UnmountDirectory unmount -> localStorage.unmountDirectory(unmount);
      case MountStep.SwitchMount change -> localStorage.switchMount(change);
      case MountStep.MountVolume mount -> localStorage.mountVolume(mount);
      case MountStep.AdoptMount adopt -> localStorage.adoptMount(adopt);
      case MountStep.CompleteAdoption complete -> localStorage.completeAdoption(complete);
      case MountStep.CreateDirectories create -> localStorage.createDirectories(create);
    };
  }

  private StepResult execute(SwarmStep step) {
    return switch (step) {
      case DaemonStep.InitSwarm init -> membership.init(init);
      case DaemonStep.JoinSwarm join -> membership.join(join);
      case DaemonStep.AbandonJoin abandon -> membership.abandonJoin();
      case DaemonStep.LeaveSwarm leave -> membership.leave(leave);
      case DaemonStep.ForceNewSwarm force -> recovery.forceNewSwarm(force);
      case DaemonStep.RestartDocker restart -> membership.restartDocker();
      case SwarmStep.SetHeartbeat set -> swarm.setHeartbeat(set);
      case MemberStep.LabelNode label -> swarm.label(label);
      case MemberStep.SetAvailability set -> swarm.setAvailability(set);
      case MemberStep.PromoteNode promote -> swarm.promote(promote);
      case MemberStep.DemoteNode demote -> swarm.demote(demote);
      case MemberStep.RemoveMember remove -> swarm.remove(remove);
      case SwarmStep.CreateOverlay create -> networks.createOverlay(create);
      case SwarmStep.CreateMacvlanRange create -> networks.createRange(create);
      case SwarmStep.CreateMacvlan create -> networks.createMacvlan(create);
      case SwarmStep.DeployStack deploy -> stacks.deploy(deploy);
      case SwarmStep.RemoveStack remove -> stacks.remove(remove);
      case SwarmStep.ReplaceTasks replace -> stacks.replaceTasks(replace);
      case SwarmStep.UnpinService unpin -> stacks.unpin(unpin);
    };
  }

  /** Executes steps that change block volumes. The port checks their generations. */
  private record BlockStepExecutor(BlockDevices devices, DirtyShards dirty) {
    private static final String FREE_SPACE =
        "free up space on the brick disks, or delete unused volumes; see: pcctl volume ls";

    StepResult execute(BlockStep step) {
      return switch (step) {
        case BlockStep.AttachVolume(_, var volume, long generation, var createBytes, var saved) ->
            StepResults.from(
                devices.attach(volume, generation, createBytes, dirty, saved),
                createBytes.isPresent()
                    ? FREE_SPACE
                    : "restore it from a backup; or stop its stack, copy the image and repair it by hand"
                        + ": e2fsck -f "
                        + volume.image());
        case BlockStep.DetachVolume(_, var volume, long generation) ->
            StepResults.from(devices.detach(volume, generation));
        case BlockStep.GrowVolume(_, var volume, long generation, long sizeBytes) ->
            StepResults.from(
                devices.grow(volume, generation, sizeBytes),
                devices.resizesMountedVolumes()
                    ? FREE_SPACE
                    : "to attach it again, run pcctl stack stop and then pcctl stack start for its stack; if the bricks are full, "
                        + FREE_SPACE);
        case BlockStep.WriteBrickFence(_, BrickFence fence) ->
            StepResults.from(devices.fence(fence));
      };
    }
  }

  /** Executes the steps that recover from lost nodes. */
  private record RecoveryStepExecutor(DockerDaemon docker, GlusterDaemon gluster) {
    StepResult forceNewSwarm(DaemonStep.ForceNewSwarm step) {
      return docker
              .cluster()
              .ifKnown()
              .filter(swarm -> !swarm.id().equals(step.swarm()))
              .isPresent()
          ? StepResults.stale("this node is not a manager of swarm " + step.swarm())
          : StepResults.from(docker.forceNewCluster(step.advertise()));
    }

    StepResult reset(GlusterdStep.ResetLostNode step) {
      if (step.peer().isEmpty()) {
        return StepResults.from(docker.leave());
      }
      return StepResults.ifKnown(
          gluster.pool(),
          pool ->
              pool.self().equals(step.peer().get())
                  ? resetAll()
                  : StepResults.stale(
                      "this node has Gluster peer ID %s, expected %s"
                          .formatted(pool.self(), step.peer().get())));
    }

    /**
     * The self-heal daemon is not observed, so it is killed before the reset, which is. glusterd
     * can start it again until then.
     */
    private StepResult resetAll() {
      List<Supplier<DaemonResult>> actions =
          List.of(docker::leave, gluster::killClients, gluster::reset, gluster::killClients);
      for (Supplier<DaemonResult> action : actions) {
        DaemonResult result = action.get();
        if (!(result instanceof DaemonResult.Done)) {
          return StepResults.from(result);
        }
      }
      return StepResults.done();
    }
  }
}
