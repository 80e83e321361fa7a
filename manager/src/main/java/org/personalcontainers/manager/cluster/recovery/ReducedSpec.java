package org.personalcontainers.manager.cluster.recovery;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.spec.VolumeSpec;

/** Derives a valid spec for the nodes that remain. */
final class ReducedSpec {
  private ReducedSpec() {}

  /** A list that names a lost node falls back to its default. The storage driver is kept. */
  static ClusterSpec without(ClusterSpec spec, Set<NodeName> lost) {
    ClusterSpec reduced = spec.withoutNodes(lost);
    TreeMap<VolumeName, VolumeSpec> volumes = new TreeMap<>(spec.storage().volumes());
    volumes.replaceAll((_, volume) -> without(volume, lost, reduced.nodes().size()));
    return reduced.toBuilder()
        .storage(new StorageSpec(spec.storage().driver(), volumes, spec.storage().tls()))
        .build();
  }

  private static VolumeSpec without(VolumeSpec volume, Set<NodeName> lost, int remaining) {
    int bricks = volume.replicas() + (volume.arbiter().isPresent() ? 1 : 0);
    if (bricks <= remaining
        && Collections.disjoint(volume.nodes(), lost)
        && volume.arbiter().filter(lost::contains).isEmpty()) {
      return volume;
    }
    int highestOdd = remaining % 2 == 1 ? remaining : remaining - 1;
    return volume.toBuilder()
        .replicas(Math.min(bricks, highestOdd))
        .arbiter(Optional.empty())
        .nodes(List.of())
        .build();
  }
}
