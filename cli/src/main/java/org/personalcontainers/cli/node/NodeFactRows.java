package org.personalcontainers.cli.node;

import static org.personalcontainers.cli.output.StateLabels.describe;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.core.api.cluster.NodeDetails;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.volume.BrickLocation;

/** Formats the facts of a node as table rows. */
final class NodeFactRows {
  private NodeFactRows() {}

  static List<List<String>> of(NodeDetails.Facts facts) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("swarm", describe(facts.swarm(), NodeFactRows::swarm)));
    rows.add(List.of("gluster peers", describe(facts.glusterPeers(), String::valueOf)));
    rows.add(
        List.of(
            "bricks",
            describe(
                facts.bricks(),
                all ->
                    join(
                        all,
                        brick ->
                            brick.volume()
                                + (brick.number() == BrickLocation.ADOPTED
                                    ? " (created by hand)"
                                    : " brick." + brick.number())))));
    rows.add(
        List.of(
            "mounts",
            describe(
                facts.mounts(),
                all -> join(all, mount -> mount.path() + " " + describe(mount.state())))));
    facts.machine().map(NodeFactRows::of).ifPresent(rows::addAll);
    rows.add(List.of("unmounted disks", describe(facts.unmountedDisks(), NodeFactRows::join)));
    rows.add(List.of("local networks", describe(facts.localNetworks(), NodeFactRows::join)));
    facts
        .devices()
        .orElse(List.of())
        .forEach(device -> rows.add(List.of("device", device.value())));
    return rows;
  }

  static List<List<String>> of(NodeDetails.Machine machine) {
    return List.of(
        List.of("memory", machine.memoryMib() + " MiB"),
        List.of("memory limits", describe(machine.memoryLimits(), NodeFactRows::limits)),
        List.of("missing modules", describe(machine.missingModules(), NodeFactRows::join)),
        List.of("clock", describe(machine.clock(), clock -> StateLabels.inWords(clock.name()))),
        List.of(
            "disks",
            join(
                machine.disks(),
                disk -> disk.path() + " " + disk.sizeMib() + " MiB, " + disk.usedPercent() + " %")),
        List.of(
            "addresses",
            join(
                machine.addresses().entrySet(),
                address -> address.getKey() + " (" + address.getValue() + ")")),
        List.of("name servers", machine.nameServers().map(NodeFactRows::join).orElse("unknown")));
  }

  /** Services run without memory limits, so this is a detail and not a warning. */
  private static String limits(MachineStatus.MemoryLimits limits) {
    return switch (limits) {
      case ENFORCED -> "enforced";
      case IGNORED ->
          "not enforced: add cgroup_enable=memory to the kernel command line and reboot";
    };
  }

  private static String swarm(SwarmMembership membership) {
    return switch (membership) {
      case SwarmMembership.Inactive _ -> "not in a swarm";
      case SwarmMembership.Member(var id, var role, _, _) ->
          StateLabels.inWords(role.name()) + ", node ID " + id;
      case SwarmMembership.Pending(String reason) -> "join pending: " + reason;
      case SwarmMembership.ClockSkew(String reason) -> "clock was wrong: " + reason;
      case SwarmMembership.RolledBack(var id, String reason) ->
          "manager, node ID " + id + ", lost swarm data that it had already saved: " + reason;
    };
  }

  private static String join(Collection<?> items) {
    return join(items, String::valueOf);
  }

  private static <T> String join(Collection<T> items, Function<T, String> format) {
    return items.isEmpty() ? "none" : items.stream().map(format).collect(Collectors.joining(", "));
  }
}
