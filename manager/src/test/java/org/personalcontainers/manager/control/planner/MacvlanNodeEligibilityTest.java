package org.personalcontainers.manager.control.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.preview.MachineFixtures;
import org.personalcontainers.manager.control.preview.PlanLines;

/** The network has the parent eth0 and does not exist yet. pi1 and pi2 are managers. */
class MacvlanNodeEligibilityTest {

  private final PlanningInput baseInput =
      ApiFixture.of("macvlan-parent-missing").cluster().lastPass().orElseThrow().input();

  /** Returns the plan when pi3 is a worker and the nodes have these interfaces. */
  private String plan(String pi1, String pi2, String pi3) {
    TreeMap<NodeName, Observation> observed = new TreeMap<>(baseInput.observations());
    observe(observed, "pi1", pi1);
    observe(observed, "pi2", pi2);
    observe(observed, "pi3", pi3);
    PlanningInput input = new PlanningInput(baseInput.spec(), observed, baseInput.ledger());
    PlanBuilder builder = new PlanBuilder(input);
    new MacvlanPlanner().plan(input, builder);
    return PlanLines.format(builder.build());
  }

  private void observe(Map<NodeName, Observation> observed, String name, String interfaceName) {
    NodeStatus old = baseInput.status(new NodeName(name)).orElseThrow();
    NodeStatus reported = name.equals("pi3") ? old.withCluster(Fact.unknown("a worker")) : old;
    NodeStatus status = MachineFixtures.withMachine(machine(interfaceName), reported);
    observed.put(old.node(), new Observation.Reachable(status, List.of()));
  }

  private static MachineStatus machine(String interfaceName) {
    return MachineFixtures.machine(
        new TreeMap<>(), Optional.of(new TreeSet<>(Set.of(interfaceName))));
  }

  @Test
  void managersGetRangesEvenIfNoneHasInterface() {
    assertWording(plan("end0", "end0", "eth0"));
  }

  @Test
  void skipsOtherNodesWhenOneManagerHasInterface() {
    String plan = plan("end0", "eth0", "end0");
    assertEquals(1, plan.lines().filter(line -> line.startsWith("do ")).count(), plan);
  }

  @Test
  void requiresManualActionWhenNoNodeHasInterface() {
    assertWording(plan("end0", "end0", "end0"));
  }
}
