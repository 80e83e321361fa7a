package org.personalcontainers.core.plan;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/** The effect that the removal of a node has on the spec. */
public record NodeRemoval(ClusterSpec spec, Ledger ledger, NodeName node) {
  /** Returns the end of a remedy that suggests a replacement. */
  public static String replaceCommand(NodeName node) {
    return "pcctl node replace %s --with NODE (it first lists the data that exists only on %1$s)"
        .formatted(node);
  }

  /** Returns the spec without the node. It is invalid if a replicated volume needs the node. */
  public ClusterSpec remainingSpec() {
    ClusterSpec reduced = spec.withoutNodes(Set.of(node));
    return volumesWithTooFewNodes().findAny().isPresent()
        ? reduced.toBuilder().storage(actualStorage()).build()
        : reduced;
  }

  /** Returns a replicated volume for which too few nodes would remain. */
  public Optional<VolumeName> volumeNeedingNode() {
    return volumesWithTooFewNodes().filter(volume -> !isLocal(volume)).findFirst();
  }

  private Stream<VolumeName> volumesWithTooFewNodes() {
    if (!spec.nodes().containsKey(node) || spec.storage().driver() != StorageSpec.Driver.GLUSTER) {
      return Stream.empty();
    }
    int remaining = spec.nodes().size() - 1;
    return spec.storage().volumes().values().stream()
        .filter(volume -> volume.replicas() + (volume.arbiter().isPresent() ? 1 : 0) > remaining)
        .map(VolumeSpec::name);
  }

  /** A volume created as a local directory stays local, regardless of the current spec. */
  private boolean isLocal(VolumeName volume) {
    return ledger.volumes().get(volume) instanceof VolumeRecord.Local;
  }

  /**
   * Uses the local driver if no volume is replicated, which is the default of cluster.yml for two
   * nodes.
   */
  private StorageSpec actualStorage() {
    StorageSpec storage = spec.storage();
    TreeMap<VolumeName, VolumeSpec> volumes = new TreeMap<>(storage.volumes());
    volumes.replaceAll((name, volume) -> isLocal(name) ? singleReplica(volume) : volume);
    boolean local =
        Stream.concat(volumes.keySet().stream(), ledger.volumes().keySet().stream())
            .allMatch(this::isLocal);
    return storage.with(local ? StorageSpec.Driver.LOCAL : storage.driver(), volumes);
  }

  private static VolumeSpec singleReplica(VolumeSpec volume) {
    return volume.toBuilder().replicas(1).arbiter(Optional.empty()).nodes(List.of()).build();
  }
}
