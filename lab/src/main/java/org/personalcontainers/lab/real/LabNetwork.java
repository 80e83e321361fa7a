package org.personalcontainers.lab.real;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.value.NodeName;

/**
 * A lab's bridge network and its partitions. A partitioned node keeps its address and its carrier.
 */
final class LabNetwork {
  private final LabDockerEngine engine;
  private final LabDirectory directory;
  private final LabSubnet subnet;

  LabNetwork(LabDockerEngine engine, LabDirectory directory, LabSubnet subnet) {
    this.engine = engine;
    this.directory = directory;
    this.subnet = subnet;
  }

  String name() {
    return nameFor(directory.name());
  }

  static String nameFor(LabName lab) {
    return "lab-" + lab;
  }

  void create() {
    if (!engine.docker("network", "inspect", name()).run().ok()) {
      engine
          .docker(
              "network",
              "create",
              "--label",
              RealNode.LAB_LABEL + "=" + directory.name(),
              "--subnet",
              subnet.cidr(),
              "-o",
              "com.docker.network.bridge.name=" + subnet.bridge(),
              name())
          .runChecked();
    }
    // Another Docker Engine on the host drops traffic on bridges that it does not own.
    if (!acceptRule("-C").run().ok()) {
      acceptRule("-I").runChecked();
    }
  }

  void remove() {
    engine.docker("network", "rm", name()).run();
    while (acceptRule("-D").run().ok()) {
      // Each iteration deletes one rule.
    }
    HostCommand.of("nft", "delete", "table", "bridge", subnet.bridge()).run();
  }

  /**
   * Removes the node from the bridge immediately, so that its connections are not closed cleanly.
   */
  void unplug(RealNode node) {
    HostCommand.of("ip", "link", "set", node.hostInterface(), "nomaster").runChecked();
  }

  /** Applies the stored partitions to the running nodes. */
  void apply(Collection<RealNode> running) {
    List<Partition.Between> between = new ArrayList<>();
    List<NodeName> isolated = new ArrayList<>();
    for (Partition partition : directory.partitions()) {
      switch (partition) {
        case Partition.FromAll all -> isolated.add(all.node());
        case Partition.Between pair -> between.add(pair);
      }
    }
    running.forEach(node -> setBridgePort(node, isolated.contains(node.name())));
    applyDropRules(between, running);
  }

  /**
   * Shapes both directions: incoming traffic on the host's interface, outgoing traffic on the
   * node's.
   */
  void applyNetemProfile(RealNode node) {
    Optional<NetemProfile> profile = directory.netemProfile(node.name());
    TrafficShaper hostSide = new TrafficShaper(HostCommand::of, node.hostInterface());
    TrafficShaper nodeSide = new TrafficShaper(node::command, "eth0");
    for (TrafficShaper shaper : List.of(hostSide, nodeSide)) {
      profile.ifPresentOrElse(shaper::apply, shaper::clear);
    }
  }

  private void setBridgePort(RealNode node, boolean isolated) {
    List<String> command = new ArrayList<>(List.of("ip", "link", "set", node.hostInterface()));
    command.addAll(isolated ? List.of("nomaster") : List.of("master", subnet.bridge()));
    HostCommand.of(command).runChecked();
  }

  /** Replaces the rules in one transaction, so that no partition is lifted in between. */
  private void applyDropRules(List<Partition.Between> partitions, Collection<RealNode> running) {
    StringBuilder rules = new StringBuilder();
    String table = "table bridge " + subnet.bridge();
    rules.append("add ").append(table).append("\ndelete ").append(table).append('\n');
    rules
        .append(table)
        .append(" {\nchain lines {\ntype filter hook forward priority 0; policy accept;\n");
    for (Partition.Between partition : partitions) {
      find(running, partition.one())
          .ifPresent(
              one -> find(running, partition.other()).ifPresent(two -> drop(rules, one, two)));
    }
    rules.append("}\n}\n");
    Path file = directory.path().resolve("lines.nft");
    HostFiles.write(file, rules.toString());
    HostCommand.of("nft", "-f", file.toString()).runChecked();
  }

  private void drop(StringBuilder rules, RealNode one, RealNode other) {
    String template = "iifname \"%s\" oifname \"%s\" drop\n";
    rules.append(template.formatted(one.hostInterface(), other.hostInterface()));
    rules.append(template.formatted(other.hostInterface(), one.hostInterface()));
  }

  private static Optional<RealNode> find(Collection<RealNode> nodes, NodeName name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
  }

  private HostCommand acceptRule(String operation) {
    String bridge = subnet.bridge();
    return HostCommand.of(
        "iptables", "-w", operation, "FORWARD", "-i", bridge, "-o", bridge, "-j", "ACCEPT");
  }
}
