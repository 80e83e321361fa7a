package org.personalcontainers.gluster.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.json.JobResults;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.gluster.plan.VolumeContext.DirectoryState;

/**
 * Brings the bricks of a volume in line with the spec, as part of an operation. A brick is added,
 * healed and verified before the one that it supersedes is removed.
 *
 * <p>Bricks are added one at a time. Two empty bricks would outvote a single full one, and open
 * files would fail. With an even count, {@code cluster.quorum-type auto} lets the first brick break
 * ties, so no split-brain is possible.
 */
record BrickChangePlanner(BrickSet bricks, OperationSteps steps) {
  private static final int MAX_ATTEMPTS = 3;

  /**
   * Returns true once the volume has the bricks of the spec, all verified. Until then, it plans the
   * next step and reports progress.
   */
  static boolean converge(VolumeContext context, OperationSteps steps) {
    Optional<BrickSet> bricks = BrickSet.of(context);
    if (bricks.isEmpty()
        || !bricks.get().isRecorded(bricks.get().actual())
        || bricks.get().runningChange().isPresent()) {
      steps.progress("updating the bricks of volume " + context.spec().name(), 0, 0);
      bricks
          .flatMap(BrickSet::unknownBrick)
          .ifPresent(brick ->
              steps.waitFor(
                  new Reason.NeedsOperator(
                      "Gluster has a brick that the cluster did not add: " + brick.path(),
                      "undo the manual change to the volume")));
      return false;
    }
    if (bricks.get().matchesSpec()) {
      return new BrickChangePlanner(bricks.get(), steps).updateMounts();
    }
    new BrickChangePlanner(bricks.get(), steps).plan();
    return false;
  }

  /** An unreachable node keeps its servers, and is mounted again if none of them responds. */
  private boolean updateMounts() {
    List<NodeName> servers = bricks.created().bricks().stream().map(BrickLocation::node).toList();
    BackgroundJob job =
        new BackgroundJob.SetMountServers(volume(), context().spec().mount(), servers);
    String name =
        "mount-" + volume() + "-" + bricks.created().highestNumber() + "-" + servers.size();
    return steps
        .awaitJobs(
            "updating the mount units",
            context().input().spec().nodes().keySet().stream()
                .filter(node -> context().input().status(node).isPresent())
                .map(node -> new OperationSteps.NodeJob(node, name, job))
                .toList())
        .isPresent();
  }

  private void plan() {
    List<BrickLocation> discarded =
        bricks.created().bricks().stream().filter(bricks::isDiscarded).toList();
    List<BrickLocation> surplus = surplus();
    if (bricks.replicas().stream().noneMatch(bricks.changes()::isTrusted)) {
      steps.fail("no brick of volume " + volume() + " is known to have all files");
    } else if (bricks.hasNewBrick() && bricks.isHealPaused()) {
      resumeHealing(bricks.changes().unverified().getLast());
    } else if (!bricks.changes().adding().isEmpty()) {
      add(bricks.changes().adding().getFirst());
    } else if (!discarded.isEmpty()) {
      remove(discarded, true);
    } else if (!bricks.changes().unverified().isEmpty()) {
      verify();
    } else if (!surplus.isEmpty()) {
      remove(
          Stream.concat(surplus.stream(), bricks.arbiter().stream()).toList(),
          bricks.changes().superseded().containsAll(surplus));
    } else if (bricks.arbiter().isPresent()) {
      removeArbiter(bricks.arbiter().get());
    } else {
      steps.progress("preparing a new brick", 0, 0);
      nextNode().filter(_ -> isHealthy()).ifPresent(this::recordAddition);
    }
  }

  /** A file that is copied earlier would miss the writes of a mount with the old list of bricks. */
  private void resumeHealing(BrickLocation added) {
    BackgroundJob job = new BackgroundJob.AwaitMounts(volume(), added.path());
    String phase = "connecting the mounts to the new brick";
    String name = "switch-" + volume() + "-" + added.number();
    List<OperationSteps.NodeJob> jobs = onRunningNodes(name, job);
    reportUnreachable(jobs);
    if (steps.awaitJobs(phase, jobs).isPresent()) {
      steps.progress(phase, jobs.size(), jobs.size());
      context()
          .pool()
          .coordinator()
          .filter(this::canRunOn)
          .map(bricks::resumeHealing)
          .ifPresent(steps::add);
    }
  }

