package org.personalcontainers.lab.real;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;

/** Formats one node's row of the lab status table. */
record LabStatusRow(RealNode node, LabDirectory directory) {
  static final String HEADER =
      row("NODE", "ADDRESS", "SYSTEM", "DOCKER", "GLUSTERD", "FREE (/, /gluster)", "NETWORK");

  private static final String SCRIPT =
      """
      systemctl is-system-running
      systemctl is-active docker
      systemctl is-active glusterd
      df -h --output=avail / | tail -n 1
      if mountpoint -q /gluster; then df -h --output=avail /gluster | tail -n 1; else echo no disk; fi
      """;

  String format() {
    String name =
        node.name()
            + (node.kind() == NodeKind.PLAIN_HOST ? " (plain host)" : node.isVm() ? " (VM)" : "");
    if (!node.isRunning()) {
      return row(name, node.address(), "off", "-", "-", "-", network());
    }
    List<String> values = node.run("sh", "-c", SCRIPT).out().lines().map(String::strip).toList();
    return values.size() == 5
        ? row(
            name,
            node.address(),
            values.get(0),
            values.get(1),
            values.get(2),
            values.get(3) + "  " + values.get(4),
            network())
        : row(name, node.address(), "unknown", "-", "-", "-", network());
  }

  private String network() {
    SortedSet<Partition> partitions = directory.partitions();
    String partitionText =
        partitions.stream()
            .filter(partition -> partition.involves(node.name()))
            .map(this::describe)
            .collect(Collectors.joining(", "));
    Optional<String> slow =
        directory.netemProfile(node.name()).map(profile -> "slow (" + profile.describe() + ")");
    String all =
        slow.map(text -> partitionText.isEmpty() ? text : partitionText + ", " + text)
            .orElse(partitionText);
    return all.isEmpty() ? "connected" : all;
  }

  private String describe(Partition partition) {
    return switch (partition) {
      case Partition.FromAll all -> "disconnected";
      case Partition.Between pair ->
          "disconnected from " + (pair.one().equals(node.name()) ? pair.other() : pair.one());
    };
  }

  private static String row(
      String name,
      String address,
      String system,
      String docker,
      String gluster,
      String freeSpace,
      String network) {
    return String.format(
        Locale.ROOT,
        "%-20s %-13s %-9s %-9s %-9s %-20s %s%n",
        name,
        address,
        system,
        docker,
        gluster,
        freeSpace,
        network);
  }
}
