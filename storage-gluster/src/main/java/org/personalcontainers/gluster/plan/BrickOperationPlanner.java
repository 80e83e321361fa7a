package org.personalcontainers.gluster.plan;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.MaintenanceTask.ReplaceNode;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.NodeRemoval;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;

/** Starts and ends the operations that change bricks: for one volume, or to replace a node. */
record BrickOperationPlanner(PlanningInput input, PoolView pool, PlanBuilder builder) {
  void plan(List<VolumeContext> volumes) {
    if (input.ledger().operations().recovery().isPresent()) {
      return;
    }
    volumes.forEach(this::planVolume);
    planRunning(volumes);
    detachFormerPeers();
  }

  /** A node can also be replaced in a cluster without replicated volumes. */
  void planRunning(List<VolumeContext> volumes) {
    for (Operation operation : input.ledger().operations().running()) {
      OperationSteps steps = new OperationSteps(operation, input, builder);
      if (operation.task() instanceof ReplaceNode task) {
        replaceNode(steps, task, volumes);
      } else if (operation.task() instanceof VolumeTask.ChangeBricks task) {
        volumes.stream()
            .filter(context -> context.spec().name().equals(task.name()))
            .findFirst()
            .ifPresentOrElse(
                context -> changeBricks(steps, task, context),
                () -> steps.fail("volume " + task.name() + " is no longer in cluster.yml"));
      }
    }
  }

  private void planVolume(VolumeContext context) {
    BrickSet.of(context)
        .ifPresent(bricks -> {
          bricks
              .unrecordedChange()
              .ifPresent(entry -> builder.add(context.subject(), new WriteLedger(entry)));
          VolumeName name = context.spec().name();
          OperationTask task = new VolumeTask.ChangeBricks(name, bricks.created().bricks());
          if ((!bricks.matchesSpec() || hasFailed(task))
              && bricks.isRecorded(bricks.actual())
              && input.ledger().operations().runningOn(name).isEmpty()
              && !isPartOfReplacement(bricks)
              && input.ledger().unfinishedReplication(name).isEmpty()) {
            refusal(bricks)
                .filter(_ -> !bricks.matchesSpec())
                .ifPresentOrElse(
                    reason -> builder.addWaiting(context.subject(), reason),
                    () -> OperationSteps.start(input, builder, context.subject(), task));
          }
        });
  }

  /** An attempt can fail after it has changed the bricks, and leave the mount units outdated. */
  private boolean hasFailed(OperationTask task) {
    return input
        .ledger()
        .operations()
        .unfinishedLike(task)
        .filter(last -> last.state() == Operation.State.FAILED)
        .isPresent();
  }

  private boolean isPartOfReplacement(BrickSet bricks) {
    return input.ledger().operations().running().stream()
        .anyMatch(operation ->
            operation.task() instanceof ReplaceNode task
                && !task.bricks().isEmpty()
                && bricks.layout().nodes().contains(task.newNode()));
  }

  private Optional<Reason> refusal(BrickSet bricks) {
    if (input.spec().storage().driver() != StorageSpec.Driver.GLUSTER) {
      return Optional.of(
          new Reason.NeedsOperator(
              "the volume has the bricks "
                  + BrickLocation.describe(bricks.created().bricks())
                  + ", but cluster.yml selects local storage",
              "set storage: {driver: gluster} in cluster.yml"));
    }
    if (!bricks.layout().hasEnoughNodes()) {
      return Optional.of(
          new Reason.Advisory(
              "the cluster has too few nodes for "
                  + bricks.layout().spec().replicas()
                  + " replicas",
              "add nodes; the volume is then replicated automatically"));
    }
    return bricks.mayHaveSource()
        ? Optional.empty()
        : Optional.of(new Reason.Prerequisite("a node with a complete copy of the volume"));
  }

  private void changeBricks(
      OperationSteps steps, VolumeTask.ChangeBricks task, VolumeContext context) {
    Optional<BrickSet> bricks = BrickSet.of(context);
    if (bricks
        .filter(set -> !set.matchesSpec())
        .flatMap(this::refusal)
        .filter(reason -> !(reason instanceof Reason.Prerequisite))
        .isPresent()) {
      steps.fail("cluster.yml no longer has enough nodes for replicated storage");
    } else if (BrickChangePlanner.converge(context, steps)) {
      List<BrickLocation> current = bricks.orElseThrow().created().bricks();
      steps.succeed(
          "volume %s now uses %s%s"
              .formatted(
                  task.name(),
                  BrickLocation.describe(current),
                  keptDirectories(
                      task.before().stream().filter(b -> !current.contains(b)).toList())));
    }
  }

  private static String keptDirectories(List<BrickLocation> bricks) {
    return bricks.isEmpty()
        ? ""
        : "; these directories are no longer used and were not deleted: "
            + BrickLocation.describe(bricks);
  }

