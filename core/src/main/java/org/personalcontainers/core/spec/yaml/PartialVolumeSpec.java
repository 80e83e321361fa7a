package org.personalcontainers.core.spec.yaml;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/** The values of a volume that could be parsed. */
record PartialVolumeSpec(
    MappingReader fields,
    Optional<VolumeName> name,
    Optional<HostPath> mount,
    Optional<Integer> replicas,
    Optional<HostPath> bricks,
    Optional<VolumeSpec.Layout> tree,
    Optional<NodeName> arbiter,
    List<NodeName> nodes) {
  KeyPath path() {
    return fields.path();
  }

  /** Returns the directory that contains the volume's bricks. */
  Optional<HostPath> brickRoot() {
    return bricks.flatMap(path -> name.map(volume -> path.resolve(volume.value())));
  }

  VolumeSpec spec() {
    return new VolumeSpec(
        name.orElseThrow(),
        mount.orElseThrow(),
        replicas.orElseThrow(),
        bricks.orElseThrow(),
        tree.orElseThrow(),
        arbiter,
        nodes);
  }
}
