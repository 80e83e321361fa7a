package org.personalcontainers.lab.cluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealNode;

/**
 * Checks the cluster-wide state: the Raft members are connected, Docker matches the spec, all
 * managers are reachable, and the plan is empty.
 */
final class ConvergenceCheck {
  /** Lists the remote addresses of Raft connections. The leader has one to each member. */
  private static final String RAFT_PEERS =
      "ss -Htn state established '( sport = :7673 or dport = :7673 )'"
          + " | awk '{print $4}' | sed 's/:[0-9]*$//; s/^\\[::ffff:\\(.*\\)\\]$/\\1/' | sort -u";

  private static final String READ_LABEL =
      "docker node inspect \"$1\" --format \"{{index .Spec.Labels \\\"$2\\\"}}\"";

  private final List<RealNode> nodes;
  private final List<String> problems = new ArrayList<>();

  private ConvergenceCheck(List<RealNode> nodes) {
    this.nodes = nodes;
  }

  /** Returns one message for each problem. All nodes must be running. */
  static List<String> problems(List<RealNode> nodes) {
    ConvergenceCheck check = new ConvergenceCheck(nodes);
    check.checkRaftMembers();
    check.checkSpec();
    check.checkPlanViolations();
    return check.problems;
  }

  private void checkRaftMembers() {
    int managers = ClusterHealthCheck.defaultManagerCount(nodes.size());
    int others = managers - 1;
    int maxPeers = 0;
    for (RealNode node : nodes) {
      Set<String> peers = new HashSet<>(node.run("sh", "-c", RAFT_PEERS).text().lines().toList());
      peers.remove(node.address());
      maxPeers = Math.max(maxPeers, peers.size());
    }
    if (maxPeers != others) {
      problems.add(
          "the Raft leader is connected to " + maxPeers + " of " + others + " other members");
    }
    RaftMemberView members = RaftMemberView.of(nodes);
    if (!members.areAllReachable(managers)) {
      problems.add("the Raft leader cannot reach all " + managers + " members: " + members.all());
    }
  }

  private void checkSpec() {
    RealNode first = nodes.getFirst();
    CommandResult result = first.run("pcctl", "cluster", "show", "--output", "yaml");
    if (!result.ok()) {
      problems.add("cannot get the cluster spec: " + result.err().strip());
    } else if (ClusterYaml.parse("cluster.yml", result.out())
        instanceof ClusterSpecResult.Valid(ClusterSpec spec, var origins)) {
      spec.networks().values().forEach(network -> check(first, network));
      spec.nodes().values().forEach(node -> check(first, node));
      checkPlanIsEmpty(first);
    } else {
      problems.add("cannot parse the cluster spec: " + result.out());
    }
  }

  private void check(RealNode first, NetworkSpec network) {
    String name = network.name().value();
    switch (network) {
      case NetworkSpec.Overlay overlay -> check(first, name, "overlay swarm");
      case NetworkSpec.Macvlan macvlan -> {
        check(first, name, "macvlan swarm");
        checkRanges(macvlan.config().map(NetworkName::value).orElse(name + "-range"));
      }
    }
  }

  private void check(RealNode node, String network, String expected) {
    String actual =
        node.run("docker", "network", "inspect", network, "--format", "{{.Driver}} {{.Scope}}")
            .text();
    if (!actual.equals(expected)) {
      problems.add("network " + network + " is \"" + actual + "\", expected \"" + expected + "\"");
    }
  }

  /** Checks that every node has its own IP range. */
  private void checkRanges(String name) {
    Set<String> ranges = new HashSet<>();
    for (RealNode node : nodes) {
      String format = "{{.ConfigOnly}} {{range .IPAM.Config}}{{.IPRange}}{{end}}";
      String range = node.run("docker", "network", "inspect", name, "--format", format).text();
      if (!range.startsWith("true ") || !ranges.add(range)) {
        problems.add(node + " has no unique IP range in " + name + ": \"" + range + "\"");
      }
    }
  }

  private void check(RealNode first, NodeSpec node) {
    node.labels()
        .forEach((label, value) -> {
          String actual =
              first.run("sh", "-c", READ_LABEL, "sh", node.name().value(), label.value()).text();
          if (!actual.equals(value)) {
            problems.add(
                node.name() + " has label " + label + "=" + actual + ", expected " + value);
          }
        });
  }

  /** Managers share their events, so one node is enough. */
  private void checkPlanViolations() {
    nodes
        .getFirst()
        .run("pcctl", "events")
        .out()
        .lines()
        .filter(event -> event.contains(EventType.INVALID_PLAN.code()))
        .forEach(event -> problems.add("a plan violated a safety rule: " + event));
  }

  private void checkPlanIsEmpty(RealNode first) {
    String plan = first.run("pcctl", "cluster", "plan", "--output", "json").out();
    if (!plan.contains("\"steps\": []") || !plan.contains("\"waiting\": []")) {
      problems.add("the plan is not empty: " + plan.replaceAll("\\s+", " "));
    }
  }
}