  /** Removes the old node from the cluster once it is in no volume and not in the pool. */
  private void replaceNode(OperationSteps steps, ReplaceNode task, List<VolumeContext> volumes) {
    NodeName old = task.oldNode();
    if (!input.spec().nodes().containsKey(task.newNode())) {
      steps.fail("node " + task.newNode() + " is no longer in cluster.yml");
    } else if (moveBricks(steps, task, volumes)) {
      if (input.ledger().hasBrickOn(old)) {
        steps.fail(
            "%s still stores a replica of a volume whose nodes in cluster.yml do not include %s"
                .formatted(old, task.newNode()));
      } else if (!input.ledger().blocks().heldBy(old).isEmpty()) {
        steps.progress("moving the block volumes off " + old, 0, 0);
        steps.waitFor(
            "another node to take %s; if their services can run only on %s, change or stop their stacks"
                .formatted(input.ledger().blocks().heldBy(old), old));
      } else if (pool.isListed(old)) {
        steps.progress("removing " + old + " from the Gluster pool", 0, 0);
        if (isReplacedWhileRunning(old)) {
          detach(old);
        }
      } else if (hasNoClients(steps, old)) {
        removeOldNode(steps, task);
      }
    }
  }

  private void removeOldNode(OperationSteps steps, ReplaceNode task) {
    NodeName old = task.oldNode();
    String result =
        "replaced node " + old + " with " + task.newNode() + keptDirectories(task.bricks());
    ClusterSpec remaining = new NodeRemoval(input.spec(), input.ledger(), old).remainingSpec();
    if (input.isRemoved(old)) {
      steps.succeed(result);
    } else if (ClusterYaml.parse("cluster.yml", ClusterYaml.print(remaining))
        instanceof ClusterSpecResult.Invalid(var problems)) {
      steps.fail(
          "cluster.yml is invalid without %s: %s; correct it, then run: pcctl node rm %1$s"
              .formatted(old, problems.getFirst().message()));
    } else {
      steps.progress("removing the old node", 0, 0);
      steps.addGuarded(
          new WriteLedger(new LedgerEntry.NodeReplaced(steps.operation().id(), old, result)), old);
    }
  }

  /** Works on one volume at a time. Returns true when all are done. */
  private boolean moveBricks(OperationSteps steps, ReplaceNode task, List<VolumeContext> volumes) {
    for (VolumeContext context : volumes) {
      if (task.bricks().isEmpty()
          || !BrickNodeSelector.of(input, context.spec()).contains(task.newNode())) {
        continue;
      }
      Optional<Operation> other = input.ledger().operations().runningOn(context.spec().name());
      if (other.isPresent()) {
        steps.progress("waiting for operation " + other.get().id(), 0, 0);
        return false;
      }
      if (!BrickChangePlanner.converge(context, steps)) {
        // Shows the volume's approvals as part of this operation.
        builder.addWaiting(
            context.subject(),
            new Reason.InProgress(
                steps.operation().id(), "moving a brick to " + task.newNode(), 0, 0));
        return false;
      }
    }
    return true;
  }

  /**
   * A mount that stays connected to the glusterd of a former peer would miss later changes to its
   * volume. A restart makes it connect to another node.
   */
  private boolean hasNoClients(OperationSteps steps, NodeName old) {
    return input.status(old).isEmpty()
        || !input.ledger().peers().containsKey(old)
        || steps
            .awaitJob(
                "disconnecting mounts from " + old,
                old,
                "restart-glusterd",
                new BackgroundJob.RestartGlusterd())
            .isPresent();
  }

  /** Other nodes stay in the pool without a brick, because mounts can be connected to them. */
  private void detachFormerPeers() {
    input.ledger().peers().keySet().stream()
        .filter(node -> !isReplacedWhileRunning(node))
        .forEach(this::detach);
  }

  /**
   * The operation detaches such a node when nothing else is left to do. After every other step, the
   * node queries the volumes, and a peer that is detached during a query leaves a volume locked for
   * three minutes.
   */
  private boolean isReplacedWhileRunning(NodeName node) {
    return input.status(node).isPresent()
        && input.ledger().operations().running().stream()
            .anyMatch(operation ->
                operation.task() instanceof ReplaceNode task && task.oldNode().equals(node));
  }

  private void detach(NodeName node) {
    var id = input.ledger().peers().get(node);
    if (id != null && pool.hasLeft(node) && pool.coordinator().isPresent() && pool.isListed(node)) {
      NodeName executor =
          pool.members().stream()
              .filter(member ->
                  pool.view(member).filter(view -> view.peers().containsKey(id)).isPresent())
              .findFirst()
              .orElseThrow();
      pool.commandBlocker()
          .or(() -> pool.missingQuorum(executor))
          .ifPresentOrElse(
              blocker -> builder.waitFor(PeeringPlanner.SUBJECT, blocker),
              () ->
                  builder.add(PeeringPlanner.SUBJECT, new PoolStep.DetachPeer(executor, node, id)));
    }
  }
}
