package org.personalcontainers.core.operation;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.OperationScope.OfVolume;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.SortedCopies;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.spec.VolumeName;

/** What an operation does: its type, targets and parameters. It is stored in the ledger. */
public sealed interface OperationTask {
  /** Returns an imperative phrase, such as "delete volume media". */
  String description();

  default OperationScope scope() {
    return switch (this) {
      case HealFiles task -> new OfVolume(task.name());
      case ResolveSplitBrain task -> new OfVolume(task.name());
      case DeleteVolume task -> new OfVolume(task.name());
      case ReplicateVolume task -> new OfVolume(task.name());
      case ChangeBricks task -> new OfVolume(task.name());
      case MoveBlockVolume task -> new OperationScope.OfStack(task.stack());
      case MoveData task -> new OperationScope.OfStack(task.stack());
      case PrepareVolume task -> new OperationScope.OfStack(task.stack());
      case ResolveCopies task -> new OperationScope.OfStack(task.stack());
      case PullImages task -> new OperationScope.OfStack(task.stack());
      case VerifyCopies _ -> new OperationScope.OfCopies();
      case DeleteData task ->
          task.stack()
              .<OperationScope>map(OperationScope.OfStack::new)
              .orElse(new OperationScope.OfData(task.locations().getFirst()));
      case Backup task ->
          task.action()
              .stack()
              .<OperationScope>map(OperationScope.OfStack::new)
              .orElse(new OperationScope.OfRepository());
      case ReplaceNode task -> new OperationScope.OfNode(task.oldNode());
      case MaintainNodes _ -> new OperationScope.OfEachNode();
      case Rebalance _ -> new OperationScope.OfTasks();
      case SelfTest _ -> new OperationScope.OfSelfTest();
      case ShutDown _ -> new OperationScope.OfPower();
      case SwitchStorageTls _, RecoverCluster _ -> new OperationScope.OfCluster();
    };
  }

  /** Returns the volume, if that is the scope. */
  default Optional<VolumeName> volume() {
    return scope() instanceof OfVolume(VolumeName name) ? Optional.of(name) : Optional.empty();
  }

  /** Returns the stack that must not run in the task's current phase. */
  default Optional<StackName> stoppedStack() {
    return switch (this) {
      case MoveData move when move.phase() != DataTask.Phase.PREPARING -> Optional.of(move.stack());
      case ResolveCopies task -> Optional.of(task.stack());
      case Backup(var action, var progress) ->
          progress.filter(BackupProgress::stopsStack).flatMap(_ -> action.stack());
      default -> Optional.empty();
    };
  }

  /** Returns whether the other task has the same type and scope. */
  default boolean isLike(OperationTask other) {
    return getClass().equals(other.getClass()) && scope().equals(other.scope());
  }

  /** Returns whether the user can cancel it now. Canceling stops its jobs and undoes nothing. */
  default boolean cancelable(Ledger ledger) {
    return switch (this) {
      case HealFiles _, ResolveSplitBrain _, DeleteVolume _, ChangeBricks _, ReplaceNode _ -> true;
      case MoveBlockVolume _, DataTask _, Backup _, Rebalance _, VerifyCopies _ -> true;
      case PrepareVolume _, PullImages _ -> true;
      case ShutDown task -> task.isReversible();
      case MaintainNodes task -> task.phase() != MaintainNodes.Phase.INSTALL;
      case ReplicateVolume task -> ledger.volumes().get(task.name()) instanceof VolumeRecord.Local;
      // In the last phase, canceling only starts the services without waiting for all mounts.
      case SwitchStorageTls task -> ledger.usesStorageTls() == task.enabled();
      case RecoverCluster _ -> false;
      // It must delete its volume. Each of its checks has a time limit.
      case SelfTest _ -> false;
    };
  }

  /**
   * Returns whether a planner needs an approval to start it. Prefer this to an approval for a later
   * step, which the user may have to wait hours for.
   */
  default boolean needsApproval() {
    return false;
  }