  /** A mount that switches while add-brick still runs can lose its open files. */
  private boolean holdMounts(BrickLocation added) {
    String name = "hold-" + volume() + "-" + added.number();
    List<OperationSteps.NodeJob> jobs =
        onRunningNodes(name, new BackgroundJob.HoldMounts(volume()));
    // A hold expires, so none starts while an agent is unreachable.
    return !reportUnreachable(jobs)
        && steps.awaitJobs("preparing the mounts for the new brick", jobs).isPresent();
  }

  /** Reports the nodes whose agents cannot run their job, and returns whether there is one. */
  private boolean reportUnreachable(List<OperationSteps.NodeJob> jobs) {
    List<NodeName> nodes =
        jobs.stream()
            .map(OperationSteps.NodeJob::node)
            .filter(node -> context().input().status(node).isEmpty())
            .toList();
    for (NodeName node : nodes) {
      steps
          .builder()
          .waitFor(
              OperationSteps.subject(steps.operation()),
              node,
              "the agent on %s, whose mounts may still write; start the agent, or power the node off so that the swarm reports it as down"
                  .formatted(node));
    }
    return !nodes.isEmpty();
  }

  private List<OperationSteps.NodeJob> onRunningNodes(String name, BackgroundJob job) {
    return context().input().spec().nodes().keySet().stream()
        .filter(this::isRunning)
        .map(node -> new OperationSteps.NodeJob(node, name, job))
        .toList();
  }

  /** Mounts keep working without the agent, so a node is off only if the swarm has lost it too. */
  private boolean isRunning(NodeName node) {
    return context().input().status(node).isPresent()
        || !new BlockPlacement(context().input()).isLost(node)
        || bricks.created().bricks().stream()
            .anyMatch(
                brick -> brick.node().equals(node) && bricks.isOnline(bricks.actual(), brick));
  }

  /** Returns the replicas beyond the count in the spec. A superseded one is removed first. */
  private List<BrickLocation> surplus() {
    List<BrickLocation> unwanted =
        bricks.replicas().stream().filter(brick -> !bricks.isWanted(brick)).toList();
    List<BrickLocation> superseded =
        unwanted.stream().filter(bricks.changes().superseded()::contains).toList();
    return (superseded.isEmpty() ? unwanted : superseded)
        .stream()
            .sorted(Comparator.comparing(this::isUsable).thenComparing(this::staysOnNode))
            .limit(Math.max(0, bricks.replicas().size() - context().spec().replicas()))
            .toList();
  }

  private boolean staysOnNode(BrickLocation brick) {
    return bricks.layout().replicaNodes().contains(brick.node());
  }

  /**
   * Gluster cannot add a brick to a volume with an arbiter, so the arbiter is removed first and
   * added again last. An arbiter that is down and still needed is replaced instead.
   */
  private void removeArbiter(BrickLocation arbiter) {
    boolean blocked = bricks.successor(arbiter).isPresent() && !isHealthy();
    if (!blocked && bricks.layout().nodes().stream().allMatch(node -> isReady(newLocation(node)))) {
      remove(List.of(arbiter), true);
    } else {
      steps.progress("preparing a new brick", 0, 0);
    }
  }

  private Optional<NodeName> nextNode() {
    return bricks.missingReplicas().stream().findFirst().or(bricks::missingArbiter);
  }

  private BrickLocation newLocation(NodeName node) {
    return context()
        .location(node, context().nextBrickNumber(List.of(node), bricks.created().highestNumber()));
  }

  private void recordAddition(NodeName node) {
    BrickLocation location = newLocation(node);
    List<BrickLocation> superseded =
        bricks.replicas().stream()
            .filter(_ -> bricks.replicas().size() >= context().spec().replicas())
            .filter(brick ->
                !bricks.isWanted(brick) && bricks.successor(brick).equals(Optional.of(node)))
            .limit(1)
            .toList();
    if (isReady(location)) {
      record(new LedgerEntry.BrickAdditionPending(volume(), List.of(location), superseded));
    }
  }

