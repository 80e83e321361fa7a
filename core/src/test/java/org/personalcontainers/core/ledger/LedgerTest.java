package org.personalcontainers.core.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;

/** Uses a local volume on two nodes, one of which leaves the spec and returns. */
class LedgerTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final VolumeName DOCKER = new VolumeName("docker");
  private static final Ledger CREATED =
      Ledger.empty(new ClusterId("test")).with(DOCKER, local(List.of(), List.of(PI1, PI2)));

  private static VolumeRecord local(List<NodeName> pending, List<NodeName> created) {
    return new VolumeRecord.Local(locations(pending), locations(created));
  }

  private static SortedMap<NodeName, BrickLocation> locations(List<NodeName> nodes) {
    HostPath root = new HostPath("/gluster/volumes/docker");
    TreeMap<NodeName, BrickLocation> locations = new TreeMap<>();
    nodes.forEach(node ->
        locations.put(node, new BrickLocation(node, root, 1, new BrickId("docker/" + node))));
    return locations;
  }

  @Test
  void marksDirectoryPendingWhenRemovedNodeReturns() {
    Ledger removed = CREATED.nextRevision(List.of(PI1)).withNodeRemoved(PI2);
    assertEquals(CREATED.volumes(), removed.volumes());
    Ledger readded = removed.nextRevision(List.of(PI1, PI2));
    assertEquals(local(List.of(PI2), List.of(PI1)), readded.volumes().get(DOCKER));
  }

  /** The node was only deleted from cluster.yml, not removed by the operator. */
  @Test
  void keepsDirectoryCreatedWhenNodeWasNotRemoved() {
    Ledger readded = CREATED.nextRevision(List.of(PI1)).nextRevision(List.of(PI1, PI2));
    assertEquals(CREATED.volumes(), readded.volumes());
  }
}
