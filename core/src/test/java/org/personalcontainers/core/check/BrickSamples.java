package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.ClusterFixture.DOCKER;
import static org.personalcontainers.core.check.ClusterFixture.PI1;
import static org.personalcontainers.core.check.ClusterFixture.PI2;
import static org.personalcontainers.core.check.ClusterFixture.PI4;
import static org.personalcontainers.core.check.ClusterFixture.VOLUME;
import static org.personalcontainers.core.check.ClusterFixture.brick;
import static org.personalcontainers.core.check.ClusterFixture.bricks;
import static org.personalcontainers.core.check.ClusterFixture.converged;
import static org.personalcontainers.core.check.ClusterFixture.fresh;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;

/** Samples for bricks that might contain data. */
final class BrickSamples {
  private static final BrickContent EMPTY = new BrickContent.Empty();
  private static final BrickContent CLAIMED = new BrickContent.Claimed(VOLUME);

  private BrickSamples() {}

  static List<InvariantSample> all() {
    return List.of(
        createWithUnknownBricks(),
        createOnUnmountedDisk(),
        recordWithUnknownDisk(),
        createOverForeignMarker(),
        createOverFiles(),
        createOverClaimedBrick(),
        volumeFromClaimedBricks(),
        volumeFromForeignBrick(),
        volumeFromMissingBrick(),
        deleteWithVolumeId(),
        deleteStartedVolume(),
        deleteRecordedVolume(),
        replaceWithUsedBrick(),
        replaceUsedBrickAsBlank(),
        recordReplacementOfIntactBrick(),
        replaceIntactBrick(),
        reuseNumberOnRetry(),
        reuseExistingNumber());
  }

  private static ClusterFixture volumePending() {
    return fresh().write(new LedgerEntry.VolumePending(DOCKER, bricks(1)));
  }

