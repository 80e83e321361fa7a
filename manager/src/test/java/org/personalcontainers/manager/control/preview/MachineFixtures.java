package org.personalcontainers.manager.control.preview;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.IpAddress;

/** Creates machine statuses for tests in which only a few facts matter. */
public final class MachineFixtures {
  private MachineFixtures() {}

  public static MachineStatus machine(
      SortedMap<IpAddress, String> addresses, Optional<SortedSet<String>> interfaces) {
    return machine(addresses, interfaces, Optional.empty(), Optional.empty());
  }

  private static MachineStatus machine(
      SortedMap<IpAddress, String> addresses,
      Optional<SortedSet<String>> interfaces,
      Optional<Boolean> ipvs,
      Optional<Boolean> ipsec) {
    return new MachineStatus(
        1024,
        Fact.unknown("not observed"),
        Fact.unknown("not observed"),
        Fact.unknown("not observed"),
        new TreeMap<>(),
        new TreeSet<>(),
        addresses,
        interfaces,
        Optional.empty(),
        ipvs,
        ipsec,
        Optional.empty());
  }

  public static MachineStatus withIpvs(Optional<Boolean> ipvs) {
    return machine(new TreeMap<>(), Optional.empty(), ipvs, Optional.empty());
  }

  public static MachineStatus withIpsec(boolean ipsec) {
    return machine(new TreeMap<>(), Optional.empty(), Optional.of(true), Optional.of(ipsec));
  }

  /** Returns the node status with the given machine status. */
  public static NodeStatus withMachine(MachineStatus machine, NodeStatus status) {
    return status.toBuilder().machine(Fact.known(machine)).build();
  }
}
