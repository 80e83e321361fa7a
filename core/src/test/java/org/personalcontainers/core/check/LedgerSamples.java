package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.ClusterFixture.DOCKER;
import static org.personalcontainers.core.check.ClusterFixture.PI1;
import static org.personalcontainers.core.check.ClusterFixture.PI2;
import static org.personalcontainers.core.check.ClusterFixture.PI3;
import static org.personalcontainers.core.check.ClusterFixture.PI4;
import static org.personalcontainers.core.check.ClusterFixture.VOLUME;
import static org.personalcontainers.core.check.ClusterFixture.brick;
import static org.personalcontainers.core.check.ClusterFixture.bricks;
import static org.personalcontainers.core.check.ClusterFixture.converged;
import static org.personalcontainers.core.check.ClusterFixture.fresh;
import static org.personalcontainers.core.check.ClusterFixture.peer;

import java.util.List;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/** Samples for ledger entries and for steps that require one. */
final class LedgerSamples {
  private LedgerSamples() {}

  static List<InvariantSample> all() {
    return List.of(
        peerRecordedTwice(),
        peerNotObserved(),
        rangeAllocatedTwice(),
        volumePendingAgain(),
        volumeNotObserved(),
        directoryPendingTwice(),
        directoryNotObserved(),
        directoryReplacedUnapproved(),
        existingDirectoryReplaced(),
        replacementOfUnknownBrick(),
        replacementNotObserved(),
        volumeNotPending(),
        volumeWithOtherBricks(),
        volumeCreatedAgain(),
        brickNotPending(),
        replacementNotPending());
  }

  private static Step writeLedger(LedgerEntry entry) {
    return StepFixtures.writeLedger(entry);
  }

  private static InvariantSample peerRecordedTwice() {
    return new InvariantSample(
        PlanInvariant.CREATED_TWICE,
        "record a second peer UUID for a node",
        fresh()
            .write(new LedgerEntry.PeerCreated(PI1, new PeerId("earlier")))
            .plan(writeLedger(new LedgerEntry.PeerCreated(PI1, peer(PI1)))),
        fresh().plan(writeLedger(new LedgerEntry.PeerCreated(PI1, peer(PI1)))));
  }

