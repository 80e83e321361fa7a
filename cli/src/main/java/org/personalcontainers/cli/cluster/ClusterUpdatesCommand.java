package org.personalcontainers.cli.cluster;

import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.MaintenanceStatus;
import org.personalcontainers.core.api.NoBody;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster updates}. */
final class ClusterUpdatesCommand implements ApiGetCommand<MaintenanceStatus> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl cluster updates [--output FORMAT]",
        List.of(
            "Uses the package lists, which apt refreshes daily. Nodes that do not respond are omitted."),
        List.of("pcctl cluster updates"));
  }

  @Override
  public ApiCall<NoBody, MaintenanceStatus> request(ParseResult args) {
    return ApiEndpoints.GET_MAINTENANCE.call();
  }

  @Override
  public List<TextTable> tables(MaintenanceStatus status) {
    List<List<String>> rows =
        new ArrayList<>(
            List.of(List.of("NODE", "VERSION", "AVAILABLE", "PACKAGE UPDATES", "REBOOT")));
    status
        .updates()
        .forEach(
            (node, it) ->
                rows.add(
                    List.of(
                        node.value(),
                        it.installed(),
                        it.available().equals(it.installed()) ? "-" : it.available(),
                        String.valueOf(it.packages()),
                        it.rebootRequired() ? "required" : "-")));
    List<List<String>> notes = new ArrayList<>();
    notes.add(
        List.of(
            status
                .settings()
                .window()
                .map(
                    window ->
                        "Maintenance window: %s (%s)"
                            .formatted(window, status.settings().timeZone()))
                .orElse(
                    "To install OS updates automatically, run: pcctl cluster window \"Sun 04:00\"")));
    if (status.migrationPending()) {
      notes.add(
          List.of(
              "The last upgrade can still be rolled back. To complete it, run: pcctl cluster upgrade"));
    }
    return List.of(new TextTable(rows), new TextTable(notes));
  }
}
