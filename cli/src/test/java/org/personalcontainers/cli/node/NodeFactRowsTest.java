package org.personalcontainers.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.cluster.NodeDetails;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;

class NodeFactRowsTest {
  @Test
  void formatsMachineWithUnitsAndRemedies() {
    NodeDetails.Machine machine =
        new NodeDetails.Machine(
            1024,
            Fact.known(MachineStatus.MemoryLimits.IGNORED),
            Fact.known(new TreeSet<>(List.of("macvlan", "vxlan"))),
            Fact.unknown("no daemon"),
            List.of(new NodeDetails.Disk(new HostPath("/var/lib/docker"), 16_384, 90)),
            new TreeMap<>(Map.of(new IpAddress("192.168.1.11"), "eth0")),
            Optional.of(
                new TreeSet<>(
                    List.of(new IpAddress("192.168.1.12"), new IpAddress("192.168.1.209")))));
    assertEquals(
        List.of(
            List.of("memory", "1024 MiB"),
            List.of(
                "memory limits",
                "not enforced: add cgroup_enable=memory to the kernel command line and reboot"),
            List.of("missing modules", "macvlan, vxlan"),
            List.of("clock", "unknown: no daemon"),
            List.of("disks", "/var/lib/docker 16384 MiB, 90 %"),
            List.of("addresses", "192.168.1.11 (eth0)"),
            List.of("name servers", "192.168.1.12, 192.168.1.209")),
        NodeFactRows.of(machine));
  }
}