  /** Turns TLS on or off for all of Gluster. */
  record SwitchStorageTls(boolean enabled) implements OperationTask {
    @Override
    public String description() {
      return "turn storage TLS "
          + (enabled ? "on" : "off")
          + " (the services that use a replicated volume stop for about a minute)";
    }

    @Override
    public boolean needsApproval() {
      return true;
    }
  }

  /** Returns the task without large parameters that a finished operation does not need. */
  default OperationTask forHistory() {
    return this;
  }

  /**
   * Heals a volume and waits until no file is pending.
   *
   * @param full whether to check all files, and not only those that Gluster knows to be outdated
   */
  record HealFiles(VolumeName name, boolean full) implements OperationTask {
    @Override
    public String description() {
      return (full ? "fully heal volume " : "heal volume ") + name;
    }
  }

  /**
   * Saves the versions of files in split-brain that are not kept, and then overwrites them.
   *
   * @param saveAs the name of the directory for the saved versions
   */
  record ResolveSplitBrain(VolumeName name, String saveAs, List<SplitBrainChoice> files)
      implements OperationTask {
    public ResolveSplitBrain {
      files = List.copyOf(files);
    }

    @Override
    public String description() {
      return "resolve split-brain in volume " + name;
    }

    @Override
    public OperationTask forHistory() {
      return new ResolveSplitBrain(name, saveAs, List.of());
    }
  }

  /** Deletes a volume that is no longer in the spec, with all its data. */
  record DeleteVolume(VolumeName name) implements OperationTask {
    @Override
    public String description() {
      return "delete volume " + name;
    }
  }

  /**
   * Enlarges a block volume for a client that copies files, and keeps it attached while its stack
   * is stopped. It ends when the client no longer renews it.
   *
   * @param sizeBytes the size that the volume must reach; 0 if it is large enough
   */
  record PrepareVolume(
      StackName stack, BlockVolumeName name, BlockVolumeGroup group, long sizeBytes, long renewals)
      implements OperationTask {
    public PrepareVolume renewed(long wantedBytes) {
      return new PrepareVolume(stack, name, group, Math.max(sizeBytes, wantedBytes), renewals + 1);
    }

    @Override
    public String description() {
      return "prepare volume " + name + " for copying files";
    }
  }

  /**
   * Pulls the new images of a running stack, and then deploys its pending revision.
   *
   * @param backsUp whether a backup comes in between
   * @param backup that backup's operation, once it has started
   */
  record PullImages(
      StackName stack, List<Pull> pulls, boolean backsUp, Optional<OperationId> backup)
      implements OperationTask {
    public PullImages {
      pulls = List.copyOf(pulls);
    }

    /** An image and the nodes that lacked it. */
    public record Pull(ImageReference image, SortedSet<NodeName> nodes) {}

    public PullImages followedBy(OperationId operation) {
      return new PullImages(stack, pulls, backsUp, Optional.of(operation));
    }

    @Override
    public OperationTask forHistory() {
      return new PullImages(stack, List.of(), backsUp, backup);
    }

    @Override
    public String description() {
      return "pull the new images of stack " + stack;
    }
  }

  /** Attaches a block volume, and the volumes that must be with it, on another node. */
  record MoveBlockVolume(StackName stack, BlockVolumeName name, NodeName node)
      implements OperationTask {
    @Override
    public String description() {
      return "move volume " + name + " to " + node;
    }
  }

  /**
   * Compares the copies of block volumes, one shard after the other.
   *
   * @param position where the next leader continues
   */
  record VerifyCopies(List<BlockVolumeName> volumes, Cursor position) implements OperationTask {
    public VerifyCopies {
      volumes = List.copyOf(volumes);
    }

    public VerifyCopies(List<BlockVolumeName> volumes) {
      this(volumes, new Cursor(0, 0, 0));
    }

