package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.ClusterFixture.DOCKER;
import static org.personalcontainers.core.check.ClusterFixture.PI1;
import static org.personalcontainers.core.check.ClusterFixture.PI2;
import static org.personalcontainers.core.check.ClusterFixture.brick;
import static org.personalcontainers.core.check.ClusterFixture.converged;
import static org.personalcontainers.core.check.ClusterFixture.fresh;

import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** Samples for mounts and the directories in them. */
final class MountSamples {
  private static final HostPath MOUNT_POINT = new HostPath("/opt/docker");

  private MountSamples() {}

  static List<InvariantSample> all() {
    return List.of(
        notStarted(),
        volumeUnknown(),
        directoryWithoutMarker(),
        directoriesWithoutMount(),
        directoriesInHungMount(),
        replaceSlowMount(),
        mountsUnknown());
  }

  static StorageStep createDirectories(VolumeName volume) {
    return new MountStep.CreateDirectories(PI1, volume, MOUNT_POINT, VolumeSpec.Layout.STANDARD);
  }

  static UnaryOperator<NodeStatus> mounted(VolumeName volume) {
    return mounted(volume, MountStatus.Health.RESPONSIVE);
  }

  private static UnaryOperator<NodeStatus> mounted(VolumeName volume, MountStatus.Health health) {
    TreeMap<HostPath, MountStatus> mounts = new TreeMap<>();
    mounts.put(
        MOUNT_POINT,
        new MountStatus(
            new MountStatus.Source.Volume(volume), health, MountStatus.Tree.INCOMPLETE));
    return status -> status.withMounts(Fact.known(mounts));
  }

  private static StorageStep mount() {
    return mount(new MountStatus.Source.Volume(DOCKER));
  }

  private static StorageStep mount(MountStatus.Source source) {
    return new MountStep.MountVolume(PI1, DOCKER, MOUNT_POINT, source, List.of(PI1, PI2));
  }

  private static InvariantSample notStarted() {
    GlusterVolume created = StatusFixtures.volume(GlusterVolume.State.CREATED, Fact.known(0));
    return new InvariantSample(
        PlanInvariant.INVALID_MOUNT,
        "mount a volume that is not started",
        converged()
            .updateAll(s -> s.withVolumes(Fact.known(StatusFixtures.volumes(created))))
            .plan(mount()),
        converged().plan(mount()));
  }

  private static InvariantSample volumeUnknown() {
    return new InvariantSample(
        PlanInvariant.INVALID_MOUNT,
        "mount a volume that no node reports",
        converged().updateAll(s -> s.withVolumes(Fact.unknown("down"))).plan(mount()),
        converged().update(PI1, s -> s.withVolumes(Fact.unknown("down"))).plan(mount()));
  }

  private static InvariantSample directoryWithoutMarker() {
    StorageStep mount = mount(new MountStatus.Source.Directory(brick(PI1, 1).path()));
    ClusterFixture pending = fresh().write(new LedgerEntry.DirectoryPending(DOCKER, brick(PI1, 1)));
    ClusterFixture created =
        fresh()
            .write(new LedgerEntry.DirectoryPending(DOCKER, brick(PI1, 1)))
            .write(new LedgerEntry.DirectoryCreated(DOCKER, PI1))
            .update(
                PI1,
                s ->
                    s.withBricks(
                        Fact.known(StatusFixtures.brickRoots(1, new BrickContent.Foreign(), PI1))));
    return new InvariantSample(
        PlanInvariant.INVALID_MOUNT,
        "mount a directory whose disk is missing",
        pending.plan(mount),
        created.plan(mount));
  }

  private static InvariantSample directoriesWithoutMount() {
    return new InvariantSample(
        PlanInvariant.INVALID_MOUNT,
        "create directories where nothing is mounted",
        converged().plan(createDirectories(DOCKER)),
        converged().update(PI1, mounted(DOCKER)).plan(createDirectories(DOCKER)));
  }

  private static InvariantSample directoriesInHungMount() {
    return new InvariantSample(
        PlanInvariant.INVALID_MOUNT,
        "create directories in a hung mount",
        converged()
            .update(PI1, mounted(DOCKER, MountStatus.Health.SLOW))
            .plan(createDirectories(DOCKER)),
        converged().update(PI1, mounted(DOCKER)).plan(createDirectories(DOCKER)));
  }

  private static InvariantSample replaceSlowMount() {
    return new InvariantSample(
        PlanInvariant.INVALID_MOUNT,
        "replace a slow mount",
        converged().update(PI1, mounted(DOCKER, MountStatus.Health.SLOW)).plan(mount()),
        converged().update(PI1, mounted(DOCKER, MountStatus.Health.DEAD)).plan(mount()));
  }

  private static InvariantSample mountsUnknown() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "mount while the existing mounts are unknown",
        converged().update(PI1, s -> s.withMounts(Fact.unknown("timed out"))).plan(mount()),
        converged().plan(mount()));
  }
}