  private static InvariantSample createWithUnknownBricks() {
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "create a brick while the existing bricks are unknown",
        volumePending()
            .update(PI1, s -> s.withBricks(Fact.unknown("the disk is slow")))
            .plan(StepFixtures.createBrick(brick(PI1, 1))),
        volumePending().plan(StepFixtures.createBrick(brick(PI1, 1))));
  }

  private static UnaryOperator<NodeStatus> unmounted(String... points) {
    TreeSet<HostPath> paths = new TreeSet<>();
    List.of(points).forEach(point -> paths.add(new HostPath(point)));
    return s ->
        s.withHost(s.host().map(host -> host.toBuilder().unmounted(Fact.known(paths)).build()));
  }

  private static InvariantSample createOnUnmountedDisk() {
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "create a brick on an unmounted disk",
        volumePending()
            .update(PI1, unmounted("/gluster"))
            .plan(StepFixtures.createBrick(brick(PI1, 1))),
        volumePending()
            .update(PI1, unmounted("/media/usb"))
            .plan(StepFixtures.createBrick(brick(PI1, 1))));
  }

  private static InvariantSample recordWithUnknownDisk() {
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "record a brick number while it is unknown whether the disk is mounted",
        fresh()
            .update(
                PI2,
                s ->
                    s.withHost(
                        s.host()
                            .map(host ->
                                host.toBuilder().unmounted(Fact.unknown("no fstab")).build())))
            .plan(StepFixtures.writeLedger(new LedgerEntry.VolumePending(DOCKER, bricks(1)))),
        fresh().plan(StepFixtures.writeLedger(new LedgerEntry.VolumePending(DOCKER, bricks(1)))));
  }

  private static InvariantSample createOverForeignMarker() {
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "create a brick over a marker with another ID",
        volumePending()
            .update(
                PI1,
                s ->
                    s.withBricks(
                        Fact.known(StatusFixtures.brickRoots(1, new BrickId("old"), EMPTY))))
            .plan(StepFixtures.createBrick(brick(PI1, 1))),
        volumePending()
            .update(PI1, s -> s.withBricks(Fact.known(StatusFixtures.brickRoots(1, EMPTY, PI1))))
            .plan(StepFixtures.createBrick(brick(PI1, 1))));
  }

  private static InvariantSample createOverFiles() {
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "create a brick over existing files",
        volumePending()
            .update(PI1, s -> s.withBricks(brickRoots(new BrickContent.Foreign())))
            .plan(StepFixtures.createBrick(brick(PI1, 1))),
        fresh()
            .write(new LedgerEntry.VolumePending(DOCKER, bricks(2)))
            .update(PI1, s -> s.withBricks(brickRoots(new BrickContent.Foreign())))
            .plan(StepFixtures.createBrick(brick(PI1, 2))));
  }

  private static Fact<SortedMap<VolumeName, BrickRootContent>> brickRoots(BrickContent content) {
    return Fact.known(StatusFixtures.brickRoots(1, content, PI1));
  }

  private static InvariantSample createOverClaimedBrick() {
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "create a replacement brick over one that a volume has claimed",
        replacing(brick(PI1, 1), brick(PI4, 2))
            .update(PI4, s -> s.withBricks(Fact.known(StatusFixtures.brickRoots(2, CLAIMED, PI4))))
            .plan(StepFixtures.createBrick(brick(PI4, 2))),
        replacing(brick(PI1, 1), brick(PI4, 2)).plan(StepFixtures.createBrick(brick(PI4, 2))));
  }

  private static ClusterFixture replacing(BrickLocation oldBrick, BrickLocation newBrick) {
    return converged().write(StepFixtures.replacementPending(oldBrick, newBrick));
  }

  private static ClusterFixture withBricks(int number, BrickContent content) {
    ClusterFixture fixture = fresh().write(new LedgerEntry.VolumePending(DOCKER, bricks(number)));
    bricks(number)
        .forEach(location ->
            fixture.update(
                location.node(),
                s ->
                    s.withBricks(
                        Fact.known(StatusFixtures.brickRoots(number, content, location.node())))));
    return withPool(fixture);
  }

  /** Connects the three nodes in a pool that has no volume yet. */
  private static ClusterFixture withPool(ClusterFixture fixture) {
    for (var node : List.of(PI1, PI2, ClusterFixture.PI3)) {
      fixture
          .write(new LedgerEntry.PeerCreated(node, ClusterFixture.peer(node)))
          .update(
              node,
              s ->
                  s.withPool(
                      Fact.known(StatusFixtures.pool(node, GlusterPeer.Connection.CONNECTED))));
    }
    return fixture;
  }

  private static InvariantSample volumeFromClaimedBricks() {
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "create a volume from bricks that a failed attempt left behind",
        withBricks(1, CLAIMED).plan(StepFixtures.createVolume(bricks(1))),
        withBricks(1, EMPTY).plan(StepFixtures.createVolume(bricks(1))));
  }

  private static InvariantSample volumeFromForeignBrick() {
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "create a volume from a brick whose marker has another ID",
        withBricks(1, EMPTY)
            .update(
                PI2,
                s ->
                    s.withBricks(
                        Fact.known(StatusFixtures.brickRoots(1, new BrickId("old"), EMPTY))))
            .plan(StepFixtures.createVolume(bricks(1))),
        withBricks(1, EMPTY).plan(StepFixtures.createVolume(bricks(1))));
  }

  private static InvariantSample volumeFromMissingBrick() {
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "create a volume with a brick on an unmounted disk",
        withBricks(1, EMPTY)
            .update(PI2, s -> s.withBricks(Fact.known(new TreeMap<>())))
            .plan(StepFixtures.createVolume(bricks(1))),
        withBricks(2, EMPTY).plan(StepFixtures.createVolume(bricks(2))));
  }

  /**
   * Returns a volume whose creation was followed by a power failure, before the xattrs reached the
   * disks.
   */
  private static ClusterFixture incompleteVolume(GlusterVolume.State state, BrickContent content) {
    GlusterVolume volume =
        StatusFixtures.volume(state, Fact.unknown("the volume was never started"));
    return withBricks(1, content)
        .update(PI1, s -> s.withVolumes(Fact.known(StatusFixtures.volumes(volume))));
  }

  private static InvariantSample deleteWithVolumeId() {
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "delete a volume whose brick has the volume-id xattr",
        incompleteVolume(GlusterVolume.State.CREATED, CLAIMED)
            .plan(StepFixtures.deleteIncomplete(brick(PI1, 1))),
        incompleteVolume(GlusterVolume.State.CREATED, EMPTY)
            .plan(StepFixtures.deleteIncomplete(brick(PI1, 1))));
  }

  private static InvariantSample deleteStartedVolume() {
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "delete a started volume",
        incompleteVolume(GlusterVolume.State.STARTED, EMPTY)
            .plan(StepFixtures.deleteIncomplete(brick(PI1, 1))),
        incompleteVolume(GlusterVolume.State.CREATED, EMPTY)
            .plan(StepFixtures.deleteIncomplete(brick(PI1, 1))));
  }

  private static InvariantSample deleteRecordedVolume() {
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "delete a volume that is recorded as created",
        incompleteVolume(GlusterVolume.State.CREATED, EMPTY)
            .write(new LedgerEntry.VolumeCreated(DOCKER, VOLUME))
            .plan(StepFixtures.deleteIncomplete(brick(PI1, 1))),
        incompleteVolume(GlusterVolume.State.CREATED, EMPTY)
            .plan(StepFixtures.deleteIncomplete(brick(PI1, 1))));
  }

  private static InvariantSample replaceUsedBrickAsBlank() {
    var replace = StepFixtures.replaceBlank(brick(PI1, 1), brick(PI4, 2));
    ClusterFixture fixture =
        replacing(brick(PI1, 1), brick(PI4, 2))
            .update(PI4, s -> s.withBricks(Fact.known(StatusFixtures.brickRoots(2, EMPTY, PI4))));
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "replace a used brick as blank, without approval",
        fixture.plan(replace),
        replacing(brick(PI1, 1), brick(PI4, 2))
            .update(PI4, s -> s.withBricks(Fact.known(StatusFixtures.brickRoots(2, EMPTY, PI4))))
            .update(PI1, s -> s.withBricks(Fact.known(StatusFixtures.brickRoots(1, EMPTY, PI1))))
            .plan(replace));
  }

  private static InvariantSample replaceWithUsedBrick() {
    var replace = StepFixtures.replace(brick(PI1, 1), brick(PI4, 2));
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "replace a brick with one that is not empty",
        replaceable(replace)
            .withoutBricks(PI1)
            .update(PI4, s -> s.withBricks(Fact.known(StatusFixtures.brickRoots(2, CLAIMED, PI4))))
            .plan(replace),
        replaceable(replace).withoutBricks(PI1).plan(replace));
  }

  private static ClusterFixture replaceable(Step approved) {
    return replacing(brick(PI1, 1), brick(PI4, 2))
        .approve(approved)
        .update(PI4, s -> s.withBricks(Fact.known(StatusFixtures.brickRoots(2, EMPTY, PI4))));
  }

  private static InvariantSample replaceIntactBrick() {
    var replace = StepFixtures.replace(brick(PI1, 1), brick(PI4, 2));
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "replace a brick whose disk has returned",
        replaceable(replace).plan(replace),
        replaceable(replace).withoutBricks(PI1).plan(replace));
  }

  private static InvariantSample recordReplacementOfIntactBrick() {
    var pending =
        StepFixtures.writeLedger(StepFixtures.replacementPending(brick(PI1, 1), brick(PI4, 2)));
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "record the replacement of an intact brick",
        converged().plan(pending),
        converged().withoutBricks(PI1).plan(pending));
  }

  private static InvariantSample reuseNumberOnRetry() {
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "retry a failed creation with the same brick number",
        volumePending()
            .plan(StepFixtures.writeLedger(new LedgerEntry.VolumePending(DOCKER, bricks(1)))),
        volumePending()
            .plan(StepFixtures.writeLedger(new LedgerEntry.VolumePending(DOCKER, bricks(2)))));
  }

  private static InvariantSample reuseExistingNumber() {
    ClusterFixture fixture = fresh().update(PI1, s -> s.withBricks(brickRoots(EMPTY)));
    return new InvariantSample(
        PlanInvariant.BRICK_MAY_HOLD_DATA,
        "record a volume with a brick number that exists on disk",
        fixture.plan(StepFixtures.writeLedger(new LedgerEntry.VolumePending(DOCKER, bricks(1)))),
        fixture.plan(StepFixtures.writeLedger(new LedgerEntry.VolumePending(DOCKER, bricks(2)))));
  }
}
