package org.personalcontainers.gluster.plan;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.gluster.plan.VolumeContext.DirectoryState;

/**
 * Plans local volumes for clusters of one or two nodes: a separate directory on each node. The
 * directory has the path of a first brick, so that no data has to be copied when the cluster grows.
 */
public final class LocalVolumePlanner implements ResourcePlanner {
  /** With this many nodes, replication is possible and users expect it. */
  private static final int MIN_NODES_FOR_REPLICATION = 3;

  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    List<VolumeSpec> volumes =
        input.spec().storage().volumes().values().stream()
            .filter(volume -> isLocal(input, volume))
            .toList();
    if (volumes.isEmpty()) {
      return;
    }
    PoolView pool = new PoolView(input);
    for (VolumeSpec volume : volumes) {
      new DirectoryPlanner(new VolumeContext(input, pool, volume), builder).plan();
    }
  }

  /** A volume that was created as local stays local until the operator replicates it. */
  private static boolean isLocal(PlanningInput input, VolumeSpec volume) {
    return input.spec().storage().driver() == StorageSpec.Driver.LOCAL
        || input.ledger().volumes().get(volume.name()) instanceof VolumeRecord.Local;
  }

  /** Plans the directories of one volume for one pass. */
  private record DirectoryPlanner(VolumeContext context, PlanBuilder builder) {
    void plan() {
      if (isExpectedToBeShared()) {
        builder.addWaiting(context.subject(), notShared());
      }
      for (NodeName node : context.input().spec().nodes().keySet()) {
        Optional<NodeStatus> status = context.input().status(node);
        if (status.isEmpty()) {
          var reason = new Reason.Unreachable("cannot check the volume's directory");
          builder.addWaiting(context.subject(), node, reason);
        } else {
          plan(status.get());
        }
      }
    }

    /**
     * A cluster that was bootstrapped with one or two nodes keeps the local driver when it grows.
     */
    private boolean isExpectedToBeShared() {
      PlanningInput input = context.input();
      return (input.spec().nodes().size() >= MIN_NODES_FOR_REPLICATION
              || input.spec().storage().driver() == StorageSpec.Driver.GLUSTER)
          && input.ledger().volumes().get(context.spec().name()) instanceof VolumeRecord.Local
          && !isBeingReplicated();
    }

    private boolean isBeingReplicated() {
      return context.input().ledger().operations().runningOn(context.spec().name()).isPresent();
    }

    private Reason notShared() {
      return new Reason.Advisory(
          "the volume is local: each node has its own directory, and files are not shared",
          "run: pcctl volume replicate " + context.spec().name());
    }

    private void plan(NodeStatus status) {
      switch (context.input().ledger().volumes().get(context.spec().name())) {
        case null -> recordPending(status.node());
        case VolumeRecord.Local local -> plan(status, local);
        case VolumeRecord.Pending _, VolumeRecord.Created _ ->
            builder.addWaiting(context.subject(), alreadyReplicated());
      }
    }

    private Reason alreadyReplicated() {
      return new Reason.NeedsOperator(
          "the volume is replicated, but cluster.yml configures it as local",
          "set storage.driver back to gluster, or use another name for the local volume");
    }

    private void plan(NodeStatus status, VolumeRecord.Local local) {
      BrickLocation pending = local.pending().get(status.node());
      BrickLocation created = local.created().get(status.node());
      if (created != null) {
        maintain(status, created);
      } else if (pending != null) {
        createPending(status.node(), pending);
      } else if (!isBeingReplicated()) {
        recordPending(status.node());
      }
    }

    private void recordPending(NodeName node) {
      context
          .findLeftover(node)
          .ifPresentOrElse(
              leftover -> builder.addWaiting(context.subject(), node, occupied(leftover)),
              () -> recordNewDirectory(node));
    }

    private void recordNewDirectory(NodeName node) {
      BrickLocation location = context.location(node, context.nextBrickNumber(List.of(node), 0));
      switch (context.directoryAt(location)) {
        case DirectoryState.Unknown(String reason) ->
            builder.addWaiting(
                context.subject(),
                node,
                new Reason.Unknown(
                    "cannot inspect the location of the volume's directory: " + reason));
        case DirectoryState.DiskMissing(HostPath disk) -> context.waitForDisk(builder, node, disk);
        case DirectoryState.Absent _,
            DirectoryState.Ready _,
            DirectoryState.InUse _,
            DirectoryState.Foreign _ ->
            builder.add(
                context.subject(),
                new WriteLedger(new LedgerEntry.DirectoryPending(context.spec().name(), location)));
      }
    }

    private void createPending(NodeName node, BrickLocation location) {
      switch (context.directoryAt(location)) {
        case DirectoryState.Absent absent -> context.createBrick(builder, location);
        case DirectoryState.Ready(boolean complete) -> {
          if (complete) {
            recordCreated(node);
          } else {
            context.createBrick(builder, location);
          }
        }
        case DirectoryState.InUse inUse ->
            builder.addWaiting(context.subject(), node, occupied(location));
        case DirectoryState.Foreign foreign -> reuse(node, location);
        case DirectoryState.Unknown(String reason) ->
            builder.addWaiting(context.subject(), node, new Reason.Unknown(reason));
        case DirectoryState.DiskMissing(HostPath disk) -> context.waitForDisk(builder, node, disk);
      }
    }

    private void recordCreated(NodeName node) {
      builder.add(
          context.subject(),
          new WriteLedger(new LedgerEntry.DirectoryCreated(context.spec().name(), node)));
    }

    /**
     * A directory with this cluster's marker was left by a node that was removed and has rejoined.
     */
    private void reuse(NodeName node, BrickLocation location) {
      if (context.hasMarker(location)) {
        recordCreated(node);
      } else {
        builder.addWaiting(context.subject(), node, occupied(location));
      }
    }

    private static Reason occupied(BrickLocation location) {
      return new Reason.NeedsOperator(
          "%s on %s contains data that does not belong to this cluster"
              .formatted(location.path(), location.node()),
          "check its contents and move it elsewhere");
    }

    /** A directory that was created and is now missing was lost with its disk. */
    private void maintain(NodeStatus status, BrickLocation location) {
      switch (context.directoryAt(location)) {
        case DirectoryState.Unknown(String reason) ->
            builder.addWaiting(context.subject(), status.node(), new Reason.Unknown(reason));
        case DirectoryState.DiskMissing(HostPath disk) ->
            context.waitForDisk(builder, status.node(), disk);
        case DirectoryState.Absent absent -> reportLost(location);
        case DirectoryState.Ready(boolean complete) -> {
          if (complete) {
            mount(status, location);
          } else {
            reportLost(location);
          }
        }
        case DirectoryState.InUse inUse -> mount(status, location);
        case DirectoryState.Foreign foreign -> mountIfMarked(status, location);
      }
    }

    /**
     * User files make the directory look foreign; the marker shows that it belongs to this cluster.
     */
    private void mountIfMarked(NodeStatus status, BrickLocation location) {
      if (context.hasMarker(location)) {
        mount(status, location);
      } else {
        reportLost(location);
      }
    }

    /** Mounts the directory from its actual location, even if the spec has changed. */
    private void mount(NodeStatus status, BrickLocation location) {
      if (!location.root().equals(context.spec().brickRoot())) {
        builder.addWaiting(context.subject(), location.node(), context.rootMismatch(location));
      }
      new MountPlanner(context.input(), builder).planLocal(status, context.spec(), location.path());
    }

    private void reportLost(BrickLocation location) {
      builder.addWaiting(context.subject(), location.node(), lost(location));
      int number = context.nextBrickNumber(List.of(location.node()), location.number());
      builder.add(
          context.subject(),
          new WriteLedger(
              new LedgerEntry.DirectoryReplaced(
                  context.spec().name(), location, context.location(location.node(), number))));
    }

    private static Reason lost(BrickLocation location) {
      return new Reason.NeedsOperator(
          "directory " + location.path() + " on " + location.node() + " is missing",
          "mount its disk; if the disk is lost, approve creating an empty directory and restore a"
              + " backup into it");
    }
  }
}
