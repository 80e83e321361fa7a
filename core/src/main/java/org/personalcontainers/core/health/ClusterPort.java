package org.personalcontainers.core.health;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.value.AgentAddress;

/** A port that nodes must reach on each other. */
public record ClusterPort(Protocol protocol, int number) implements Comparable<ClusterPort> {
  public static final ClusterPort AGENT = tcp(AgentAddress.AGENT_PORT);
  public static final ClusterPort VXLAN = new ClusterPort(Protocol.UDP, 4789);
  public static final List<ClusterPort> ALL_UDP =
      List.of(VXLAN, new ClusterPort(Protocol.UDP, 7946));

  private static final int FIRST_BRICK = 24009;
  private static final int LAST_BRICK = 24135;
  private static final Map<Integer, String> PURPOSES =
      Map.ofEntries(
          Map.entry(2377, "swarm management"),
          Map.entry(4789, "overlay network traffic"),
          Map.entry(7670, "cluster API"),
          Map.entry(7671, "agent API"),
          Map.entry(7672, "messages between managers"),
          Map.entry(7673, "Raft"),
          Map.entry(7946, "swarm service discovery"),
          Map.entry(24007, "GlusterFS management"));

  /** The transport protocol. */
  public enum Protocol {
    TCP,
    UDP
  }

  public static ClusterPort tcp(int number) {
    return new ClusterPort(Protocol.TCP, number);
  }

  /** Returns empty if the cluster does not use this port. */
  public Optional<String> purpose() {
    return isBrick() ? Optional.of("GlusterFS brick") : Optional.ofNullable(PURPOSES.get(number));
  }

  public boolean isForManagersOnly() {
    return number == 7672 || number == 7673;
  }

  public boolean isBrick() {
    return number >= FIRST_BRICK && number <= LAST_BRICK;
  }

  /** Returns what a firewall must allow. A brick can use another port after each restart. */
  public String firewallRule() {
    return protocol + (isBrick() ? " ports " + FIRST_BRICK + "-" + LAST_BRICK : " port " + number);
  }

  @Override
  public int compareTo(ClusterPort other) {
    return Comparator.comparing(ClusterPort::protocol)
        .thenComparingInt(ClusterPort::number)
        .compare(this, other);
  }

  /** Returns a text such as {@code TCP port 7673 (Raft)}. */
  @Override
  public String toString() {
    return protocol + " port " + number + purpose().map(text -> " (" + text + ")").orElse("");
  }
}
