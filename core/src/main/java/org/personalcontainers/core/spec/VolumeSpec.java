package org.personalcontainers.core.spec;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/**
 * The desired state of a volume.
 *
 * @param bricks the parent directory of the bricks on each node: {@code
 *     <bricks>/<volume>/brick.<n>}
 * @param nodes the nodes that hold replicas; if empty, the first nodes by name are chosen once and
 *     kept
 * @param arbiter a node that only votes, in addition to the replicas
 */
public record VolumeSpec(
    VolumeName name,
    HostPath mount,
    int replicas,
    HostPath bricks,
    Layout tree,
    Optional<NodeName> arbiter,
    List<NodeName> nodes) {
  public static final HostPath DEFAULT_MOUNT = new HostPath("/opt/docker");
  public static final HostPath DEFAULT_BRICKS = new HostPath("/gluster/volumes");

  public VolumeSpec {
    if (replicas < 1) {
      throw new IllegalArgumentException("volume " + name + " requires at least one replica");
    }
    nodes = List.copyOf(nodes);
  }

  public HostPath brickRoot() {
    return bricks.resolve(name.value());
  }

  /** The directories that the cluster creates in a volume. */
  public enum Layout {
    /** The directories config, logs, services and private. */
    STANDARD,
    NONE
  }

  /** Returns a builder for a volume with three replicas and the standard directories. */
  public static Builder builder(VolumeName name, HostPath mount) {
    return new VolumeSpec(
            name, mount, 3, DEFAULT_BRICKS, Layout.STANDARD, Optional.empty(), List.of())
        .toBuilder();
  }

  public Builder toBuilder() {
    return new Builder();
  }

  /** Builds a modified copy. */
  public final class Builder {
    private int replicas = VolumeSpec.this.replicas;
    private HostPath bricks = VolumeSpec.this.bricks;
    private Layout tree = VolumeSpec.this.tree;
    private Optional<NodeName> arbiter = VolumeSpec.this.arbiter;
    private List<NodeName> nodes = VolumeSpec.this.nodes;

    private Builder() {}

    public Builder replicas(int value) {
      replicas = value;
      return this;
    }

    public Builder bricks(HostPath value) {
      bricks = value;
      return this;
    }

    public Builder tree(Layout value) {
      tree = value;
      return this;
    }

    public Builder arbiter(Optional<NodeName> value) {
      arbiter = value;
      return this;
    }

    public Builder nodes(List<NodeName> value) {
      nodes = value;
      return this;
    }

    public VolumeSpec build() {
      return new VolumeSpec(name, mount, replicas, bricks, tree, arbiter, nodes);
    }
  }
}
