package org.personalcontainers.lab.drill.health;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.personalcontainers.core.health.ClusterPort;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.drill.harness.PacketFilter;
import org.personalcontainers.lab.real.RealNode;

/** The faults of the network between the nodes. */
final class NetworkFaults {
  static final List<HealthFault> ALL =
      List.of(
          new BlockedPort("udp-4789", ClusterPort.VXLAN, false),
          new BlockedPort("tcp-24007", ClusterPort.tcp(24007), false),
          new BlockedPort("tcp-7671", ClusterPort.AGENT, false),
          new BlockedPort("tcp-7671-leader", ClusterPort.AGENT, true),
          new BlockedPort("tcp-2377", ClusterPort.tcp(2377), false),
          new BlockedPort("tcp-7946", ClusterPort.tcp(7946), false),
          new OneWayLoss());

  private NetworkFaults() {}

  private static RealNode otherThan(RealNode node, DrillContext context) {
    return context.nodes().stream()
        .filter(other -> !other.name().equals(node.name()))
        .toList()
        .getLast();
  }

  /** Drops incoming packets for one port of the leader or a follower, and asks that node. */
  private record BlockedPort(String name, ClusterPort port, boolean onLeader)
      implements HealthFault {
    @Override
    public Expectation inject(DrillContext context) {
      RealNode leader = new ManagerProbe(context).leader();
      RealNode node = onLeader ? leader : otherThan(leader, context);
      String protocol = port.protocol().name().toLowerCase(Locale.ROOT);
      PacketFilter.dropIncoming(node, protocol + " dport " + port.number());
      return new Expectation(
          FindingCode.PORT_BLOCKED,
          EventSubject.node(node.name()),
          node,
          String.valueOf(port),
          node.name().value());
    }

    @Override
    public void repair(DrillContext context, Optional<Finding> finding) {
      PacketFilter.clear(context);
    }
  }

  /** The leader loses all packets from a follower. The drill asks that follower. */
  private record OneWayLoss() implements HealthFault {
    @Override
    public String name() {
      return "one-way-loss";
    }

    @Override
    public Expectation inject(DrillContext context) {
      RealNode leader = new ManagerProbe(context).leader();
      RealNode sender = otherThan(leader, context);
      PacketFilter.dropIncoming(leader, "ip saddr " + sender.address());
      RealNode subject = leader.name().compareTo(sender.name()) > 0 ? leader : sender;
      return new Expectation(
          FindingCode.NETWORK_PARTITION,
          EventSubject.node(subject.name()),
          sender,
          leader.name().value(),
          sender.name().value());
    }

    @Override
    public void repair(DrillContext context, Optional<Finding> finding) {
      PacketFilter.clear(context);
    }
  }
}
