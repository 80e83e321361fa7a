package org.personalcontainers.cli.volume;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.output.FindingLines;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.api.storage.VolumeStatusList;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.status.Fact;

/** Formats the status of volumes. */
final class VolumeStatusTables {
  private VolumeStatusTables() {}

  static List<TextTable> of(VolumeStatusList status) {
    List<TextTable> tables = new ArrayList<>();
    for (VolumeStatusList.Item item : status.volumes()) {
      tables.add(summary(item, status.ageSeconds()));
      tables.add(components(item));
      tables.add(FindingLines.table(HealthReport.of(status.time(), item.findings())));
    }
    if (!status.named().isEmpty()) {
      tables.add(VolumeCommands.namedTable(status.named()));
    }
    return tables;
  }

  /** Returns one line for each volume. */
  static List<String> logLines(VolumeStatusList status) {
    return status.volumes().stream()
        .map(item ->
            item.volume().name()
                + ": "
                + item.health().name().replace('_', '-')
                + item.heal().map(heal -> "; " + describe(heal)).orElse("")
                + item.operation().map(running -> "; " + running.phase()).orElse(""))
        .toList();
  }

  private static TextTable summary(VolumeStatusList.Item item, Optional<Long> ageSeconds) {
    VolumeList.Volume volume = item.volume();
    var rows = TextTable.builder();
    rows.add("Volume:", volume.name().value());
    rows.add("Type:", VolumeCommands.type(volume));
    rows.add("Health:", item.health().name().replace('_', '-') + StateLabels.age(ageSeconds));
    rows.add("Capacity:", item.capacity().map(VolumeStatusTables::describe).orElse("unknown"));
    if (volume.replication().isPresent()) {
      boolean counted = volume.pendingHeals().flatMap(Fact::ifKnown).isPresent();
      rows.add(
          "Heal:",
          item.heal()
              .map(VolumeStatusTables::describe)
              .orElse(counted ? "no files pending" : "unknown"));
    }
    item.operation()
        .map(running -> running.id() + " (" + running.description() + "): " + running.phase())
        .ifPresent(text -> rows.add("Operation:", text));
    return rows.build();
  }

  private static String describe(VolumeStatusList.Capacity space) {
    return "%s of %s used, %s available"
        .formatted(
            ByteSizes.format(space.usedBytes()),
            ByteSizes.format(space.sizeBytes()),
            ByteSizes.format(space.availableBytes()));
  }

  private static String describe(VolumeStatusList.HealProgress heal) {
    return VolumeCommands.files(heal.pendingFiles())
        + " pending"
        + heal.filesPerMinute().map(rate -> ", " + rate + " per minute").orElse("")
        + heal.remainingSeconds()
            .map(seconds -> Duration.ofSeconds(seconds < 60 ? seconds : (seconds + 30) / 60 * 60))
            .map(time -> ", about " + HumanDurations.format(time) + " left")
            .orElse("");
  }

  private static TextTable components(VolumeStatusList.Item item) {
    VolumeList.Volume volume = item.volume();
    var rows = TextTable.builder("NODE", "COMPONENT", "PATH", "AVAILABLE", "STATUS");
    for (VolumeList.Brick brick : volume.bricks()) {
      String component =
          volume
              .replication()
              .map(layout ->
                  layout.arbiters() > 0 && brick.equals(volume.bricks().getLast())
                      ? "arbiter"
                      : "brick")
              .orElse("directory");
      VolumeStatusList.Capacity disk = item.disks().get(brick.node());
      rows.add(
          brick.node().value(),
          component,
          brick.path().value(),
          disk == null ? "-" : ByteSizes.format(disk.availableBytes()),
          StateLabels.ofConstant(brick.state().name()));
    }
    for (VolumeList.NodeMount mount : volume.mounts()) {
      String state =
          StateLabels.of(StateLabels.describe(mount.state()))
              + mount.reason().map(reason -> ": " + reason).orElse("");
      rows.add(mount.node().value(), "mount", volume.mount().value(), "-", state);
    }
    return rows.build();
  }
}