  private static InvariantSample peerNotObserved() {
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "record a peer UUID that the node does not report",
        fresh().plan(writeLedger(new LedgerEntry.PeerCreated(PI1, peer(PI2)))),
        fresh().plan(writeLedger(new LedgerEntry.PeerCreated(PI1, peer(PI1)))));
  }

  private static InvariantSample rangeAllocatedTwice() {
    Step allocated = writeLedger(StepFixtures.rangeAllocated(PI1, "192.168.1.212/30"));
    return new InvariantSample(
        PlanInvariant.CREATED_TWICE,
        "allocate a second IP range to a node",
        fresh().write(StepFixtures.rangeAllocated(PI1, "192.168.1.208/30")).plan(allocated),
        fresh().write(StepFixtures.rangeAllocated(PI2, "192.168.1.208/30")).plan(allocated));
  }

  private static InvariantSample volumePendingAgain() {
    Step pending = writeLedger(new LedgerEntry.VolumePending(DOCKER, bricks(2)));
    return new InvariantSample(
        PlanInvariant.CREATED_TWICE,
        "record a created volume as pending again",
        converged().plan(pending),
        fresh().write(new LedgerEntry.VolumePending(DOCKER, bricks(1))).plan(pending));
  }

  private static ClusterFixture created() {
    ClusterFixture fixture = fresh();
    for (var node : List.of(PI1, PI2, PI3)) {
      fixture
          .write(new LedgerEntry.PeerCreated(node, peer(node)))
          .update(node, s -> StatusFixtures.converged(node));
    }
    return fixture.write(new LedgerEntry.VolumePending(DOCKER, bricks(1)));
  }

  private static InvariantSample volumeNotObserved() {
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "record a volume that no node reports",
        created().plan(writeLedger(new LedgerEntry.VolumeCreated(DOCKER, new VolumeId("other")))),
        created().plan(writeLedger(new LedgerEntry.VolumeCreated(DOCKER, VOLUME))));
  }

  private static InvariantSample directoryPendingTwice() {
    Step pending = writeLedger(new LedgerEntry.DirectoryPending(DOCKER, brick(PI1, 2)));
    return new InvariantSample(
        PlanInvariant.CREATED_TWICE,
        "record a second directory on one node",
        fresh().write(new LedgerEntry.DirectoryPending(DOCKER, brick(PI1, 1))).plan(pending),
        fresh().write(new LedgerEntry.DirectoryPending(DOCKER, brick(PI2, 1))).plan(pending));
  }

  private static InvariantSample directoryNotObserved() {
    ClusterFixture fixture = fresh().write(new LedgerEntry.DirectoryPending(DOCKER, brick(PI1, 1)));
    Step created = writeLedger(new LedgerEntry.DirectoryCreated(DOCKER, PI1));
    ClusterFixture.Case notObserved = fixture.plan(created);
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "record a directory that was not observed",
        notObserved,
        fresh()
            .write(new LedgerEntry.DirectoryPending(DOCKER, brick(PI1, 1)))
            .update(
                PI1,
                s ->
                    s.withBricks(
                        Fact.known(StatusFixtures.brickRoots(1, new BrickContent.Empty(), PI1))))
            .plan(created));
  }

  private static ClusterFixture directoryCreated() {
    return fresh()
        .write(new LedgerEntry.DirectoryPending(DOCKER, brick(PI1, 1)))
        .write(new LedgerEntry.DirectoryCreated(DOCKER, PI1));
  }

  private static Step replaced() {
    return writeLedger(new LedgerEntry.DirectoryReplaced(DOCKER, brick(PI1, 1), brick(PI1, 2)));
  }

  private static InvariantSample directoryReplacedUnapproved() {
    return new InvariantSample(
        PlanInvariant.UNAPPROVED,
        "replace a lost directory without approval",
        directoryCreated().plan(replaced()),
        directoryCreated().approve(replaced()).plan(replaced()));
  }

  private static InvariantSample existingDirectoryReplaced() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "replace a directory that exists",
        directoryCreated()
            .approve(replaced())
            .update(
                PI1,
                s ->
                    s.withBricks(
                        Fact.known(StatusFixtures.brickRoots(1, new BrickContent.Empty(), PI1))))
            .plan(replaced()),
        directoryCreated().approve(replaced()).plan(replaced()));
  }

  private static InvariantSample replacementOfUnknownBrick() {
    return new InvariantSample(
        PlanInvariant.NOT_IN_LEDGER,
        "record the replacement of a brick that the volume does not have",
        converged()
            .plan(writeLedger(StepFixtures.replacementPending(brick(PI4, 1), brick(PI4, 2)))),
        converged()
            .withoutBricks(PI3)
            .plan(writeLedger(StepFixtures.replacementPending(brick(PI3, 1), brick(PI4, 2)))));
  }

  private static InvariantSample replacementNotObserved() {
    Step done = writeLedger(new LedgerEntry.BrickReplaced(DOCKER));
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "record a brick replacement that was not observed",
        converged().write(StepFixtures.replacementPending(brick(PI3, 1), brick(PI4, 2))).plan(done),
        converged()
            .write(StepFixtures.replacementPending(brick(PI3, 1), brick(PI4, 2)))
            .update(
                PI1,
                s ->
                    s.withVolumes(
                        Fact.known(StatusFixtures.volumes(StatusFixtures.withBrickReplaced()))))
            .plan(done));
  }

  private static ClusterFixture withEmptyBrick() {
    ClusterFixture fixture = fresh().write(new LedgerEntry.PeerCreated(PI1, peer(PI1)));
    return fixture.update(
        PI1,
        s -> s.withBricks(Fact.known(StatusFixtures.brickRoots(1, new BrickContent.Empty(), PI1))));
  }

  private static InvariantSample volumeNotPending() {
    List<BrickLocation> one = List.of(brick(PI1, 1));
    return new InvariantSample(
        PlanInvariant.NOT_IN_LEDGER,
        "create a volume that is not pending",
        withEmptyBrick().plan(StepFixtures.createVolume(one)),
        withEmptyBrick()
            .write(new LedgerEntry.VolumePending(DOCKER, one))
            .plan(StepFixtures.createVolume(one)));
  }

  private static InvariantSample volumeWithOtherBricks() {
    List<BrickLocation> one = List.of(brick(PI1, 1));
    return new InvariantSample(
        PlanInvariant.NOT_IN_LEDGER,
        "create a volume with fewer bricks than recorded",
        withEmptyBrick()
            .write(new LedgerEntry.VolumePending(DOCKER, bricks(1)))
            .plan(StepFixtures.createVolume(one)),
        withEmptyBrick()
            .write(new LedgerEntry.VolumePending(DOCKER, one))
            .plan(StepFixtures.createVolume(one)));
  }

  private static InvariantSample volumeCreatedAgain() {
    List<BrickLocation> one = List.of(brick(PI1, 1));
    return new InvariantSample(
        PlanInvariant.CREATED_TWICE,
        "create a volume a second time",
        withEmptyBrick()
            .write(new LedgerEntry.VolumePending(DOCKER, one))
            .write(new LedgerEntry.VolumeCreated(DOCKER, VOLUME))
            .plan(StepFixtures.createVolume(one)),
        withEmptyBrick()
            .write(new LedgerEntry.VolumePending(DOCKER, one))
            .plan(StepFixtures.createVolume(one)));
  }

  private static InvariantSample brickNotPending() {
    return new InvariantSample(
        PlanInvariant.NOT_IN_LEDGER,
        "create a brick that is not pending",
        fresh()
            .write(new LedgerEntry.VolumePending(DOCKER, bricks(1)))
            .plan(StepFixtures.createBrick(brick(PI4, 1))),
        fresh()
            .write(new LedgerEntry.VolumePending(DOCKER, bricks(1)))
            .plan(StepFixtures.createBrick(brick(PI1, 1))));
  }

  private static InvariantSample replacementNotPending() {
    ClusterFixture fixture =
        converged()
            .withoutBricks(PI3)
            .update(
                PI4,
                s ->
                    s.withBricks(
                        Fact.known(StatusFixtures.brickRoots(2, new BrickContent.Empty(), PI4))));
    Step replace = StepFixtures.replace(brick(PI3, 1), brick(PI4, 2));
    return new InvariantSample(
        PlanInvariant.NOT_IN_LEDGER,
        "replace a brick without a pending replacement",
        fixture.approve(replace).plan(replace),
        converged()
            .withoutBricks(PI3)
            .update(
                PI4,
                s ->
                    s.withBricks(
                        Fact.known(StatusFixtures.brickRoots(2, new BrickContent.Empty(), PI4))))
            .write(StepFixtures.replacementPending(brick(PI3, 1), brick(PI4, 2)))
            .approve(replace)
            .plan(replace));
  }
}
