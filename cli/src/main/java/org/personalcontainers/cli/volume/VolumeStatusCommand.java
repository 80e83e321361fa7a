package org.personalcontainers.cli.volume;

import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.VolumeList;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl volume status}. */
final class VolumeStatusCommand implements ApiGetCommand<VolumeList> {
  @Override
  public String name() {
    return "status";
  }

  @Override
  public String summary() {
    return "Show the bricks (data copies) and mounts of each volume";
  }

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        this,
        "pcctl volume status [--output FORMAT]",
        List.of(),
        List.of("pcctl volume status", "pcctl volume status --output json"));
  }

  @Override
  public ApiCall<NoBody, VolumeList> request(ParseResult args) {
    return ApiEndpoints.LIST_VOLUMES.call();
  }

  @Override
  public List<TextTable> tables(VolumeList response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("VOLUME", "NODE", "COMPONENT", "STATUS"));
    for (VolumeList.Volume volume : response.volumes()) {
      String name = volume.name().value();
      for (VolumeList.Brick brick : volume.bricks()) {
        rows.add(
            List.of(
                name,
                brick.node().value(),
                "brick " + brick.path(),
                StateLabels.ofConstant(brick.state().name())));
      }
      for (VolumeList.NodeMount mount : volume.mounts()) {
        rows.add(
            List.of(
                name,
                mount.node().value(),
                "mount " + volume.mount(),
                StateLabels.of(StateLabels.describe(mount.state()))
                    + mount.reason().map(reason -> ": " + reason).orElse("")));
      }
    }
    return List.of(new TextTable(rows));
  }
}
