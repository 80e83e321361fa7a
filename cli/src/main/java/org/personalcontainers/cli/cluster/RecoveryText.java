package org.personalcontainers.cli.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.cluster.RecoveryDiagnosis;
import org.personalcontainers.core.value.NodeName;

/** Formats the diagnosis of {@code pcctl cluster recover}. */
record RecoveryText(RecoveryDiagnosis diagnosis) {
  List<TextTable> tables() {
    List<List<String>> nodes = new ArrayList<>();
    nodes.add(List.of("NODE", "ADDRESS", "ROLE", "STATUS", "ACTION"));
    for (RecoveryDiagnosis.NodeOutcome node : diagnosis.nodes()) {
      nodes.add(
          List.of(
              node.name().value(),
              node.address().value(),
              node.manager() ? "manager" : "worker",
              node.reachable() ? "Reachable" : "Unreachable",
              node.removed() ? "remove" : "keep"));
    }
    String source =
        diagnosis.export().map(path -> path + " on ").orElse("the manager on ")
            + diagnosis.manager();
    TextTable summary =
        new TextTable(
            List.of(
                List.of("Cluster:", diagnosis.cluster().value()),
                List.of("Problem:", problem()),
                List.of("Source:", "revision " + diagnosis.revision() + ", from " + source)));
    Stream<String> diff =
        diagnosis.specDiff().isEmpty()
            ? Stream.empty()
            : Stream.concat(
                Stream.of("Changes to cluster.yml:"), diagnosis.specDiff().indent(2).lines());
    return List.of(
        summary,
        new TextTable(nodes),
        lines(Stream.concat(Stream.of("Recovery:"), actions().map("  "::concat))),
        lines(diff));
  }

  private static TextTable lines(Stream<String> lines) {
    return new TextTable(lines.map(List::of).toList());
  }

  private String problem() {
    return switch (diagnosis.situation()) {
      case OUTDATED_STATE -> "the manager's data is older than the state that the nodes have seen";
      case QUORUM_LOST -> "too few managers are reachable to elect a leader";
      case RAFT_LOGS_LOST -> "the managers' Raft logs are lost or damaged";
    };
  }

  private Stream<String> actions() {
    return switch (diagnosis.situation()) {
      case OUTDATED_STATE -> Stream.of("The cluster returns to the older cluster.yml and stacks.");
      case RAFT_LOGS_LOST ->
          Stream.of(
              "The Raft store is rebuilt on "
                  + diagnosis.manager()
                  + ", and the other managers join it.",
              "The swarm and the volumes stay as they are.");
      case QUORUM_LOST ->
          Stream.concat(
              Stream.of(
                  "The Raft store is rebuilt with " + diagnosis.manager() + " as its only member.",
                  "The swarm continues without " + lostNodes() + ". Their keys are revoked."),
              diagnosis.volumes().stream()
                  .map(volume -> "Volume \"" + volume.volume() + "\": " + volume.action() + "."));
    };
  }

  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (diagnosis.highestSeenRevision() > diagnosis.revision()) {
      warnings.add(
          "the nodes have seen revision %d, but the manager has revision %d; the changes in between will be lost"
              .formatted(diagnosis.highestSeenRevision(), diagnosis.revision()));
    }
    warnings.addAll(diagnosis.warnings());
    diagnosis
        .volumes()
        .forEach(volume ->
            volume
                .warnings()
                .forEach(
                    warning -> warnings.add("volume \"" + volume.volume() + "\": " + warning)));
    String workers =
        diagnosis.nodes().stream()
            .filter(node -> node.removed() && !node.manager())
            .map(node -> node.name().value())
            .collect(Collectors.joining(", "));
    if (!workers.isEmpty()) {
      warnings.add(
          "these workers do not respond and are also removed: "
              + workers
              + "; to keep them, start them and run the command again");
    }
    if (!lostNodes().isEmpty()) {
      warnings.add(
          "continue only if the nodes to remove are off and gone for good; if they are only disconnected, they keep running as a second cluster");
    }
    return warnings;
  }

  String question() {
    return lostNodes().isEmpty()
        ? "Resume cluster %s from revision %d?".formatted(diagnosis.cluster(), diagnosis.revision())
        : "Recover cluster %s without %s? This cannot be undone."
            .formatted(diagnosis.cluster(), lostNodes());
  }

  private String lostNodes() {
    return diagnosis.confirmation().lostNodes().stream()
        .map(NodeName::value)
        .collect(Collectors.joining(", "));
  }
}
