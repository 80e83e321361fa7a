package org.personalcontainers.cli.volume;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.storage.SplitBrainList;
import org.personalcontainers.core.api.storage.SplitBrainResolution;
import org.personalcontainers.core.status.BrickFileReport;
import org.personalcontainers.core.value.VolumeName;

/** Formats files in split-brain. */
final class SplitBrainTables {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT)
          .withZone(ZoneId.systemDefault());

  private SplitBrainTables() {}

  static List<TextTable> of(VolumeName volume, SplitBrainList list) {
    if (list.files().isEmpty()) {
      return List.of(text("No files in split-brain were found in volume " + volume + "."));
    }
    var rows = TextTable.builder("PATH", "CONFLICT", "NODE", "SIZE", "MODIFIED", "MODE", "OWNER");
    for (SplitBrainList.File file : list.files()) {
      for (SplitBrainList.Version version : file.versions()) {
        BrickFileReport.Attributes attributes = version.attributes();
        boolean first = version.equals(file.versions().getFirst());
        rows.add(
            first ? file.path().value() : "",
            first ? describe(file.conflict()) : "",
            version.node().value(),
            size(attributes),
            TIME.format(attributes.modified()),
            attributes.mode(),
            attributes.uid() + ":" + attributes.gid());
      }
    }
    return List.of(
        rows.build(),
        text(
            "To keep one version, run: pcctl volume resolve "
                + volume
                + " PATH --keep newest|largest|NODE"));
  }

  static List<TextTable> of(SplitBrainResolution resolution) {
    var rows = TextTable.builder("PATH", "KEEP", "SIZE", "MODIFIED");
    for (SplitBrainResolution.Kept kept : resolution.kept()) {
      BrickFileReport.Attributes attributes = kept.version().attributes();
      rows.add(
          kept.path().value(),
          kept.version().node().value(),
          size(attributes),
          TIME.format(attributes.modified()));
    }
    var saved = TextTable.builder("Before they are overwritten, the other versions are saved in:");
    resolution
        .savedIn()
        .forEach(directory -> saved.add("  " + directory.node() + ":" + directory.path()));
    return List.of(rows.build(), saved.build());
  }

  private static String describe(SplitBrainList.Conflict conflict) {
    return switch (conflict) {
      case DATA -> "contents";
      case METADATA -> "metadata";
      case GFID -> "same name";
      case TYPE -> "file type";
    };
  }

  /** The size is exact, because versions often differ by a few bytes. */
  private static String size(BrickFileReport.Attributes attributes) {
    return attributes.type() == BrickFileReport.FileType.FILE
        ? attributes.sizeBytes() + " B"
        : StateLabels.inWords(attributes.type().name());
  }

  private static TextTable text(String line) {
    return TextTable.ofRow(line);
  }
}