    /**
     * The next shard to compare.
     *
     * @param shards the number of shards of this volume; 0 until the first one is compared
     */
    public record Cursor(int volume, int shard, int shards) {}

    @Override
    public String description() {
      return "verify the copies of "
          + (volumes.size() == 1
              ? "volume " + volumes.getFirst()
              : volumes.size() + " block volumes");
    }
  }

  /**
   * Saves all copies of the shards that differ, and then replaces them with the one on a node. The
   * stack is stopped until the operation ends.
   *
   * @param saveAs the name of the directory for the saved copies
   */
  record ResolveCopies(
      StackName stack,
      BlockVolumeName name,
      SortedSet<Integer> shards,
      BrickLocation keep,
      String saveAs,
      Phase phase)
      implements DataTask {
    public ResolveCopies {
      shards = SortedCopies.copy(shards);
    }

    public HostPath saveDirectory(BrickLocation brick) {
      return new HostPath(SplitBrainChoice.saveDirectory(brick.path(), saveAs));
    }

    @Override
    public List<DataLocation> locations() {
      return List.of(new DataLocation.Block(name));
    }

    @Override
    public DataTask withPhase(Phase next) {
      return new ResolveCopies(stack, name, shards, keep, saveAs, next);
    }

    @Override
    public String description() {
      return "repair volume " + name + " from the copy on " + keep.node();
    }
  }

  /** A task whose phase is in the ledger, because other planners depend on it. */
  sealed interface DataTask extends OperationTask {
    /** The phases, in order. */
    enum Phase {
      /** No data is changed yet. */
      PREPARING,
      WORKING,
      /** The leader updates the stack's documents, and ends the operation in the same commit. */
      COMMITTING
    }

    Phase phase();

    DataTask withPhase(Phase next);

    /** Returns all data that the task reads, writes or deletes. */
    List<DataLocation> locations();
  }

  /**
   * Copies a stack's data and makes the stack use the copy. The stack is stopped from the second
   * phase until the operation ends. It changes only when the operation succeeds.
   *
   * @param name the name under which the stack's documents record the data
   * @param copies two if the data gets to another node's disk through the shared volume
   * @param limitBytes the size limit of the block volume, if one is involved
   * @param node the node to which a new block volume moves afterwards
   */
  record MoveData(
      StackName stack,
      String name,
      List<Copy> copies,
      long limitBytes,
      Optional<NodeName> node,
      Phase phase)
      implements DataTask {
    public MoveData {
      copies = List.copyOf(copies);
    }

    /** A copy and the node that makes it. */
    public record Copy(NodeName node, DataLocation from, DataLocation to) {}

    @Override
    public List<DataLocation> locations() {
      return copies.stream().flatMap(copy -> Stream.of(copy.from(), copy.to())).toList();
    }

    public DataLocation source() {
      return copies.getFirst().from();
    }

    public DataLocation target() {
      return copies.getLast().to();
    }

    @Override
    public DataTask withPhase(Phase next) {
      return new MoveData(stack, name, copies, limitBytes, node, next);
    }

    @Override
    public String description() {
      return "move " + source().description() + " to " + target().description();
    }
  }

  /**
   * Deletes data that no stack uses.
   *
   * @param stack the stack that had the data; it cannot be deployed during the operation
   * @param via the node that deletes the images of block volumes
   */
  record DeleteData(
      Optional<StackName> stack, List<DataLocation> locations, NodeName via, Phase phase)
      implements DataTask {
    public DeleteData {
      locations = List.copyOf(locations);
    }

    @Override
    public DataTask withPhase(Phase next) {
      return new DeleteData(stack, locations, via, next);
    }

    @Override
    public String description() {
      return locations.stream()
          .map(DataLocation::description)
          .collect(Collectors.joining(", ", "delete ", ""));
    }
  }