  /** Returns whether a brick can be created there, and reports the reason if not. */
  private boolean isReady(BrickLocation location) {
    NodeName node = location.node();
    Optional<Reason> blocker =
        context()
            .creationBlocker(location)
            .or(() ->
                new PeerHandshakeCheck(context().input(), context().pool())
                    .unfinished(node)
                    .map(Reason.Prerequisite::new));
    blocker.ifPresent(reason ->
        steps.builder().addWaiting(OperationSteps.subject(steps.operation()), node, reason));
    return blocker.isEmpty();
  }

  private void add(BrickLocation location) {
    steps.progress("adding brick " + BrickLocation.describe(List.of(location)), 0, 0);
    boolean arbiter = bricks.missingReplicas().isEmpty();
    if (!bricks.layout().wants(location, arbiter) || !nextNodes().contains(location.node())) {
      if (bricks.confirmsNoChangeBy(firstNode())) {
        record(new LedgerEntry.BrickAdditionPending(volume(), List.of(), List.of()));
      }
      return;
    }
    if (!isReady(location)) {
      return;
    }
    switch (context().directoryAt(location)) {
      case DirectoryState.Ready(boolean complete) when complete -> {
        NodeName executor = firstNode();
        if (isHealthy()
            && (arbiter || fits(location))
            && canRunOn(executor)
            && canPauseHealing()
            && holdMounts(location)) {
          steps.add(
              new BrickStep.AddBricks(
                  executor,
                  volume(),
                  bricks.actual().id(),
                  List.of(location),
                  bricks.created().bricks().size() + 1,
                  arbiter ? 1 : 0));
        }
      }
      case DirectoryState.InUse _, DirectoryState.Foreign _ -> retryElsewhere(location);
      default -> steps.add(new StorageStep.CreateBrick(location.node(), volume(), location));
    }
  }

  /** The step that resumes healing after a failed attempt must not undo the next pause. */
  private boolean canPauseHealing() {
    return !bricks.isHealPaused()
        && context().runningStep(VolumeStep.SetVolumeOptions.class::isInstance).isEmpty();
  }

  /** Fails the operation if the new brick would fill its disk. */
  private boolean fits(BrickLocation location) {
    Optional<DirectorySpace> source = measure(source(), "source-" + location.number());
    Optional<DirectorySpace> target =
        source.flatMap(_ -> measure(location, "target-" + location.number()));
    if (source.isEmpty() || target.isEmpty()) {
      return false;
    }
    Optional<String> shortage = source.get().shortage(target.get());
    shortage.ifPresent(reason ->
        steps.fail(
            "not enough space for brick %s: %s"
                .formatted(BrickLocation.describe(List.of(location)), reason)));
    return shortage.isEmpty();
  }

  private Optional<DirectorySpace> measure(BrickLocation brick, String role) {
    String name = "space-" + volume() + "-" + role;
    return steps
        .awaitJob(
            "checking free space", brick.node(), name, new BackgroundJob.MeasureSpace(brick.path()))
        .map(JobResults.DIRECTORY_SPACE::decode);
  }

  /** Returns the brick that a new one is compared with. */
  private BrickLocation source() {
    return Stream.concat(bricks.changes().superseded().stream(), bricks.replicas().stream())
        .filter(bricks.changes()::isTrusted)
        .findFirst()
        .orElseThrow();
  }

  private NodeName firstNode() {
    return bricks.created().bricks().getFirst().node();
  }

  private List<NodeName> nextNodes() {
    return Stream.concat(bricks.missingReplicas().stream(), bricks.missingArbiter().stream())
        .toList();
  }

  /** A failed attempt leaves a volume-id xattr, so the next one needs another directory. */
  private void retryElsewhere(BrickLocation unusable) {
    if (!bricks.confirmsNoChangeBy(firstNode())) {
      return;
    }
    recordAddition(unusable.node());
    int recorded =
        bricks.created().bricks().stream().mapToInt(BrickLocation::number).max().orElse(0);
    if ((unusable.number() - recorded) % MAX_ATTEMPTS == 0) {
      steps.fail(
          "Gluster has repeatedly failed to add a brick on %s; for the cause, run: pcctl events"
              .formatted(unusable.node()));
    }
  }

