package org.personalcontainers.manager.store.history;

import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.VolumeName;

/** Changes cluster.yml so that a local volume is replicated, and preserves the other lines. */
public final class ReplicationYamlEditor {
  private static final Pattern ONE_REPLICA = Pattern.compile("replicas:\\s*(1)\\b");

  private ReplicationYamlEditor() {}

  /** Selects the Gluster driver, and changes the volume's replica count if it is set to 1. */
  public static String edit(String yaml, ClusterSpec spec, VolumeName volume, int replicas) {
    String gluster =
        spec.storage().driver() == StorageSpec.Driver.GLUSTER
            ? yaml
            : NodeYamlEditor.withDriver(yaml, StorageSpec.Driver.GLUSTER);
    Stream<String> counts =
        ONE_REPLICA
            .matcher(gluster)
            .results()
            .map(match ->
                gluster.substring(0, match.start(1)) + replicas + gluster.substring(match.end(1)));
    return Stream.concat(Stream.of(gluster), counts)
        .filter(text -> isReplicated(text, volume))
        .findFirst()
        .orElseGet(() -> ClusterYaml.print(replicated(spec, volume, replicas)));
  }

  private static boolean isReplicated(String yaml, VolumeName name) {
    return ClusterYaml.parse("cluster.yml", yaml)
            instanceof ClusterSpecResult.Valid(var spec, var _)
        && spec.storage().driver() == StorageSpec.Driver.GLUSTER
        && Objects.requireNonNull(spec.storage().volumes().get(name)).replicas() > 1;
  }

  private static ClusterSpec replicated(ClusterSpec spec, VolumeName name, int replicas) {
    SortedMap<VolumeName, VolumeSpec> volumes = new TreeMap<>(spec.storage().volumes());
    volumes.computeIfPresent(name, (_, volume) -> volume.toBuilder().replicas(replicas).build());
    return spec.toBuilder()
        .storage(spec.storage().with(StorageSpec.Driver.GLUSTER, volumes))
        .build();
  }
}
