package org.personalcontainers.manager.monitoring.health.node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.MachineHealth;
import org.personalcontainers.core.health.MachineHealth.Disk;
import org.personalcontainers.core.health.MachineHealth.Space;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports disks that are read-only, or that run out of space or inodes. */
public final class DiskHealthCheck implements HealthCheck {
  /** ext4 keeps up to 16 MiB for metadata, and counts them as free. */
  private static final long MIN_FREE_BYTES = 20L << 20;

  /** The default of Gluster's storage.reserve. It applies to the free space that root sees. */
  private static final int BRICK_RESERVE_PERCENT = 1;

  private static final String NEVER_DELETE =
      "Never delete files in a brick directory, in Docker's directories or in /var/lib/personal-containers*.";

  private static final int FILLING_PERCENT = 90;

  /** An open finding is resolved only below this usage, so that it does not flap. */
  private static final int RESOLVED_PERCENT = 88;

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    input.nodes().keySet().forEach(node -> new NodeDisks(input, node, findings).check());
  }

  /** Returns whether the node's manager has no space for its log. */
  static boolean isSystemDiskFull(HealthInput input, NodeName node) {
    return input.machine(node).stream()
        .flatMap(machine -> machine.disks().stream())
        .anyMatch(disk -> disk.system() && disk.space().availableBytes() < MIN_FREE_BYTES);
  }

  private record NodeDisks(HealthInput input, NodeName node, FindingCollector findings) {
    void check() {
      add(
          FindingCode.DISK_READ_ONLY,
          Disk::readOnly,
          disk -> name(disk) + " is read-only, probably after an I/O error. " + contents(disk),
          _ ->
              ("On %s, look for disk errors with: journalctl --dmesg --priority=err. If the disk or"
                      + " SD card is failing, replace it. Otherwise, reboot the node.")
                  .formatted(node));
      add(
          FindingCode.DISK_FULL,
          disk -> !disk.readOnly() && isFull(disk),
          disk -> "%s is full (%s). %s".formatted(name(disk), space(disk), consequences(disk)),
          this::freeSpace);
      int limit = limit(FindingCode.DISK_FILLING);
      add(
          FindingCode.DISK_FILLING,
          disk -> !disk.readOnly() && !isFull(disk) && usedPercent(disk.space()) >= limit,
          disk ->
              "%s is %d%% used (%s). %s Writes still succeed."
                  .formatted(name(disk), usedPercent(disk.space()), space(disk), contents(disk)),
          this::freeSpace);
      int inodeLimit = limit(FindingCode.INODES_LOW);
      add(
          FindingCode.INODES_LOW,
          disk -> !disk.readOnly() && usedInodePercent(disk) >= inodeLimit,
          this::describeInodes,
          disk ->
              "Delete small files that you do not need. %s To find them, run on %s: du --inodes -xd3 %s | sort -n | tail"
                  .formatted(NEVER_DELETE, node, disk.mountPoint()));
    }

    /** Adds one finding for all affected disks of the node. */
    private void add(
        FindingCode code,
        Predicate<Disk> isAffected,
        Function<Disk, String> message,
        Function<Disk, String> remedy) {
      List<Disk> affected = disks(node).stream().filter(isAffected).toList();
      if (!affected.isEmpty()) {
        boolean stopsVolume =
            (code == FindingCode.DISK_FULL || code == FindingCode.DISK_READ_ONLY)
                && affected.stream()
                    .filter(DiskHealthCheck::rejectsBrickWrites)
                    .anyMatch(disk -> disk.volumes().stream().anyMatch(this::rejectsWrites));
        findings.add(
            code,
            stopsVolume ? Severity.CRITICAL : Severity.WARNING,
            EventSubject.node(node),
            affected.stream().map(message).collect(Collectors.joining(" ")),
            remedy.apply(affected.getFirst()));
      }
    }

    private List<Disk> disks(NodeName name) {
      return input.machine(name).map(MachineHealth::disks).orElse(List.of());
    }

    private int limit(FindingCode code) {
      return input.isOpen(code, EventSubject.node(node)) ? RESOLVED_PERCENT : FILLING_PERCENT;
    }

    private boolean isGluster(VolumeName volume) {
      return !(input.cluster().ledger().volumes().get(volume) instanceof VolumeRecord.Local);
    }

    private boolean hasBrick(Disk disk) {
      return disk.volumes().stream().anyMatch(this::isGluster);
    }

    private boolean isFull(Disk disk) {
      return disk.space().availableBytes() < MIN_FREE_BYTES
          || (hasBrick(disk) && rejectsBrickWrites(disk));
    }

    private String name(Disk disk) {
      String kind =
          disk.system() ? "system" : disk.docker() ? "Docker" : hasBrick(disk) ? "brick" : "data";
      return "The %s disk of %s (%s)".formatted(kind, node, disk.mountPoint());
    }

    private String contents(Disk disk) {
      List<String> parts = new ArrayList<>();
      if (disk.system()) {
        parts.add("the cluster's state");
      }
      if (disk.docker()) {
        parts.add("Docker's data");
      }
      disk.volumes()
          .forEach(
              name -> parts.add((isGluster(name) ? "a brick of " : "") + "volume \"" + name + '"'));
      String last = parts.removeLast();
      return "It holds " + (parts.isEmpty() ? "" : String.join(", ", parts) + " and ") + last + ".";
    }

    private String consequences(Disk disk) {
      List<String> sentences = new ArrayList<>(List.of(contents(disk)));
      if (disk.space().availableBytes() < MIN_FREE_BYTES) {
        boolean rootCanWrite = disk.space().freeBytes() >= MIN_FREE_BYTES;
        if (rootCanWrite) {
          sentences.add(
              "Only root can still write, to the last %s."
                  .formatted(ByteSizes.format(disk.space().freeBytes())));
        }
        if (disk.system()
            && input.status().managers().stream().anyMatch(it -> it.node().equals(node))) {
          sentences.add("The manager on " + node + " cannot save changes.");
        }
        if (disk.docker() && !rootCanWrite) {
          sentences.add("Docker cannot pull images or start containers there.");
        }
      }
      if (rejectsBrickWrites(disk)) {
        disk.volumes().forEach(volume -> consequence(disk, volume).ifPresent(sentences::add));
      }
      return String.join(" ", sentences);
    }

    private Optional<String> consequence(Disk disk, VolumeName volume) {
      if (!isGluster(volume) && disk.space().availableBytes() >= MIN_FREE_BYTES) {
        return Optional.empty();
      }
      return Optional.of(
          rejectsWrites(volume)
              ? "Writes to volume \"%s\" fail.".formatted(volume)
              : "New data of volume \"%s\" is stored only on the other bricks.".formatted(volume));
    }

    /** A write needs a majority of the bricks. A local volume has only this node's directory. */
    private boolean rejectsWrites(VolumeName volume) {
      long rejecting =
          input.nodes().keySet().stream()
              .flatMap(name -> disks(name).stream())
              .filter(disk -> disk.volumes().contains(volume) && rejectsBrickWrites(disk))
              .count();
      var cluster = input.cluster();
      return !isGluster(volume)
          || cluster.volume(volume).filter(it -> 2 * rejecting >= it.bricks().size()).isPresent();
    }

    private String describeInodes(Disk disk) {
      MachineHealth.Inodes inodes = disk.inodes().orElseThrow();
      return "%s has %d of %d inodes free. %s %s"
          .formatted(
              name(disk),
              inodes.free(),
              inodes.total(),
              contents(disk),
              inodes.free() == 0
                  ? "No file can be created on it."
                  : "When they run out, no file can be created on it.");
    }

    private String freeSpace(Disk disk) {
      List<String> steps = new ArrayList<>();
      if (disk.docker()) {
        steps.add(
            "Remove untagged images with \"docker image prune\" on "
                + node
                + ". With --all, it also deletes the images of stopped stacks, even those that cannot be pulled again.");
      }
      var volumes = input.cluster().spec().storage().volumes();
      disk.volumes().stream()
          .flatMap(name -> Optional.ofNullable(volumes.get(name)).stream())
          .forEach(volume ->
              steps.add(
                  volume.name().equals(BlockVolumeName.STORE)
                      ? freeBlockStore()
                      : "Delete your apps' unneeded files below %s, except in %1$s/private."
                          .formatted(volume.mount())));
      steps.add(
          "%s To see what uses the space, run on %s: du -xhd3 %s | sort -h | tail"
              .formatted(NEVER_DELETE, node, disk.mountPoint()));
      return String.join(" ", steps);
    }

    private String freeBlockStore() {
      String largest =
          input.cluster().statuses().values().stream()
              .flatMap(status -> status.blocks().stream())
              .flatMap(blocks -> blocks.devices().entrySet().stream())
              .sorted(Comparator.comparingLong(it -> -it.getValue().sizeBytes()))
              .limit(3)
              .map(it ->
                  "%s (%s)".formatted(it.getKey(), ByteSizes.format(it.getValue().sizeBytes())))
              .collect(Collectors.joining(", "));
      return (largest.isEmpty() ? "" : "The largest block volumes in use are " + largest + ". ")
          + "List all volumes with \"pcctl volume ls\", and delete one that no stack uses with \"pcctl volume rm NAME\".";
    }
  }

  /** Bricks run as root, so they also use the blocks that ext4 reserves. */
  private static boolean rejectsBrickWrites(Disk disk) {
    long reserve = disk.space().sizeBytes() * BRICK_RESERVE_PERCENT / 100;
    return disk.readOnly() || disk.space().freeBytes() <= Math.max(reserve, MIN_FREE_BYTES);
  }

  private static String space(Disk disk) {
    return "%s of %s available"
        .formatted(
            ByteSizes.format(disk.space().availableBytes()),
            ByteSizes.format(disk.space().sizeBytes()));
  }

  /** Rounds up and leaves out the reserved blocks, as df does. */
  private static long usedPercent(Space space) {
    long used = space.sizeBytes() - space.freeBytes();
    return Math.ceilDiv(100 * used, used + space.availableBytes());
  }

  private static long usedInodePercent(Disk disk) {
    return disk.inodes().map(it -> 100 - 100 * it.free() / it.total()).orElse(0L);
  }
}