  /**
   * Uses the backup repository. These operations wait in a queue.
   *
   * @param progress empty until it is the operation's turn
   */
  record Backup(BackupAction action, Optional<BackupProgress> progress) implements OperationTask {
    public Backup(BackupAction action) {
      this(action, Optional.empty());
    }

    /** How urgent the operation is, in ascending order. */
    public enum Priority {
      ROUTINE,
      /** An update waits for this backup. */
      UPDATE,
      RESTORE
    }

    public Priority priority() {
      return switch (action) {
        case BackupAction.Restore _, BackupAction.RestoreFile _ -> Priority.RESTORE;
        case BackupAction.BackUp it when it.deploys().isPresent() -> Priority.UPDATE;
        default -> Priority.ROUTINE;
      };
    }

    public boolean hasBegun() {
      return progress.isPresent();
    }

    /** Returns the name of the next job. It differs from those of an interrupted attempt. */
    public String jobName() {
      String stage =
          action instanceof BackupAction.Restore restore ? restore.stage().name() : "job";
      return stage.toLowerCase(Locale.ROOT)
          + progress
              .map(it ->
                  "-"
                      + it.results().size()
                      + "-"
                      + Long.toString(it.startedAt().toEpochMilli(), 36))
              .orElse("");
    }

    /** Returns whether the operation is about to change the stack's revision. */
    public boolean changesStack() {
      return action instanceof BackupAction.Restore
          || (action instanceof BackupAction.BackUp backUp && backUp.deploys().isPresent());
    }

    /** Only a restore that writes takes over from one that has written. */
    @Override
    public boolean isLike(OperationTask other) {
      return OperationTask.super.isLike(other)
          && ((Backup) other).action.getClass().equals(action.getClass())
          && (writes() || !((Backup) other).writes());
    }

    /** Returns whether this is a restore that has begun to change data. */
    public boolean writes() {
      return action instanceof BackupAction.Restore restore
          && restore.stage() == BackupAction.Restore.Stage.WRITE;
    }

    @Override
    public String description() {
      return action.description();
    }

    @Override
    public OperationTask forHistory() {
      return new Backup(action);
    }
  }

  /**
   * Makes the swarm and the volumes work without the lost nodes. The running operation is the
   * operator's approval of the forced steps.
   *
   * @param survivors the remaining nodes, starting with the one that has the recovered Raft store
   */
  record RecoverCluster(List<NodeName> survivors, SortedSet<NodeName> lostNodes)
      implements OperationTask {
    public RecoverCluster {
      survivors = List.copyOf(survivors);
      lostNodes = SortedCopies.copy(lostNodes);
      if (survivors.isEmpty()) {
        throw new IllegalArgumentException("a recovery requires a surviving node");
      }
    }

    @Override
    public String description() {
      return lostNodes.isEmpty()
          ? "recover the cluster"
          : lostNodes.stream()
              .map(NodeName::value)
              .collect(Collectors.joining(", ", "recover the cluster without ", ""));
    }
  }

  /**
   * Turns a local volume into a replicated one. The running operation is the operator's approval of
   * one restart of the services that use it.
   *
   * @param source the node whose directory becomes the first brick
   * @param directories each node's local directory; none of them is deleted
   */
  record ReplicateVolume(
      VolumeName name, NodeName source, SortedMap<NodeName, HostPath> directories)
      implements OperationTask {
    public ReplicateVolume {
      directories = SortedCopies.copy(directories);
    }

    /**
     * Returns the task of the volume's latest replication, unless it has succeeded or was canceled.
     */
    public static Optional<ReplicateVolume> unfinished(Ledger ledger, VolumeName volume) {
      return ledger.operations().unfinished().reversed().stream()
          .filter(operation ->
              operation.task() instanceof ReplicateVolume task && task.name.equals(volume))
          .findFirst()
          .filter(operation ->
              operation.isRunning()
                  || (operation.state() == Operation.State.FAILED
                      && ledger.volumes().get(volume) instanceof VolumeRecord.Created))
          .map(operation -> (ReplicateVolume) operation.task());
    }

    @Override
    public String description() {
      return "replicate volume " + name;
    }
  }

