package org.personalcontainers.core.volume;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;

/**
 * The location of an existing or planned brick. Brick numbers are never reused, so leftovers from a
 * failed attempt are never adopted.
 *
 * @param root the volume's brick root in the spec when the brick was recorded
 * @param adoptedPath the directory of a brick that was created by hand, which is not in the root
 */
public record BrickLocation(
    NodeName node, HostPath root, int number, BrickId id, Optional<HostPath> adoptedPath) {
  /** The number of a brick that was created by hand. The cluster numbers its own bricks from 1. */
  public static final int ADOPTED = 0;

  public BrickLocation(NodeName node, HostPath root, int number, BrickId id) {
    this(node, root, number, id, Optional.empty());
  }

  public static BrickLocation adopted(
      NodeName node, HostPath root, VolumeId volume, HostPath path) {
    return new BrickLocation(node, root, ADOPTED, BrickId.adopted(volume), Optional.of(path));
  }

  public HostPath path() {
    return adoptedPath.orElseGet(() -> root.resolve("brick." + number));
  }

  public static String describe(List<BrickLocation> bricks) {
    return bricks.stream().map(it -> it.node + ":" + it.path()).collect(Collectors.joining(", "));
  }
}
