package org.personalcontainers.cli.volume;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.VolumeList;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.spec.NodeName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl volume ls}. */
final class VolumeListCommand implements ApiGetCommand<VolumeList> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl volume ls [--output FORMAT]",
        List.of(
            "Lists the volumes from cluster.yml, which every node mounts, and then the named",
            "volumes. A block volume is replicated and moves to another node with its services.",
            "A local volume exists on one node, and its services run only there.",
            "For the details of a finding, run: pcctl cluster status"),
        List.of("pcctl volume ls", "pcctl volume ls --output json"));
  }

  @Override
  public ApiCall<NoBody, VolumeList> request(ParseResult args) {
    return ApiEndpoints.LIST_VOLUMES.with(ApiParameters.NAMED_VOLUMES, true);
  }

  @Override
  public List<TextTable> tables(VolumeList response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("NAME", "TYPE", "MOUNT", "STATUS", "HEAL", "FINDINGS"));
    for (VolumeList.Volume volume : response.volumes()) {
      String heals =
          volume
              .pendingHeals()
              .map(fact -> StateLabels.describe(fact, count -> count + " pending"))
              .orElse("-");
      rows.add(
          List.of(
              volume.name().value(),
              type(volume),
              volume.mount().value(),
              StateLabels.ofConstant(volume.state().name()),
              heals,
              volume.findings().isEmpty()
                  ? "-"
                  : volume.findings().stream()
                      .map(FindingCode::name)
                      .collect(Collectors.joining(", "))));
    }
    return response.named().isEmpty()
        ? List.of(new TextTable(rows))
        : List.of(new TextTable(rows), namedTable(response.named()));
  }

  static TextTable namedTable(List<VolumeList.NamedVolume> volumes) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("NAMED VOLUME", "KIND", "NODE", "STACK", "SIZE", "USED", "COPIES", "STATUS"));
    for (VolumeList.NamedVolume volume : volumes) {
      rows.add(
          List.of(
              volume.name(),
              volume.kind().keyword(),
              volume.node().map(NodeName::value).orElse("-"),
              volume.stack().orElse("-"),
              volume.sizeBytes().map(ByteSizes::format).orElse("-")
                  + volume
                      .limitBytes()
                      .map(limit -> " (max " + ByteSizes.format(limit) + ")")
                      .orElse(""),
              volume.usedPercent().map(used -> used + "%").orElse("-"),
              volume.onlineCopies() + "/" + volume.copies(),
              StateLabels.ofConstant(volume.state().name())));
    }
    return new TextTable(rows);
  }

  static String type(VolumeList.Volume volume) {
    return volume.replication().map(VolumeListCommand::describe).orElse("local (not replicated)");
  }

  private static String describe(VolumeList.Replication replication) {
    return "replica " + replication.replicas() + (replication.arbiters() == 0 ? "" : " + arbiter");
  }
}