  /**
   * Adds, moves and removes bricks until the volume matches the spec.
   *
   * @param before the bricks at the start, to report the directories that are no longer used
   */
  record ChangeBricks(VolumeName name, List<BrickLocation> before) implements OperationTask {
    public ChangeBricks {
      before = List.copyOf(before);
    }

    @Override
    public String description() {
      return "change the bricks of volume " + name;
    }
  }

  /**
   * Moves the bricks of a node to another node, and then removes the node from the cluster.
   *
   * @param bricks the old node's bricks at the start
   */
  record ReplaceNode(NodeName oldNode, NodeName newNode, List<BrickLocation> bricks)
      implements OperationTask {
    public ReplaceNode {
      bricks = List.copyOf(bricks);
    }

    @Override
    public String description() {
      return "replace node " + oldNode + " with " + newNode;
    }
  }

  /**
   * Reboots or upgrades one node at a time.
   *
   * @param version the version of Personal Containers to install; empty until the first node has
   *     found the newest one
   * @param schema the version of the stored state, which that version must support
   * @param accepted the findings that do not stop it, each as its code and its subject
   */
  record MaintainNodes(
      Work work,
      Optional<String> version,
      int schema,
      List<String> accepted,
      List<NodeName> nodes,
      Position position)
      implements OperationTask {
    public MaintainNodes {
      accepted = List.copyOf(accepted);
      nodes = List.copyOf(nodes);
    }

    /** What happens on each node. */
    public enum Work {
      REBOOT,
      /** Only Personal Containers. */
      UPGRADE,
      /** All other packages. */
      UPGRADE_OS,
      UPGRADE_ALL;

      public boolean upgradesProduct() {
        return this == UPGRADE || this == UPGRADE_ALL;
      }

      public boolean upgradesOs() {
        return this == UPGRADE_OS || this == UPGRADE_ALL;
      }
    }

    /** The phases of each node, in order. The last one follows the last node. */
    public enum Phase {
      DOWNLOAD,
      CHECK,
      DRAIN,
      INSTALL,
      REBOOT,
      VERIFY,
      HEAL,
      MIGRATE
    }

    /**
     * How far the operation has come.
     *
     * @param bootId the node's boot ID when the phase began
     */
    public record Position(int index, MaintainNodes.Phase phase, Optional<String> bootId) {
      public static Position startOf(int index) {
        return new Position(index, MaintainNodes.Phase.DOWNLOAD, Optional.empty());
      }
    }

    public NodeName node() {
      return nodes.get(position.index);
    }

    public MaintainNodes.Phase phase() {
      return position.phase;
    }

    /** Returns whether the current node must run no tasks. */
    public boolean drains() {
      return phase().compareTo(MaintainNodes.Phase.DRAIN) >= 0
          && phase().compareTo(MaintainNodes.Phase.VERIFY) <= 0;
    }

    /** A reboot does not complete a failed upgrade. */
    @Override
    public boolean isLike(OperationTask other) {
      return other instanceof MaintainNodes task
          && (work == Work.REBOOT) == (task.work == Work.REBOOT);
    }

    public boolean isPending(NodeName node) {
      return nodes.indexOf(node) > position.index;
    }

    public MaintainNodes at(Position next) {
      return new MaintainNodes(work, version, schema, accepted, nodes, next);
    }

    public MaintainNodes at(MaintainNodes.Phase next, Optional<String> bootId) {
      return at(new Position(position.index, next, bootId));
    }

    public MaintainNodes withVersion(String found) {
      return new MaintainNodes(work, Optional.of(found), schema, accepted, nodes, position);
    }

    @Override
    public String description() {
      String where = nodes.size() == 1 ? node().value() : "all nodes";
      String product = "install Personal Containers " + version.orElse("updates");
      return switch (work) {
        case REBOOT -> "reboot " + where;
        case UPGRADE -> product + " on " + where;
        case UPGRADE_OS -> "install OS updates on " + where;
        case UPGRADE_ALL -> product + " and OS updates on " + where;
      };
    }
  }

