package org.personalcontainers.core.value;

/**
 * The name of a block volume, which is its name in Docker, such as {@code gitea_data}. A block
 * volume is an ext4 image in the block store, mounted on one node at a time.
 */
public record BlockVolumeName(String value) implements StringValue<BlockVolumeName> {
  public static final String DOCKER_SUFFIX = ".block";

  /** The block store: the replicated volume that holds the images. */
  public static final VolumeName STORE = new VolumeName("blocks");

  /** Outside the state directory, because a reset of a node deletes that recursively. */
  public static final HostPath STORE_MOUNT =
      new HostPath("/var/lib/personal-containers-storage/blocks");

  public static final HostPath MOUNT_ROOT =
      new HostPath("/var/lib/personal-containers-storage/volumes");

  /** Each attached volume has its own mount of the block store in this directory. */
  public static final HostPath CLIENT_ROOT =
      new HostPath("/var/lib/personal-containers-storage/clients");

  /** Gluster stores an image in files of this size, and heals each of them separately. */
  public static final long SHARD_BYTES = 16L << 20;

  public static final String LABEL_PREFIX = LabelName.RESERVED_PREFIX + "volume.";
  public static final String LABEL_VALUE = "attached";

  public BlockVolumeName {
    NameValidator.validate("volume name", value, NameValidator.COMPOSE, 96);
  }

  /** Rounds a size down. ext4 does not use a smaller remainder. */
  public static long wholeShards(long bytes) {
    return bytes / SHARD_BYTES * SHARD_BYTES;
  }

  public HostPath image() {
    return STORE_MOUNT.resolve(imageName());
  }

  public String imageName() {
    return value + ".img";
  }

  public HostPath clientMount() {
    return CLIENT_ROOT.resolve(value);
  }

  public HostPath mountPoint() {
    return MOUNT_ROOT.resolve(value);
  }

  /** The directory that containers get. It does not exist while the volume is not mounted. */
  public HostPath dataDirectory() {
    return mountPoint().resolve("data");
  }

  /**
   * The Docker volume that binds the data directory. It has its own name, because Docker would
   * reuse a local volume of the same name and ignore the options.
   */
  public String dockerVolume() {
    return value + DOCKER_SUFFIX;
  }

  /** The label of the swarm node on which the volume is mounted. */
  public LabelName label() {
    return new LabelName(LABEL_PREFIX + value);
  }

  /** The placement constraint of the services that use the volume. */
  public String constraint() {
    return "node.labels." + label() + " == " + LABEL_VALUE;
  }

  @Override
  public String toString() {
    return value;
  }
}
