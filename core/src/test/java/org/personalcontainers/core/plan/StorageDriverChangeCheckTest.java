package org.personalcontainers.core.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.VolumeId;

/** Tests deleting a failed node from a cluster.yml that sets no storage driver. */
class StorageDriverChangeCheckTest {
  private static final String TWO =
      """
      cluster: home
      nodes:
        pi1: {address: 192.168.1.11}
        pi2: {address: 192.168.1.12}
      """;
  private static final String THREE = TWO + "  pi3: {address: 192.168.1.13}\n";

  private static Ledger withReplicatedVolume() {
    TreeMap<VolumeName, VolumeRecord> volumes = new TreeMap<>();
    volumes.put(
        new VolumeName("docker"),
        new VolumeRecord.Created(new VolumeId("volume-docker"), List.of(), Optional.empty()));
    return new Ledger(
        new ClusterId("test"),
        1,
        new SwarmRecord.NotCreated(),
        new TreeMap<>(),
        new TreeMap<>(),
        volumes,
        new TreeSet<>());
  }

  private static ClusterSpec spec(String yaml) {
    ClusterSpecResult result = ClusterYaml.parse("cluster.yml", yaml);
    return assertInstanceOf(ClusterSpecResult.Valid.class, result, result::toString).spec();
  }

  private static Optional<String> remedy(String before, String next) {
    return StorageDriverChangeCheck.check(withReplicatedVolume(), spec(before), next)
        .map(InvalidValueException::remedy);
  }

  @Test
  void rejectsNodeDeletionThatMakesReplicatedVolumeLocal() {
    assertEquals(
        Optional.of(
            "keep pi3 in cluster.yml until you have replaced it (pcctl node replace pi3), or add"
                + " another node first and then run: pcctl node rm pi3"),
        remedy(THREE, TWO));
  }

  @Test
  void rejectsRemovingExplicitGlusterDriver() {
    String explicitDriver = "storage: {driver: gluster, volumes: {docker: {replicas: 1}}}\n";
    assertEquals(
        Optional.of("keep storage: {driver: gluster} in cluster.yml"),
        remedy(TWO + explicitDriver, TWO));
  }

  @Test
  void acceptsExplicitLocalDriver() {
    assertEquals(Optional.empty(), remedy(THREE, TWO + "storage: {driver: local}\n"));
  }

  /** Otherwise no change to such a cluster would be possible. */
  @Test
  void acceptsDriverThatWasAlreadyLocal() {
    assertEquals(Optional.empty(), remedy(TWO, TWO));
  }

  @Test
  void acceptsChangeWithoutReplicatedVolumes() {
    Ledger empty = Ledger.empty(new ClusterId("test"));
    assertEquals(Optional.empty(), StorageDriverChangeCheck.check(empty, spec(THREE), TWO));
  }
}