  /** Replaces the tasks of one service after the other, so that swarm places them again. */
  record Rebalance(List<Service> services) implements OperationTask {
    public Rebalance {
      services = List.copyOf(services);
    }

    /** A service. It is done when its version has changed. */
    public record Service(StackName stack, ServiceName name, long version) {
      @Override
      public String toString() {
        return stack + "_" + name;
      }
    }

    @Override
    public String description() {
      return services.stream()
          .map(Service::toString)
          .collect(Collectors.joining(", ", "spread the tasks of ", ""));
    }
  }

  /**
   * Stops all stacks and powers off the nodes. It keeps running until the cluster has started
   * again.
   *
   * @param timeoutSeconds how long the containers may take to stop
   * @param bootIds a node is powered off only while it has this boot ID
   * @param problems what the earlier phases did not complete
   */
  record ShutDown(
      int timeoutSeconds,
      ShutDown.Phase phase,
      SortedMap<NodeName, String> bootIds,
      List<String> problems)
      implements OperationTask {
    public ShutDown {
      bootIds = SortedCopies.copy(bootIds);
      problems = List.copyOf(problems);
    }

    /**
     * The phases, in order. All bricks run until all nodes have unmounted, so none misses a write.
     */
    public enum Phase {
      STOP,
      DETACH,
      UNMOUNT,
      POWER_OFF
    }

    /** A node that has begun to unmount powers off even without a leader. */
    public boolean isReversible() {
      return phase.compareTo(ShutDown.Phase.UNMOUNT) < 0;
    }

    @Override
    public String description() {
      return "shut down the cluster";
    }
  }

  /**
   * Measures the nodes, and moves a temporary block volume across them.
   *
   * @param name random, so that it is never the name of a stack's volume
   * @param index the position of the current check
   * @param files the number of files that are synced to the volume
   */
  record SelfTest(
      BlockVolumeName name,
      List<Check> checks,
      int index,
      int files,
      List<DiagnosticResult> results)
      implements OperationTask {
    /** The owner of the volume in the ledger. */
    public static final StackName STACK = new StackName("pcctl-selftest");

    public SelfTest {
      checks = List.copyOf(checks);
      results = List.copyOf(results);
    }

    /** What a check does. */
    public enum Type {
      MACHINE,
      DISK,
      NETWORK,
      VOLUME,
      CLEANUP
    }

    /** One check on one node. */
    public record Check(Type type, NodeName node) {
      public String name() {
        return type.name().toLowerCase(Locale.ROOT);
      }
    }

    public Check current() {
      return checks.get(index);
    }

    public BlockVolumeGroup group() {
      return new BlockVolumeGroup(
          new TreeMap<>(Map.of(name, 4 * BlockVolumeName.SHARD_BYTES)), new TreeSet<>(), List.of());
    }

    public String jobName() {
      return "check-" + index;
    }

    /** Records the result of the current check, and continues with the next one. */
    public SelfTest with(DiagnosticResult result) {
      boolean wrote =
          current().type() == Type.VOLUME && result.outcome() == DiagnosticResult.Outcome.PASSED;
      return new SelfTest(
          name,
          checks,
          index + 1,
          wrote ? files + 1 : files,
          Stream.concat(results.stream(), Stream.of(result)).toList());
    }

    @Override
    public OperationTask forHistory() {
      return new SelfTest(name, List.of(), 0, 0, results);
    }

    @Override
    public String description() {
      return "test the disks, the network and a temporary block volume";
    }
  }
}
