package org.personalcontainers.manager.control.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.preview.MachineFixtures;
import org.personalcontainers.manager.control.preview.PlanLines;

class MacvlanRoutePlannerTest {
  private static final Subnet POOL = Subnet.parse("192.168.1.208/28");

  /** Returns the plan when pi1 has its address on this interface. The parent is eth0. */
  private static String plan(String interfaceName, Subnet... routes) {
    PlanningInput base = ApiFixture.of("nothing-to-do").cluster().lastPass().orElseThrow().input();
    NodeStatus old = base.status(new NodeName("pi1")).orElseThrow();
    var addresses = new TreeMap<>(Map.of(new IpAddress("192.168.1.11"), interfaceName));
    NodeStatus status =
        MachineFixtures.withMachine(MachineFixtures.machine(addresses, Optional.empty()), old)
            .withHost(
                old.host()
                    .map(host ->
                        host.toBuilder()
                            .macvlanRoutes(Optional.of(new TreeSet<>(List.of(routes))))
                            .build()));
    TreeMap<NodeName, Observation> observed = new TreeMap<>(base.observations());
    observed.put(old.node(), new Observation.Reachable(status, List.of()));
    PlanningInput input = new PlanningInput(base.spec(), observed, base.ledger());
    PlanBuilder builder = new PlanBuilder(input);
    new MacvlanRoutePlanner().plan(input, builder);
    return PlanLines.format(builder.build());
  }

  @Test
  void addsOnlyMissingRoutes() {
    assertEquals("do    pi1: add routes to macvlan containers\n", plan("eth0"));
    assertEquals(plan("wlan0"), plan("eth0", POOL));
  }

  @Test
  void removesRoutesIfNodeHasNoAddressOnParent() {
    assertEquals("do    pi1: remove the routes to macvlan containers\n", plan("wlan0", POOL));
  }
}
