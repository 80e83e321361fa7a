package org.personalcontainers.manager.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.NodeDetails;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.MachineStatus.ClockSync;
import org.personalcontainers.core.status.MachineStatus.DiskUsage;
import org.personalcontainers.core.status.MachineStatus.MemoryLimits;
import org.personalcontainers.manager.api.ApiFixture;

class MachineViewTest {
  /** The nodes have 192.168.1.11 to .13, and the macvlan pool is 192.168.1.208/28. */
  private static final ClusterSpec SPEC =
      ApiFixture.of("macvlan-parent-missing").cluster().lastPass().orElseThrow().input().spec();

  private static MachineStatus machine(
      MemoryLimits limits, ClockSync clock, int used, String... modules) {
    return new MachineStatus(
        1024,
        Fact.known(limits),
        Fact.known(new TreeSet<>(Arrays.asList(modules))),
        Fact.known(clock),
        new TreeMap<>(Map.of(new HostPath("/var/lib/docker"), new DiskUsage(16_384, used))),
        new TreeSet<>(),
        new TreeMap<>(Map.of(new IpAddress("192.168.1.11"), "eth0")),
        Optional.empty(),
        Optional.empty());
  }

  private static MachineStatus withNameServers(String... nameServers) {
    MachineStatus healthy = machine(MemoryLimits.ENFORCED, ClockSync.SYNCHRONIZED, 5);
    return new MachineStatus(
        healthy.memory(),
        healthy.limits(),
        healthy.missingModules(),
        healthy.clock(),
        healthy.disks(),
        healthy.readOnly(),
        healthy.addresses(),
        healthy.interfaces(),
        Optional.of(new TreeSet<>(Stream.of(nameServers).map(IpAddress::new).toList())));
  }

  @Test
  void healthyMachineHasNoWarnings() {
    MachineStatus machine = machine(MemoryLimits.IGNORED, ClockSync.SYNCHRONIZED, 90);
    assertEquals(List.of(), MachineView.warnings(machine, SPEC));
    assertEquals(
        List.of(new NodeDetails.Disk(new HostPath("/var/lib/docker"), 16_384, 90)),
        MachineView.of(machine).disks());
  }

  @Test
  void warnsAboutProblemsWithRemedies() {
    MachineStatus machine =
        machine(MemoryLimits.ENFORCED, ClockSync.UNSYNCHRONIZED, 95, "macvlan", "vxlan");
    assertEquals(
        List.of(
            "the file system of /var/lib/docker is more than 90% full: free some space",
            "missing kernel modules macvlan, vxlan: install a kernel that provides them",
            "the clock is not synchronized: certificates may appear invalid"),
        MachineView.warnings(machine, SPEC));
  }

  @Test
  void unknownFactsCauseNoWarning() {
    MachineStatus machine =
        new MachineStatus(
            1024,
            Fact.unknown("no groups"),
            Fact.unknown("no list"),
            Fact.unknown("no daemon"),
            new TreeMap<>(),
            new TreeSet<>(Set.of(new HostPath("/gluster/volumes/docker"))),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty());
    assertEquals(
        List.of(
            "the file system of /gluster/volumes/docker is read-only and the disk may be failing;"
                + " check: dmesg"),
        MachineView.warnings(machine, SPEC));
  }

  @Test
  void warnsIfAllNameServersAreInCluster() {
    MachineStatus machine = withNameServers("192.168.1.12", "192.168.1.209");
    String warnings = String.join("\n", MachineView.warnings(machine, SPEC));
    assertTrue(
        warnings.contains("all name servers (192.168.1.12, 192.168.1.209) are inside this cluster"),
        warnings);

    assertEquals(
        List.of(), MachineView.warnings(withNameServers("192.168.1.12", "192.168.1.1"), SPEC));
    assertEquals(List.of(), MachineView.warnings(withNameServers(), SPEC));
  }
}
