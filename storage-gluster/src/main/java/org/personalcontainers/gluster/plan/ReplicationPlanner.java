package org.personalcontainers.gluster.plan;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.VolumeTask.ReplicateVolume;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.gluster.plan.VolumeContext.DirectoryState;

/**
 * Turns a local volume into a replicated one. The chosen directory becomes the only brick of a
 * Gluster volume while the services keep running. Then the mounts are switched, the existing files
 * are indexed, the other bricks are added and verified, and pinned services are released.
 */
record ReplicationPlanner(VolumeContext context, ReplicateVolume task, OperationSteps steps) {
  private static final String INDEX_JOB = "index";

  /**
   * Plans the volume's replication, if there is one. Returns the nodes that must not mount the
   * volume in the regular way yet.
   */
  static Set<NodeName> plan(VolumeContext context, PlanBuilder builder) {
    PlanningInput input = context.input();
    Optional<ReplicateVolume> task = input.ledger().unfinishedReplication(context.spec().name());
    if (task.isEmpty()) {
      return Set.of();
    }
    Optional<Operation> running =
        input.ledger().operations().unfinishedLike(task.get()).filter(Operation::isRunning);
    if (running.isEmpty()) {
      OperationSteps.start(input, builder, context.subject(), task.get());
      return Set.of();
    }
    return new ReplicationPlanner(
            context, task.get(), new OperationSteps(running.get(), input, builder))
        .plan();
  }

  /** Ends the replications that cluster.yml no longer allows. Their volumes are not planned. */
  static void failAbandoned(PlanningInput input, PlanBuilder builder) {
    for (Operation operation : input.ledger().operations().running()) {
      if (operation.task() instanceof ReplicateVolume task
          && (!input.spec().storage().volumes().containsKey(task.name())
              || (input.spec().storage().driver() == StorageSpec.Driver.LOCAL
                  && input.ledger().canCancel(task)))) {
        new OperationSteps(operation, input, builder)
            .fail("cluster.yml no longer lists volume " + task.name() + " as replicated");
      }
    }
  }

  private Set<NodeName> plan() {
    Set<NodeName> all = input().spec().nodes().keySet();
    if (input().ledger().volumes().get(task.name()) instanceof VolumeRecord.Local local) {
      convert(local);
      return all;
    }
    if (!(input().ledger().volumes().get(task.name()) instanceof VolumeRecord.Created created)) {
      steps.fail("volume " + task.name() + " no longer exists");
      return all;
    }
    if (!isIndexed(created)) {
      List<NodeName> remaining =
          task.directories().keySet().stream()
              .filter(node -> all.contains(node) && !hasVolumeMounted(node))
              .toList();
      if (remaining.isEmpty()) {
        index(created);
        return Set.of();
      }
      switchMounts(created, remaining);
      return remaining.contains(task.source()) ? all : Set.copyOf(remaining);
    }
    if (input().spec().storage().driver() != StorageSpec.Driver.GLUSTER) {
      steps.waitFor(
          new Reason.NeedsOperator(
              "the volume is already converted, but cluster.yml sets the local driver",
              "set storage: {driver: gluster} in cluster.yml, and remove replicas: 1 if it is set"));
    } else if (BrickChangePlanner.converge(context, steps) && unpinServices()) {
      steps.succeed(result(created));
    }
    return Set.of();
  }

  private void convert(VolumeRecord.Local local) {
    BrickLocation directory = local.created().get(task.source());
    if (directory == null || !input().spec().nodes().containsKey(task.source())) {
      steps.fail("node " + task.source() + " no longer has the volume's directory");
      return;
    }
    steps.progress(
        "creating a Gluster volume from " + BrickLocation.describe(List.of(directory)), 0, 0);
    Optional<String> blocker = findBlocker(directory);
    Optional<GlusterVolume> actual = context.pool().volume(task.source(), task.name());
    if (blocker.isPresent()) {
      steps.waitFor(blocker.get());
    } else if (actual
        .filter(
            volume -> !volume.bricks().stream().allMatch(brick -> context.isAt(brick, directory)))
        .isPresent()) {
      steps.fail(
          "Gluster already has a volume "
              + task.name()
              + " with other bricks; if an earlier attempt was canceled, choose the same node again with --from");
    } else if (actual.filter(volume -> volume.state() == GlusterVolume.State.STARTED).isPresent()
        && context.directoryAt(directory) instanceof DirectoryState.InUse) {
      steps.add(
          new WriteLedger(
              new LedgerEntry.DirectoryConverted(task.name(), task.source(), actual.get().id())));
    } else {
      steps.add(
          new VolumeStep.ConvertDirectory(
              task.source(),
              task.name(),
              directory,
              VolumeOptions.forNewVolume(input(), task.name())));
    }
  }

  private Optional<String> findBlocker(BrickLocation directory) {
    PoolView pool = context.pool();
    if (!pool.isFullyConnected() || !pool.allReportedVolumes()) {
      return Optional.of("all Gluster nodes to be connected to each other");
    }
    return context.hasMarker(directory)
        ? pool.commandBlocker()
        : Optional.of(
            "the disk with " + directory.path() + " to be mounted on " + directory.node());
  }

  /** Further bricks are recorded only after the files were indexed. */
  private boolean isIndexed(VolumeRecord.Created created) {
    return created.allBricks().count() > 1
        || input()
            .status(task.source())
            .flatMap(status -> status.job(steps.operation().job(INDEX_JOB)))
            .filter(JobStatus.Succeeded.class::isInstance)
            .isPresent();
  }

