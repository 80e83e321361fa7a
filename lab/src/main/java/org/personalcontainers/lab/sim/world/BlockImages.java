package org.personalcontainers.lab.sim.world;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;

/** The images in the block store, and the machines that can write to them. */
public final class BlockImages {
  private final World world;
  private final Map<BlockVolumeName, Image> images = new TreeMap<>();
  private final Set<BlockVolumeName> created = new TreeSet<>();
  private long capacityBytes = 64L << 30;
  private boolean fencesDisabled;
  private Optional<String> violation = Optional.empty();

  static final class Image {
    long sizeBytes;
    long usedBytes;
    boolean damaged;

    /** Counts the devices that were set up. Only the last one has a valid cache. */
    int attachments;
  }

  BlockImages(World world) {
    this.world = world;
  }

  Optional<Image> find(BlockVolumeName volume) {
    return Optional.ofNullable(images.get(volume));
  }

  void create(BlockVolumeName volume, long sizeBytes) {
    if (!created.add(volume) && violation.isEmpty()) {
      violation = Optional.of("the image of volume " + volume + " was created twice");
    }
    Image image = new Image();
    image.sizeBytes = sizeBytes;
    images.put(volume, image);
  }

  public boolean hasSpace(long bytes) {
    return images.values().stream().mapToLong(image -> image.sizeBytes).sum() + bytes
        <= capacityBytes;
  }

  public boolean exists(BlockVolumeName volume) {
    return images.containsKey(volume);
  }

  /** Writes data, as far as it fits. */
  public void fill(BlockVolumeName volume, long usedBytes) {
    find(volume).ifPresent(image -> image.usedBytes = Math.min(usedBytes, image.sizeBytes));
    world.changed();
  }

  /** Damages the file system beyond what e2fsck repairs unattended, or repairs it by hand. */
  public void setDamaged(BlockVolumeName volume, boolean damaged) {
    find(volume).ifPresent(image -> image.damaged = damaged);
  }

  /** Deletes the image on purpose, so that its name can be used again. */
  public void delete(BlockVolumeName volume) {
    created.remove(volume);
    images.remove(volume);
  }

  /** Deletes the image by accident. */
  public void lose(BlockVolumeName volume) {
    images.remove(volume);
  }

  /** Makes every machine accept a fence without enforcing it, to show that it is needed. */
  public void disableFences() {
    fencesDisabled = true;
  }

  boolean areFencesDisabled() {
    return fencesDisabled;
  }

  public void setCapacity(long bytes) {
    capacityBytes = bytes;
  }

  /** Returns the machines that have a device for the volume and reach a quorum of the bricks. */
  public List<NodeName> writers(BlockVolumeName volume) {
    List<NodeName> writers = new ArrayList<>();
    for (Machine machine : world.all()) {
      if (machine.blocks().canWrite(volume)) {
        writers.add(machine.name());
      }
    }
    return writers;
  }

  /** Returns the first violation of the rules that a volume has one writer and one image. */
  public Optional<String> violation() {
    return violation;
  }

  /** Of two writers, one has been superseded, so this check also finds them. */
  void check() {
    for (Machine machine : world.all()) {
      for (BlockVolumeName volume : machine.blocks().superseded()) {
        if (violation.isEmpty() && machine.blocks().canWrite(volume)) {
          violation =
              Optional.of(
                  "%s can write to volume %s, which was attached again since; its writers are %s"
                      .formatted(machine.name(), volume, writers(volume)));
        }
      }
    }
  }
}
