package org.personalcontainers.cli.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.cli.change.PlanTables;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.cluster.BootstrapMessages.Candidates;
import org.personalcontainers.core.api.cluster.BootstrapMessages.JoinRequest;
import org.personalcontainers.core.api.cluster.BootstrapMessages.MissingNode;
import org.personalcontainers.core.api.cluster.BootstrapMessages.MissingReason;
import org.personalcontainers.core.api.cluster.BootstrapMessages.Preview;

/** Formats the bootstrap preview that is shown before the confirmation prompt. */
final class BootstrapTables {
  private static final String JOINS_LATER =
      "Missing nodes join automatically when they come online, as long as the join key is valid.";
  private static final String FIX_FIRST =
      "These nodes cannot join until the problem is fixed. Answer no, fix the problem shown under"
          + " REASON, and run this command again.";
  private static final String NO_SHARED_STORAGE =
      "A cluster created with one or two nodes has no shared storage, even if a third node joins"
          + " later.";

  private static final List<String> NOT_LISTED =
      List.of(
          "If your DHCP server reserves one of these addresses for this machine, reboot this"
              + " machine to get the address.",
          "Otherwise the other nodes cannot join, because they contact only the addresses in"
              + " join.yml.",
          "Run this command on one of the listed nodes, or add this node's address to every"
              + " join.yml.",
          NO_SHARED_STORAGE);

  private BootstrapTables() {}

  static TextTable pendingNodes(Candidates candidates) {
    var rows = TextTable.builder("NODE", "ADDRESS", "KEY", "WAITING");
    rows.add(candidates.self().value(), candidates.address().value(), "-", "this node");
    for (JoinRequest request : candidates.joinRequests()) {
      rows.add(
          request.name().value(),
          request.address().value(),
          request.fingerprint().substring(0, Math.min(16, request.fingerprint().length())),
          HumanDurations.format(request.since()));
    }
    return rows.build();
  }

  /** Returns the plan and the missing nodes. */
  static List<TextTable> tables(Preview preview) {
    List<TextTable> tables = new ArrayList<>(PlanTables.tables(preview.plan()));
    if (!preview.missing().isEmpty()) {
      tables.add(missing(preview.missing()));
      tables.add(new TextTable(advice(preview.missing()).map(List::of).toList()));
    }
    return tables;
  }

  /** Returns the derived cluster.yml and the plan. */
  static List<TextTable> adoption(Preview preview) {
    List<TextTable> tables = new ArrayList<>();
    tables.add(new TextTable(("# cluster.yml\n" + preview.yaml()).lines().map(List::of).toList()));
    tables.addAll(PlanTables.tables(preview.plan()));
    return tables;
  }

  private static TextTable missing(List<MissingNode> missing) {
    var rows = TextTable.builder("MISSING", "REASON");
    missing.forEach(node -> rows.add(node.contact(), describe(node)));
    return rows.build();
  }

  private static String describe(MissingNode missing) {
    return missing.detail().orElseGet(() -> describe(missing.reason()));
  }

  private static String describe(MissingReason reason) {
    return switch (reason) {
      case REACHABLE -> "listed in join.yml, but has not sent a join request yet";
      case UNREACHABLE ->
          "not responding yet; ignore this if the address belongs to the machine you are on";
      case NOT_A_CONTACT ->
          "will not contact this node, because join.yml lists none of this node's addresses";
    };
  }

  private static Stream<String> advice(List<MissingNode> missing) {
    if (missing.stream().anyMatch(node -> node.reason() == MissingReason.NOT_A_CONTACT)) {
      return NOT_LISTED.stream();
    }
    boolean allBlocked = missing.stream().allMatch(node -> node.detail().isPresent());
    return Stream.of(allBlocked ? FIX_FIRST : JOINS_LATER, NO_SHARED_STORAGE);
  }
}
