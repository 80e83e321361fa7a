package org.personalcontainers.lab.sim.world;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.lab.sim.world.GlusterFiles.BrickEntry;
import org.personalcontainers.lab.sim.world.GlusterFiles.Definition;

/** Sets the volume-id xattr on empty brick directories. */
final class BrickClaims {
  /** The machine that runs the command; effects are attributed to it. */
  private final Machine machine;

  private final World world;

  BrickClaims(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
  }

  /** Claims the bricks on the given member, and stops at the first unusable one. */
  Optional<DaemonResult> claim(
      Machine member, VolumeName name, Definition definition, List<BrickEntry> bricks) {
    for (BrickEntry brick : bricks) {
      if (brick.location().node().equals(member.name())) {
        Optional<DaemonResult> failure = validate(member, name, brick);
        if (failure.isPresent()) {
          return failure;
        }
        machine.effect("claim of " + brick.path(), () -> mark(member, name, definition, brick));
      }
    }
    return Optional.empty();
  }

  private static Optional<DaemonResult> validate(
      Machine member, VolumeName name, BrickEntry brick) {
    if (!member.bricks().roots().containsKey(name)) {
      return Optional.of(
          new DaemonResult.Rejected(
              "Failed to create brick directory for brick "
                  + brick.path()
                  + ". Reason : No such file or directory"));
    }
    BrickFiles.Directory directory = member.bricks().directory(name, brick.location().number());
    return directory == null || directory.content() instanceof BrickContent.Empty
        ? Optional.empty()
        : Optional.of(new DaemonResult.Rejected(brick.path() + " is already part of a volume"));
  }

  /** A forced start sets the xattr on empty directories but cannot start them as bricks. */
  void markEmpty(Machine member, VolumeName name, Definition definition) {
    for (BrickEntry brick : definition.bricks()) {
      BrickFiles.Directory directory = member.bricks().directory(name, brick.location().number());
      if (brick.location().node().equals(member.name())
          && directory != null
          && directory.content() instanceof BrickContent.Empty) {
        BrickContent uninitialized = new BrickContent.Uninitialized(definition.id());
        machine.effect(
            "volume-id xattr of " + brick.path(),
            () ->
                store(
                    member,
                    name,
                    brick.location(),
                    BrickFiles.Directory.of(uninitialized, directory.kind())));
      }
    }
  }

  private void mark(Machine member, VolumeName name, Definition definition, BrickEntry brick) {
    BrickFiles.Kind kind =
        definition.isArbiter(brick) ? BrickFiles.Kind.ARBITER : BrickFiles.Kind.DATA;
    BrickFiles.Directory claimed =
        BrickFiles.Directory.of(new BrickContent.Claimed(definition.id()), kind);
    store(member, name, brick.location(), claimed);
  }

  /** The xattr is lost if the power fails soon afterwards. */
  private void store(
      Machine member, VolumeName name, BrickLocation location, BrickFiles.Directory marked) {
    member.writeBricks(member.bricks().with(name, location, marked));
    member.brickDisk().xattrs().add(name, location, world.time());
  }
}