  private void index(VolumeRecord.Created created) {
    String phase = "indexing the existing files";
    if (mount(task.source()).filter(MountStatus::isResponsive).isEmpty()) {
      steps.progress(phase, 0, 0);
    } else {
      var job = new BackgroundJob.LookUpFiles(task.name(), created.bricks().getFirst().path());
      steps.awaitJob(phase, task.source(), INDEX_JOB, job);
    }
  }

  /**
   * The other nodes unmount their directories first, so that a restarted service cannot move to one
   * of them. They mount the volume last, because no client may use it while containers write to the
   * brick directly.
   */
  private void switchMounts(VolumeRecord.Created created, List<NodeName> remaining) {
    steps.progress("restarting the services that use the volume", 0, 0);
    List<NodeName> servers = BrickNodeSelector.of(input(), context.spec());
    Optional<Reason> blocker =
        MountPlanner.findBlocker(context, created)
            .or(() ->
                remaining.stream()
                    .flatMap(node -> findBlocker(node, servers).stream())
                    .findFirst());
    if (blocker.isPresent()) {
      steps.waitFor(blocker.get());
      return;
    }
    List<NodeName> mounted =
        remaining.stream()
            .filter(node -> !node.equals(task.source()) && hasDirectoryMounted(node))
            .toList();
    if (!remaining.contains(task.source())) {
      remaining.forEach(node -> switchMount(node, servers));
    } else if (mounted.isEmpty()) {
      switchMount(task.source(), servers);
    } else {
      mounted.forEach(node ->
          steps.add(
              new MountStep.UnmountDirectory(
                  node, task.name(), context.spec().mount(), directory(node))));
    }
  }

  private Optional<Reason> findBlocker(NodeName node, List<NodeName> servers) {
    Optional<NodeStatus> status =
        input().status(node).filter(known -> known.mounts().ifKnown().isPresent());
    return status.isEmpty()
        ? Optional.of(new Reason.Prerequisite(node + " to report its mounts"))
        : new MountPrerequisites(context, servers).findBlocker(status.get());
  }

  private void switchMount(NodeName node, List<NodeName> servers) {
    steps.add(
        new MountStep.SwitchMount(
            node, task.name(), context.spec().mount(), directory(node), servers));
  }

  /** Returns true once no service is pinned only because of this volume. */
  private boolean unpinServices() {
    Optional<PlanningInput.SwarmView> swarm = input().swarm();
    Optional<SortedMap<StackName, StackStatus>> stacks =
        swarm.flatMap(view -> view.cluster().stacks().ifKnown());
    boolean done = stacks.isPresent();
    for (Map.Entry<StackName, StackStatus> stack : stacks.orElseGet(TreeMap::new).entrySet()) {
      for (Map.Entry<ServiceName, ServiceStatus> service : stack.getValue().services().entrySet()) {
        if (service.getValue().pinnedTo().filter(this::isShared).isPresent()
            && !wouldRunAgain(service.getValue())) {
          done = false;
          unpin(swarm.orElseThrow(), stack.getKey(), service.getKey(), service.getValue());
        }
      }
    }
    if (!done) {
      steps.progress("releasing pinned services", 0, 0);
    }
    return done;
  }

  /** Any change makes swarm repeat a job, or a service whose tasks have completed. */
  private static boolean wouldRunAgain(ServiceStatus service) {
    return service.replicas().filter(replicas -> service.desired() >= replicas).isEmpty();
  }

  /** A change during an update would make swarm lose its rollback target. */
  private void unpin(
      PlanningInput.SwarmView swarm, StackName stack, ServiceName name, ServiceStatus service) {
    if (service.rollout() == ServiceStatus.Rollout.UPDATING
        || service.rollout() == ServiceStatus.Rollout.ROLLING_BACK) {
      steps.waitFor("the update of service " + stack + "_" + name + " to finish");
    } else {
      steps.add(new SwarmStep.UnpinService(swarm.via(), swarm.cluster().id(), stack, name));
    }
  }

  private boolean isShared(List<HostPath> paths) {
    List<VolumeSpec> used =
        input().spec().storage().volumes().values().stream()
            .filter(volume -> paths.stream().anyMatch(path -> path.isWithin(volume.mount())))
            .toList();
    return used.contains(context.spec())
        && used.stream()
            .noneMatch(volume ->
                input().ledger().volumes().get(volume.name()) instanceof VolumeRecord.Local);
  }

  private String result(VolumeRecord.Created created) {
    String kept =
        task.directories().entrySet().stream()
            .filter(directory -> !directory.getKey().equals(task.source()))
            .map(directory -> directory.getKey() + ":" + directory.getValue())
            .collect(joining(", "));
    return "volume %s is replicated on %s, and the checksums match%s"
        .formatted(
            task.name(),
            created.bricks().stream().map(brick -> brick.node().value()).collect(joining(", ")),
            kept.isEmpty()
                ? ""
                : "; these directories are no longer used and were not deleted: " + kept);
  }

  private boolean hasVolumeMounted(NodeName node) {
    return mount(node)
        .map(MountStatus::source)
        .equals(Optional.of(new MountStatus.Source.Volume(task.name())));
  }

  private boolean hasDirectoryMounted(NodeName node) {
    return mount(node)
        .map(MountStatus::source)
        .equals(Optional.of(new MountStatus.Source.Directory(directory(node))));
  }

  private Optional<MountStatus> mount(NodeName node) {
    return input()
        .known(node, NodeStatus::mounts)
        .map(mounts -> mounts.get(context.spec().mount()));
  }

  private HostPath directory(NodeName node) {
    return Objects.requireNonNull(task.directories().get(node));
  }

  private PlanningInput input() {
    return context.input();
  }
}
