package org.personalcontainers.manager.storage.heal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.storage.SplitBrainList;
import org.personalcontainers.core.api.storage.SplitBrainList.Conflict;
import org.personalcontainers.core.status.BrickFileReport;
import org.personalcontainers.core.status.BrickFileReport.ChangeType;
import org.personalcontainers.core.status.BrickFileReport.Copy;
import org.personalcontainers.core.status.BrickFileReport.FileType;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.Gfid;

/**
 * Finds the files in split-brain by comparing the bricks' reports. Gluster's own list cannot be
 * parsed if a name has a control character, and names only the directory of a GFID conflict.
 *
 * @param reports one for each brick, including an arbiter
 */
record SplitBrainFinder(List<Report> reports) {
  /** The report of one brick. */
  record Report(BrickLocation brick, boolean arbiter, BrickFileReport files) {}

  /**
   * A file in split-brain.
   *
   * @param gfid the ID of the file, or of its directory for a conflict between different files
   */
  record Found(Gfid gfid, SplitBrainList.File file) {}

  private record Located(Report report, Copy copy) {}

  /** Returns the files and directories that any brick has reported. */
  List<Gfid> files() {
    return List.copyOf(byGfid().keySet());
  }

  /** Returns the files and directories of which Gluster can use no copy as the source. */
  List<Gfid> withoutSource() {
    return byGfid().entrySet().stream()
        .filter(file ->
            Stream.of(ChangeType.values()).anyMatch(type -> hasNoSource(file.getValue(), type)))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Needs reports about the result of {@link #withoutSource}. */
  List<Found> find() {
    List<Found> found = new ArrayList<>();
    byGfid()
        .forEach((gfid, copies) -> {
          if (hasNoSource(copies, ChangeType.DATA) && types(copies).contains(FileType.FILE)) {
            found.add(found(gfid, Conflict.DATA, copies));
          } else if (hasNoSource(copies, ChangeType.METADATA)) {
            found.add(found(gfid, Conflict.METADATA, copies));
          }
          if (hasNoSource(copies, ChangeType.ENTRY)) {
            found.addAll(conflictingEntries(gfid));
          }
        });
    found.sort(Comparator.comparing(one -> one.file().path()));
    return found;
  }

  /**
   * This is Gluster's rule. A copy is no source for entries if any other copy marks it as outdated,
   * and no source for data or metadata if all others do.
   */
  private boolean hasNoSource(List<Located> copies, ChangeType type) {
    int needed = type == ChangeType.ENTRY ? 1 : reports.size() - 1;
    return reports.stream()
        .map(report -> new BrickFileReport.Outdated(report.files().client(), type))
        .allMatch(mark ->
            copies.stream().filter(other -> other.copy().outdated().contains(mark)).count()
                >= needed);
  }

  /** Gluster merges the other entries of the directory by itself. */
  private List<Found> conflictingEntries(Gfid directory) {
    return copies(Optional.of(directory))
        .collect(Collectors.groupingBy(entry -> entry.copy().path().name()))
        .values()
        .stream()
        .filter(copies -> copies.stream().map(entry -> entry.copy().gfid()).distinct().count() > 1)
        .map(copies ->
            found(directory, types(copies).size() > 1 ? Conflict.TYPE : Conflict.GFID, copies))
        .toList();
  }

  private SortedMap<Gfid, List<Located>> byGfid() {
    return copies(Optional.empty())
        .collect(
            Collectors.groupingBy(file -> file.copy().gfid(), TreeMap::new, Collectors.toList()));
  }

  private Stream<Located> copies(Optional<Gfid> parent) {
    return reports.stream()
        .flatMap(report -> report.files().copies().stream().map(copy -> new Located(report, copy)))
        .filter(file -> file.copy().parent().equals(parent));
  }

  private static Set<FileType> types(List<Located> copies) {
    return copies.stream().map(file -> file.copy().attributes().type()).collect(Collectors.toSet());
  }

  private static Found found(Gfid gfid, Conflict conflict, List<Located> copies) {
    List<SplitBrainList.Version> versions =
        copies.stream()
            .filter(file -> !file.report().arbiter())
            .map(file ->
                new SplitBrainList.Version(
                    file.report().brick().node(), file.copy().gfid(), file.copy().attributes()))
            .toList();
    return new Found(
        gfid, new SplitBrainList.File(copies.getFirst().copy().path(), conflict, versions));
  }
}
