package org.personalcontainers.manager.control.planner;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.preview.ValidatingPlanner;

/** Configuring the glusterd unit also starts a stopped glusterd. */
class GlusterdUnitPlanningTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final Optional<SortedSet<IpAddress>> NO_FIREWALL = Optional.empty();
  private static final Optional<SortedSet<IpAddress>> FIREWALL = Optional.of(new TreeSet<>());

  private final PlanningInput initial = FreshNodes.input(3);

  private static boolean configuresGlusterd(PlanningInput input) {
    return ValidatingPlanner.planAndValidate(input)
        .steps()
        .contains(new HostStep.ConfigureGlusterd(PI1));
  }

  /** Returns the input with glusterd stopped on pi1. */
  private static PlanningInput stopped(
      PlanningInput before, Optional<SortedSet<IpAddress>> firewall) {
    NodeStatus status = before.status(PI1).orElseThrow();
    Fact<HostStatus> host =
        status
            .host()
            .map(current ->
                current.toBuilder()
                    .firewall(firewall)
                    .glusterd(HostStatus.GlusterdUnit.UNCONFIGURED)
                    .build());
    NodeStatus stopped = status.withHost(host).withPool(Fact.unknown("glusterd does not respond"));
    TreeMap<NodeName, Observation> observed = new TreeMap<>(before.observations());
    observed.put(PI1, new Observation.Reachable(stopped, List.of()));
    return new PlanningInput(before.spec(), observed, before.ledger());
  }

  @Test
  void waitsForFirewallBeforeStartingGlusterd() {
    assertFalse(configuresGlusterd(stopped(initial, NO_FIREWALL)));
    assertTrue(configuresGlusterd(stopped(initial, FIREWALL)));
  }

  @Test
  void configuresRunningGlusterdImmediately() {
    assertTrue(configuresGlusterd(initial));
  }

  @Test
  void startsExistingPeerImmediately() {
    PlanningInput converged = ValidatingPlanner.previewAndValidate(initial).outcome();
    assertTrue(configuresGlusterd(stopped(converged, NO_FIREWALL)));
  }
}
