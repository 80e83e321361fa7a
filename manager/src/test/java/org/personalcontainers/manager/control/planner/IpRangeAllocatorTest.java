package org.personalcontainers.manager.control.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.manager.control.planner.MacvlanPlanner.IpRangeAllocator;
import org.personalcontainers.manager.control.preview.FreshNodes;

/** Tests how a macvlan pool is split into ranges. */
class IpRangeAllocatorTest {
  private static final NetworkName LAN = new NetworkName("lan");

  private static NetworkSpec.Macvlan macvlan(String pool) {
    return new NetworkSpec.Macvlan(
        LAN,
        Subnet.parse("192.168.0.0/16"),
        new IpAddress("192.168.0.1"),
        new InterfaceName("eth0"),
        Subnet.parse(pool),
        new TreeMap<>(),
        Optional.empty());
  }

  /** Returns a cluster of this size whose first nodes already have these ranges. */
  private static PlanningInput input(int nodes, List<String> allocated) {
    PlanningInput initial = FreshNodes.input(nodes);
    TreeMap<NodeName, Subnet> ranges = new TreeMap<>();
    allocated.forEach(
        range -> ranges.put(new NodeName("pi" + (ranges.size() + 1)), Subnet.parse(range)));
    TreeMap<NetworkName, SortedMap<NodeName, Subnet>> networks = new TreeMap<>();
    networks.put(LAN, ranges);
    Ledger old = initial.ledger();
    Ledger ledger =
        new Ledger(
            old.cluster(),
            old.revision(),
            old.swarm(),
            old.peers(),
            networks,
            old.volumes(),
            old.approvals());
    return new PlanningInput(initial.spec(), new TreeMap<>(), ledger);
  }

  private static List<String> allocate(String pool, int nodes, List<String> allocated) {
    IpRangeAllocator allocator = new IpRangeAllocator(macvlan(pool), input(nodes, allocated));
    List<String> ranges = new ArrayList<>();
    allocator
        .nodesWithoutRange()
        .forEach(node -> ranges.add(allocator.next().map(Subnet::toString).orElse("none")));
    return ranges;
  }

  @ParameterizedTest
  @CsvSource({
    "192.168.1.0/24, 3, 30",
    "192.168.1.192/26, 3, 30",
    "192.168.1.192/26, 16, 30",
    "192.168.1.192/26, 17, 31",
    "192.168.1.208/28, 4, 30",
    "192.168.1.208/28, 5, 31",
    "192.168.1.208/29, 3, 31",
    "192.168.1.208/30, 3, 32",
    "192.168.1.208/30, 4, 32",
    "192.168.1.208/32, 1, 32"
  })
  void allocatesAtMostFourAddressesToEveryNode(String pool, int nodes, int prefix) {
    Subnet subnet = Subnet.parse(pool);
    List<String> expected =
        IntStream.range(0, nodes).mapToObj(i -> subnet.subrange(prefix, i).toString()).toList();
    assertEquals(expected, allocate(pool, nodes, List.of()));
  }

  @Test
  void allocatesRangeForFifthNode() {
    List<String> allocated =
        List.of("192.168.1.192/30", "192.168.1.196/30", "192.168.1.200/30", "192.168.1.204/30");
    assertEquals(List.of("192.168.1.208/30"), allocate("192.168.1.192/26", 5, allocated));
  }

  /** Existing ranges can be larger than newly allocated ones. */
  @Test
  void allocatesAroundLargerExistingRanges() {
    List<String> allocated = List.of("192.168.1.192/28", "192.168.1.224/28");
    assertEquals(
        List.of("192.168.1.208/30", "192.168.1.212/30"),
        allocate("192.168.1.192/26", 4, allocated));
  }

  @Test
  void allocatesLargerRangesAfterPoolGrows() {
    List<String> allocated = List.of("192.168.1.192/32", "192.168.1.193/32", "192.168.1.196/31");
    assertEquals(
        List.of("192.168.1.200/30", "192.168.1.204/30"),
        allocate("192.168.1.192/26", 5, allocated));
  }

  @Test
  void splitsRemainderAsSmallAsNeeded() {
    List<String> allocated = List.of("192.168.1.208/30", "192.168.1.212/30", "192.168.1.216/30");
    assertEquals(
        List.of("192.168.1.220/31", "192.168.1.222/31"),
        allocate("192.168.1.208/28", 5, allocated));
    assertEquals(
        List.of("192.168.1.220/32", "192.168.1.221/32", "192.168.1.222/32", "192.168.1.223/32"),
        allocate("192.168.1.208/28", 7, allocated));
  }

  @Test
  void neverSplitsAllocatedRanges() {
    List<String> allocated =
        List.of("192.168.1.208/30", "192.168.1.212/30", "192.168.1.216/30", "192.168.1.220/30");
    assertEquals(List.of("none"), allocate("192.168.1.208/28", 5, allocated));
  }
}