  private void verify() {
    List<BrickLocation> added = bricks.changes().unverified();
    boolean healthy = isHealthy();
    if (healthy && !new InterruptedCopyCheck(steps, volume(), source(), added).isDone()) {
      return;
    }
    if (!healthy || !bricks.allConfirm(BrickChangePlanner::isHealed)) {
      steps.progress("copying files to " + BrickLocation.describe(added) + pendingFiles(), 0, 0);
      return;
    }

    List<BrickLocation> compared =
        Stream.concat(Stream.of(source()), added.stream().filter(brick -> !bricks.isArbiter(brick)))
            .toList();
    if (new BrickVerifier(steps, context().spec(), compared).verify()) {
      record(new LedgerEntry.BricksVerified(volume(), added));
    }
  }

  private String pendingFiles() {
    return bricks
        .actual()
        .pendingHeals()
        .ifKnown()
        .filter(files -> files > 0)
        .map(files -> " (" + files + " pending heal)")
        .orElse("");
  }

  private static boolean isHealed(GlusterVolume report) {
    return report.isHealed();
  }

  /**
   * A remaining brick's node runs the command, so that the approval ID does not depend on the
   * coordinator.
   *
   * @param keepsCopies whether the volume has as many verified copies afterwards as before the
   *     change
   */
  private void remove(List<BrickLocation> removed, boolean keepsCopies) {
    steps.progress("removing " + BrickLocation.describe(removed), 0, 0);
    List<BrickLocation> remaining =
        bricks.created().bricks().stream().filter(b -> !removed.contains(b)).toList();
    if (remaining.isEmpty() || !areUsable(remaining) || !canRunOn(remaining.getFirst().node())) {
      return;
    }
    NodeName executor = remaining.getFirst().node();
    GlusterVolume report = context().pool().volume(executor, volume()).orElseThrow();
    boolean online =
        removed.stream().allMatch(brick -> bricks.isOnline(report, brick) && isUsable(brick));
    if (remaining.stream().noneMatch(bricks.changes()::isTrusted)) {
      steps.waitFor(new Reason.Unsafe(List.of("no verified brick would remain")));
    } else if (!remaining.stream().allMatch(brick -> bricks.isOnline(report, brick))) {
      steps.waitFor(executor + " to report the other bricks online");
    } else if (online && !bricks.allConfirm(BrickChangePlanner::isHealed)) {
      steps.waitFor("pending heals to finish");
    } else {
      boolean lossless = keepsCopies && (online || removed.stream().allMatch(context()::isBlank));
      steps.add(
          new BrickStep.RemoveBricks(
              executor,
              volume(),
              report.id(),
              removed,
              remaining.size(),
              lossless ? BrickStep.RemoveBricks.Loss.NONE : BrickStep.RemoveBricks.Loss.REPLICA,
              context().input().formerPeers(removed)));
    }
  }

  private boolean canRunOn(NodeName executor) {
    PoolView pool = context().pool();
    Optional<String> blocker = pool.commandBlocker().or(() -> pool.missingQuorum(executor));
    if (blocker.isEmpty()
        && (!bricks.allConfirm(bricks::isRecorded) || pool.volume(executor, volume()).isEmpty())) {
      blocker = Optional.of("all Gluster nodes to report the same bricks");
    }
    blocker.ifPresent(description -> steps.waitFor(description));
    return blocker.isEmpty();
  }

  private boolean isHealthy() {
    return areUsable(bricks.created().bricks());
  }

  /** Reports the first brick that is not usable. */
  private boolean areUsable(List<BrickLocation> required) {
    Optional<BrickLocation> down = required.stream().filter(brick -> !isUsable(brick)).findFirst();
    down.ifPresent(brick ->
        steps.waitFor(
            "brick "
                + BrickLocation.describe(List.of(brick))
                + " to be online, or to be replaced"));
    return down.isEmpty();
  }

  private boolean isUsable(BrickLocation brick) {
    return bricks.isOnline(bricks.actual(), brick)
        && context().directoryAt(brick) instanceof DirectoryState.InUse
        && !bricks.changes().emptied().contains(brick);
  }

  private void record(LedgerEntry entry) {
    steps.add(new WriteLedger(entry));
  }

  private VolumeContext context() {
    return bricks.context();
  }

  private VolumeName volume() {
    return bricks.actual().name();
  }
}
