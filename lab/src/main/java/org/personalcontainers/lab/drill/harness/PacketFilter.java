package org.personalcontainers.lab.drill.harness;

import org.personalcontainers.lab.real.RealNode;

/** Drops packets on a node, in an nftables table of its own. */
public final class PacketFilter {
  private static final String TABLE = "inet drill_drop";

  private PacketFilter() {}

  /** Drops incoming packets that match an nftables expression, such as {@code udp dport 4789}. */
  public static void dropIncoming(RealNode node, String match) {
    drop(node, "input", match);
  }

  public static void dropOutgoing(RealNode node, String match) {
    drop(node, "output", match);
  }

  /** Cuts the node off from the managers and the swarm. It still reaches the bricks. */
  public static void isolateControlPlane(RealNode node) {
    String ports = "tcp dport { 2377, 7670-7673 }";
    dropIncoming(node, "iif != lo " + ports);
    dropOutgoing(node, "oif != lo " + ports);
  }

  private static void drop(RealNode node, String hook, String match) {
    node.output(
        "nft",
        "table %1$s { chain %2$s { type filter hook %2$s priority -10; %3$s drop; }; }"
            .formatted(TABLE, hook, match));
  }

  /** Removes the rules from all running nodes. */
  public static void clear(DrillContext context) {
    context.nodes().stream().filter(RealNode::isRunning).forEach(PacketFilter::clear);
  }

  public static void clear(RealNode node) {
    node.run("nft", "delete table " + TABLE);
  }
}
