package org.personalcontainers.manager.control.preview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.PeerId;

class PlanPreviewTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 9})
  void convergesFromFreshNodes(int nodes) {
    PlanPreview preview = ValidatingPlanner.previewAndValidate(FreshNodes.input(nodes));
    assertEquals(List.of(), preview.remaining().waiting());
    assertEquals(nodes, members(preview.outcome()));
    assertEquals(1, managers(preview.outcome()) % 2);
  }

  @Test
  void includesVolumeIfGlusterdHasNeverRun() {
    PlanningInput input = FreshNodes.input(3);
    TreeMap<NodeName, Observation> observations = new TreeMap<>();
    for (NodeName node : input.observations().keySet()) {
      NodeStatus status =
          FreshNodes.status(node)
              .withPool(Fact.unknown("stopped"))
              .withVolumes(Fact.unknown("stopped"));
      observations.put(node, new Observation.Reachable(status, List.of()));
    }

    PlanPreview preview =
        ValidatingPlanner.previewAndValidate(
            new PlanningInput(input.spec(), observations, input.ledger()));

    assertEquals(List.of(), preview.remaining().waiting());
    assertEquals(
        input.spec().storage().volumes().keySet(), preview.outcome().ledger().volumes().keySet());
  }

  /** Two system disks were written from one image on which glusterd had already run. */
  @Test
  void reportsClonedPeerUuid() {
    PlanningInput input = FreshNodes.input(3);
    GlusterPool copied = new GlusterPool(new PeerId("peer-pi1"), new TreeMap<>());
    NodeStatus clone = FreshNodes.status(new NodeName("pi3")).withPool(Fact.known(copied));
    TreeMap<NodeName, Observation> observations = new TreeMap<>(input.observations());
    observations.put(clone.node(), new Observation.Reachable(clone, List.of()));
    PlanPreview preview =
        ValidatingPlanner.previewAndValidate(
            new PlanningInput(input.spec(), observations, input.ledger()));
    String remaining = PlanLines.format(preview.remaining());
    assertTrue(remaining.contains("/var/lib/glusterd/glusterd.info"), remaining);
  }

  private static int members(PlanningInput input) {
    return input.swarm().orElseThrow().cluster().nodes().size();
  }

  private static long managers(PlanningInput input) {
    return input.swarm().orElseThrow().cluster().nodes().values().stream()
        .filter(node -> node.role() == SwarmRole.MANAGER)
        .count();
  }
}
