package org.personalcontainers.core.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.core.check.ClusterFixture.PI2;
import static org.personalcontainers.core.check.ClusterFixture.PI3;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.NodeOutageSafetyCheck;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.NodeName;

/** The running manager pi2 was deleted from cluster.yml, so it is no longer observed. */
class UnobservedManagerTest {
  private final PlanningInput converged = ClusterFixture.converged().plan().input();

  private PlanningInput withoutPi2InSpec() {
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>(converged.spec().nodes());
    nodes.remove(PI2);
    TreeMap<NodeName, Observation> observations = new TreeMap<>(converged.observations());
    observations.remove(PI2);
    return new PlanningInput(converged.spec().withNodes(nodes), observations, converged.ledger());
  }

  @Test
  void reportsUnobservedManagerWhenLosingAnotherIsUnsafe() {
    assertEquals(
        new NodeOutageSafetyCheck.Result.Unsafe(
            List.of(
                "without pi3, only 1 of 3 managers are ready",
                "pi2 does not count as a ready manager because it is missing from cluster.yml; add"
                    + " it to cluster.yml again")),
        NodeOutageSafetyCheck.checkNodeLoss(withoutPi2InSpec(), PI3));
  }

  @Test
  void allowsLosingTheUnobservedManager() {
    assertEquals(
        new NodeOutageSafetyCheck.Result.Safe(),
        NodeOutageSafetyCheck.checkNodeLoss(withoutPi2InSpec(), PI2));
  }
}
