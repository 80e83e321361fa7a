package org.personalcontainers.manager.monitoring.health.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.health.ClusterPort;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.NetworkHealth;
import org.personalcontainers.core.health.NetworkHealth.Reachability;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports blocked ports, and running nodes that cannot reach each other. */
public final class NetworkHealthCheck implements HealthCheck {
  /** An older report does not show that its node, or any peer in it, is still running. */
  private static final Duration MAX_REPORT_AGE = Duration.ofSeconds(20);

  private static final int MAX_LISTED = 6;

  /** The result of one node's probes of another node. */
  private record Link(NodeName from, NetworkHealth.Peer peer) {
    NodeName to() {
      return peer.node();
    }

    boolean involves(NodeName node) {
      return from.equals(node) || to().equals(node);
    }
  }

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    if (findings.has(FindingCode.MANAGER_REVOKED)) {
      // The cluster blocks a removed node on purpose, so its ports must not be opened.
      return;
    }
    SortedMap<NodeName, NetworkHealth> reports = new TreeMap<>();
    input
        .nodes()
        .forEach((node, report) ->
            report
                .health()
                .network()
                .ifKnown()
                .filter(_ -> report.received().plus(MAX_REPORT_AGE).isAfter(input.now()))
                .ifPresent(network -> reports.put(node, network)));
    List<Link> links = new ArrayList<>();
    reports.forEach((node, network) ->
        network.peers().stream()
            .filter(peer -> input.cluster().spec().nodes().containsKey(peer.node()))
            .forEach(peer -> links.add(new Link(node, peer))));
    // The cluster blocks lost nodes on purpose.
    links.removeIf(link -> input.cluster().ledger().lostNodes().stream().anyMatch(link::involves));
    checkPartitions(links, reports.keySet(), findings);
    checkPorts(blockedLinks(input, links, reports), findings);
    reports.forEach((node, network) -> checkUdpProbes(node, network, findings));
  }

  /** An agent loads the table before it probes its first peer. */
  private static void checkUdpProbes(
      NodeName node, NetworkHealth network, FindingCollector findings) {
    if (!network.answersUdpProbes() && !network.peers().isEmpty()) {
      findings.info(
          FindingCode.UDP_NOT_CHECKED,
          EventSubject.node(node),
          "The agent on %s cannot answer UDP probes, so a blocked UDP port of that node is not detected."
              .formatted(node),
          "It needs nftables with NAT support. For the error, run on %s: journalctl -u personal-containers-agent"
              .formatted(node));
    }
  }

  /** A node that neither reports nor exchanges packets with any other node is simply down. */
  private static void checkPartitions(
      List<Link> links, Collection<NodeName> reporting, FindingCollector findings) {
    SortedSet<NodeName> running = new TreeSet<>(reporting);
    links.stream()
        .filter(link -> link.peer().reachability() != Reachability.UNREACHABLE)
        .forEach(link -> running.add(link.to()));
    List<Link> broken = new ArrayList<>(links);
    broken.removeIf(link ->
        link.peer().reachability() == Reachability.REACHABLE || !running.contains(link.to()));
    while (!broken.isEmpty()) {
      // The choice must not depend on which nodes report, so that it survives a leader change.
      NodeName node =
          ends(broken).stream()
              .max(
                  Comparator.comparingInt((NodeName end) -> others(broken, end).size())
                      .thenComparing(Comparator.naturalOrder()))
              .orElseThrow();
      List<Link> own = broken.stream().filter(link -> link.involves(node)).toList();
      findings.warning(
          FindingCode.NETWORK_PARTITION,
          EventSubject.node(node),
          "Connections between %s and %s fail on all ports, although the nodes are running.%s"
              .formatted(node, list(others(own, node)), direction(own)),
          "Check the firewalls and routes of these nodes, and the switches between them. To test"
              + " all ports, run: pcctl cluster doctor");
      ends(own).forEach(findings::markOutageExplained);
      broken.removeAll(own);
    }
  }

  private static String direction(List<Link> broken) {
    return broken.stream()
        .filter(link -> link.peer().reachability() == Reachability.INBOUND_ONLY)
        .findFirst()
        .map(link ->
            " Packets from %s to %s are lost; the other direction works."
                .formatted(link.from(), link.to()))
        .orElse("");
  }

  private static SortedMap<ClusterPort, List<Link>> blockedLinks(
      HealthInput input, List<Link> links, Map<NodeName, NetworkHealth> reports) {
    SortedMap<ClusterPort, List<Link>> blocked = new TreeMap<>();
    for (Link link : links) {
      NetworkHealth target = reports.get(link.to());
      for (ClusterPort port : link.peer().blocked()) {
        // A frozen agent answers no UDP probe, and its port drops connections once its queue is
        // full.
        boolean agentWorks = link.peer().agentResponds() || input.isReady(link.to());
        boolean conclusive =
            port.protocol() == ClusterPort.Protocol.TCP
                ? agentWorks || !port.equals(ClusterPort.AGENT)
                : agentWorks && target != null && target.answersUdpProbes();
        boolean fenced =
            port.isBrick()
                && input.cluster().ledger().blocks().fenced().stream().anyMatch(link::involves);
        if (conclusive && !fenced && !isJoining(input, link)) {
          blocked.computeIfAbsent(port, _ -> new ArrayList<>()).add(link);
        }
      }
    }
    return blocked;
  }

  /** Returns whether the target's hosts file or managed firewall does not have the source yet. */
  private static boolean isJoining(HealthInput input, Link link) {
    NodeSpec source = input.cluster().spec().nodes().get(link.from());
    if (source == null) {
      return true;
    }
    IpAddress address = source.address();
    return input
        .cluster()
        .known(link.to(), NodeStatus::host)
        .filter(host ->
            !host.hosts().containsValue(address)
                || host.firewall().filter(allowed -> !allowed.contains(address)).isPresent())
        .isPresent();
  }

  /** A blocked port, and the sentence that describes it. */
  private record Blockage(ClusterPort port, String text) {}

  private static void checkPorts(
      SortedMap<ClusterPort, List<Link>> blocked, FindingCollector findings) {
    SortedMap<NodeName, List<Blockage>> byNode = new TreeMap<>();
    List<Blockage> widespread = new ArrayList<>();
    blocked.forEach((port, links) -> {
      SortedSet<NodeName> suspects = suspects(links);
      if (suspects.size() > 2) {
        widespread.add(new Blockage(port, port + " is blocked on " + list(suspects) + "."));
        suspects.forEach(findings::markOutageExplained);
      } else {
        for (NodeName node : suspects) {
          byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(describe(port, node, links));
        }
      }
    });
    if (!widespread.isEmpty()) {
      report(EventSubject.CLUSTER, "each node", widespread, findings);
    }
    byNode.forEach((node, own) -> report(EventSubject.node(node), node.value(), own, findings));
  }

  /** Returns the one node that is an end of every failed link, or else all targets. */
  private static SortedSet<NodeName> suspects(List<Link> links) {
    SortedSet<NodeName> targets = nodes(links.stream(), Link::to);
    return Stream.concat(targets.stream(), links.stream().map(Link::from))
        .filter(node -> links.stream().allMatch(link -> link.involves(node)))
        .findFirst()
        .<SortedSet<NodeName>>map(node -> new TreeSet<>(List.of(node)))
        .orElse(targets);
  }

  private static Blockage describe(ClusterPort port, NodeName node, List<Link> links) {
    SortedSet<NodeName> sources =
        nodes(links.stream().filter(link -> link.to().equals(node)), Link::from);
    return new Blockage(
        port,
        sources.isEmpty()
            ? "%s is blocked from %s to %s.".formatted(port, node, list(others(links, node)))
            : "%s is blocked on %s: %s cannot reach it.".formatted(port, node, list(sources)));
  }

  private static void report(
      EventSubject subject, String place, List<Blockage> blockages, FindingCollector findings) {
    List<String> rules =
        blockages.stream().map(blockage -> blockage.port().firewallRule()).distinct().toList();
    findings.warning(
        FindingCode.PORT_BLOCKED,
        subject,
        blockages.stream().map(Blockage::text).limit(MAX_LISTED).collect(Collectors.joining(" ")),
        "Allow %s between all nodes. Check any router or cloud firewall, and run on %s: sudo nft list ruleset"
            .formatted(String.join(", ", rules), place));
  }

  private static SortedSet<NodeName> ends(List<Link> links) {
    SortedSet<NodeName> ends = nodes(links.stream(), Link::from);
    links.forEach(link -> ends.add(link.to()));
    return ends;
  }

  /** Returns the other ends of the node's links. */
  private static SortedSet<NodeName> others(List<Link> links, NodeName node) {
    return nodes(
        links.stream().filter(link -> link.involves(node)),
        link -> link.from().equals(node) ? link.to() : link.from());
  }

  private static SortedSet<NodeName> nodes(Stream<Link> links, Function<Link, NodeName> end) {
    return links.map(end).collect(Collectors.toCollection(TreeSet::new));
  }

  private static String list(SortedSet<NodeName> nodes) {
    List<String> names =
        new ArrayList<>(nodes.stream().limit(MAX_LISTED).map(NodeName::value).toList());
    if (nodes.size() <= 1) {
      return String.join("", names);
    }
    String last =
        nodes.size() > MAX_LISTED ? (nodes.size() - MAX_LISTED) + " more" : names.removeLast();
    return String.join(", ", names) + " and " + last;
  }
}
