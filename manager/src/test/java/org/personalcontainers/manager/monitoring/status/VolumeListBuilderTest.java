package org.personalcontainers.manager.monitoring.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.core.api.storage.VolumeList.MountState.MOUNTED;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.api.cluster.NodeDetails;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.api.ApiFixture;

class VolumeListBuilderTest {
  /** The volume docker was created with two nodes, and the volume shared was added later. */
  private static final String GROWN = "local-volume-after-growth";

  /** In some scenarios the spec has a layout that cannot be applied yet. */
  @ParameterizedTest
  @CsvSource({
    "nothing-to-do, 3, 0",
    "arbiter-removed-from-spec, 2, 1",
    "arbiter-added-to-spec, 3, 0"
  })
  void reportsActualLayoutInsteadOfSpec(String folder, int replicas, int arbiters) {
    assertEquals(
        Optional.of(new VolumeList.Replication(replicas, arbiters)),
        volumes(folder).getFirst().replication());
  }

  private static List<VolumeList.Volume> volumes(String folder) {
    return new VolumeListBuilder(planningInput(folder)).all().volumes();
  }

  private static PlanningInput planningInput(String folder) {
    return ApiFixture.of(folder).cluster().lastPass().orElseThrow().input();
  }

  /** Gluster does not know the volume, which is expected. */
  @Test
  void localVolumeStaysLocalWhenSpecSaysReplicated() {
    assertEquals(VolumeList.State.LOCAL, volumes(GROWN).getFirst().state());
    assertEquals(Optional.empty(), volumes(GROWN).getFirst().replication());
  }

  /**
   * Only the volume docker needs the directory tree, but agents report the tree for every volume.
   */
  @Test
  void volumeWithoutDirectoryTreeIsShownAsMounted() {
    VolumeList.Volume shared = volumes(GROWN).getLast();
    assertEquals(
        List.of(MOUNTED, MOUNTED, MOUNTED),
        shared.mounts().stream().map(VolumeList.NodeMount::state).toList());
    NodeDetails.Facts facts =
        new NodeListBuilder(planningInput(GROWN)).facts(new NodeName("pi3")).orElseThrow();
    assertEquals(
        Fact.known(List.of(new NodeDetails.Mount(new HostPath("/srv/shared"), MOUNTED))),
        facts.mounts());
  }
}
