package org.personalcontainers.manager.storage.heal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.SplitBrainList;
import org.personalcontainers.core.api.SplitBrainList.Version;
import org.personalcontainers.core.api.SplitBrainResolution;
import org.personalcontainers.core.status.BrickFileReport;
import org.personalcontainers.core.status.BrickFileReport.Attributes;

/** Selects the version of each file that is kept. */
final class VersionSelector {
  private static final String NAME_A_NODE = "choose a version with --keep NODE";

  private final SplitBrainResolution.Request request;
  private final List<SplitBrainResolution.Skipped> skipped = new ArrayList<>();

  VersionSelector(SplitBrainResolution.Request request) {
    this.request = request;
  }

  /** Returns the files for which {@link #select} returned empty. */
  List<SplitBrainResolution.Skipped> skipped() {
    return List.copyOf(skipped);
  }

  Optional<Version> select(SplitBrainList.File file) {
    if (file.conflict() == SplitBrainList.Conflict.TYPE) {
      return skip(
          file,
          "its versions have different types, which Gluster cannot resolve",
          "move the unwanted versions out of their brick directories; see VOLUME_SPLIT_BRAIN in docs/troubleshooting.md");
    }
    return switch (request.keep()) {
      case NODE ->
          file.versions().stream()
              .filter(version -> request.node().equals(Optional.of(version.node())))
              .findFirst()
              .or(
                  () ->
                      skip(
                          file,
                          request.node().orElseThrow() + " has no version of it",
                          "choose another node"));
      case NEWEST ->
          greatest(file, "modification time", Comparator.comparing(Attributes::modified));
      case LARGEST -> greatest(file, "size", Comparator.comparingLong(Attributes::sizeBytes));
    };
  }

  private Optional<Version> greatest(
      SplitBrainList.File file, String property, Comparator<Attributes> order) {
    if (file.conflict() == SplitBrainList.Conflict.METADATA) {
      return skip(file, "only the metadata of its versions differs", NAME_A_NODE);
    }
    Version best =
        Collections.max(file.versions(), Comparator.comparing(Version::attributes, order));
    if (best.attributes().type() == BrickFileReport.FileType.DIRECTORY) {
      return skip(
          file, "the " + property + " of a directory says nothing about its contents", NAME_A_NODE);
    }
    boolean tied =
        file.versions().stream()
            .filter(other -> !other.equals(best))
            .filter(
                other ->
                    file.conflict() == SplitBrainList.Conflict.DATA
                        || !other.gfid().equals(best.gfid()))
            .anyMatch(other -> order.compare(other.attributes(), best.attributes()) == 0);
    return tied
        ? skip(file, "two of its versions have the same " + property, NAME_A_NODE)
        : Optional.of(best);
  }

  private Optional<Version> skip(SplitBrainList.File file, String reason, String remedy) {
    skipped.add(new SplitBrainResolution.Skipped(file.path(), reason, remedy));
    return Optional.empty();
  }
}
