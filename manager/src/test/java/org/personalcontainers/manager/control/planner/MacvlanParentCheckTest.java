package org.personalcontainers.manager.control.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.manager.control.planner.MacvlanNodeEligibility.MacvlanParentCheck;
import org.personalcontainers.manager.control.preview.MachineFixtures;

/** The machine has the address 192.168.1.11 on end0. */
class MacvlanParentCheckTest {
  private static Optional<Reason.NeedsOperator> checkMissing(
      String parent, Optional<SortedSet<String>> interfaces) {
    MachineStatus machine =
        MachineFixtures.machine(
            new TreeMap<>(Map.of(new IpAddress("192.168.1.11"), "end0")), interfaces);
    return MacvlanParentCheck.checkMissing(macvlan(parent), Fact.known(machine));
  }

  private static Optional<Reason.NeedsOperator> checkMissing(String parent, String... interfaces) {
    return checkMissing(parent, Optional.of(new TreeSet<>(Set.of(interfaces))));
  }

  private static NetworkSpec.Macvlan macvlan(String parent) {
    return new NetworkSpec.Macvlan(
        new NetworkName("lan"),
        Subnet.parse("192.168.1.0/24"),
        new IpAddress("192.168.1.1"),
        new InterfaceName(parent),
        Subnet.parse("192.168.1.208/28"),
        new TreeMap<>(),
        Optional.empty());
  }

  @Test
  void suggestsInterfaceInLanSubnet() {
    Reason.NeedsOperator reason = checkMissing("eth0", "end0", "lo").orElseThrow();
    assertWording(reason.problem() + "; " + reason.remedy());
  }

  /** The address belongs to a Wi-Fi interface, which agents omit from the interface list. */
  @Test
  void doesNotSuggestWifiInterface() {
    assertWording(checkMissing("eth0", "lo").orElseThrow().remedy());
  }

  @Test
  void acceptsAnyInterfaceName() {
    assertEquals(Optional.empty(), checkMissing("end0", "end0", "lo"));
    assertEquals(Optional.empty(), checkMissing("eth0", "end0", "eth0", "lo"));
  }

  /** Docker creates eth0.20 itself, but never eth0. */
  @Test
  void acceptsVlanWhenBaseInterfaceExists() {
    assertEquals(Optional.empty(), checkMissing("end0.20", "end0"));
    assertEquals(Optional.empty(), checkMissing("lan.guests", "end0", "lan.guests"));
    assertTrue(checkMissing("eth0.20", "end0").isPresent());
    assertTrue(checkMissing("end0.guests", "end0").isPresent());
  }

  @Test
  void reportsNothingWhenInterfacesAreUnknown() {
    assertEquals(Optional.empty(), checkMissing("eth0", Optional.empty()));
    assertEquals(
        Optional.empty(),
        MacvlanParentCheck.checkMissing(macvlan("eth0"), Fact.unknown("not observed")));
  }
}
