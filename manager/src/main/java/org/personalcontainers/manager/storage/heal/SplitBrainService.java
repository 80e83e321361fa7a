package org.personalcontainers.manager.storage.heal;

import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.storage.SplitBrainList;
import org.personalcontainers.core.api.storage.SplitBrainList.Version;
import org.personalcontainers.core.api.storage.SplitBrainResolution;
import org.personalcontainers.core.api.storage.SplitBrainResolution.SaveDirectory;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.SplitBrainChoice;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.BrickFileReport;
import org.personalcontainers.core.status.BrickFileReport.Attributes;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.Gfid;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.storage.heal.SplitBrainFinder.Found;
import org.personalcontainers.manager.storage.heal.SplitBrainFinder.Report;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** Lists the files in split-brain, and starts operations that resolve them. */
public record SplitBrainService(ApiContext context) {
  /** Limits the size of one operation in the ledger. It allows about 200 files. */
  private static final int MAX_TASK_BYTES = 32 * 1024;

  static final DateTimeFormatter SAVE_NAME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private record Inspection(List<Report> reports, List<Found> files, boolean complete) {}

  public SplitBrainList list(VolumeName volume) throws InterruptedException {
    Inspection inspection = inspect(volume);
    return new SplitBrainList(
        inspection.files().stream().map(Found::file).toList(), inspection.complete());
  }

  public SplitBrainResolution resolve(
      RequestContext caller, VolumeName volume, SplitBrainResolution.Request request)
      throws InterruptedException {
    Inspection inspection = inspect(volume);
    checkNode(volume, request, inspection.reports());
    VersionSelector selector = new VersionSelector(request);
    List<SplitBrainResolution.Kept> kept = new ArrayList<>();
    List<SplitBrainChoice> choices = new ArrayList<>();
    Map<NodeName, Long> bytesToSave = new HashMap<>();
    int taskBytes = 0;
    int remaining = 0;
    for (Found found : selectFiles(volume, request, inspection.files())) {
      SplitBrainList.File file = found.file();
      Optional<SplitBrainList.Version> version = selector.select(file);
      if (version.isPresent() && taskBytes > MAX_TASK_BYTES) {
        remaining++;
      } else if (version.isPresent()) {
        boolean byName = file.conflict() == SplitBrainList.Conflict.GFID;
        choices.add(new SplitBrainChoice(file.path(), found.gfid(), byName, version.get().node()));
        taskBytes += JsonCodec.of(SplitBrainChoice.class).write(choices.getLast()).length;
        kept.add(new SplitBrainResolution.Kept(file.path(), version.get()));
        file.versions().stream()
            .filter(other -> !other.equals(version.get()))
            .forEach(other ->
                bytesToSave.merge(other.node(), other.attributes().sizeBytes(), Long::sum));
      }
    }
    if (choices.isEmpty()) {
      SplitBrainResolution.Skipped first = selector.skipped().getFirst();
      throw ApiException.unprocessable(
          "cannot resolve " + first.path() + ": " + first.reason(), first.remedy());
    }
    String saveAs = SAVE_NAME.format(context.clock().instant());
    List<SaveDirectory> savedIn = saveDirectories(inspection.reports(), bytesToSave, saveAs);
    OperationTask task = new VolumeTask.ResolveSplitBrain(volume, saveAs, choices);
    return new SplitBrainResolution(
        kept,
        savedIn,
        selector.skipped(),
        remaining,
        new OperationService(context).start(caller, task));
  }

  private static void checkNode(
      VolumeName volume, SplitBrainResolution.Request request, List<Report> reports) {
    if (request.node().isPresent() != (request.keep() == SplitBrainResolution.Keep.NODE)) {
      throw ApiException.badRequest(
          "\"node\" must be set exactly if \"keep\" is \"node\"", "see docs/reference/api.md");
    }
    if (volume.equals(BlockVolumeName.STORE) && request.node().isEmpty()) {
      throw ApiException.unprocessable(
          "the shards of an image must all come from one node, so neither their time nor their size can select a version",
          "choose a node with --keep NODE");
    }
    List<NodeName> sources =
        reports.stream()
            .filter(report -> !report.arbiter())
            .map(report -> report.brick().node())
            .toList();
    if (request.node().filter(node -> !sources.contains(node)).isPresent()) {
      NodeName node = request.node().get();
      boolean arbiter = reports.stream().anyMatch(report -> report.brick().node().equals(node));
      throw ApiException.unprocessable(
          (arbiter
                  ? "%s is the arbiter of volume \"%s\" and stores no file contents"
                  : "%s has no brick of volume \"%s\"")
              .formatted(node, volume),
          "choose newest, largest, or one of: "
              + sources.stream().map(NodeName::value).collect(Collectors.joining(", ")));
    }
  }

  private static List<Found> selectFiles(
      VolumeName volume, SplitBrainResolution.Request request, List<Found> all) {
    List<Found> selected =
        all.stream()
            .filter(found -> request.path().stream().allMatch(found.file().path()::equals))
            .toList();
    if (selected.isEmpty()) {
      throw ApiException.notFound(
          request
              .path()
              .map(path -> path + " is not in split-brain")
              .orElse("volume \"" + volume + "\" has no files in split-brain"),
          "to list the files in split-brain, run: pcctl volume resolve " + volume);
    }
    return selected;
  }

  /** The job checks the space again, including the contents of directories. */
  private static List<SaveDirectory> saveDirectories(
      List<Report> reports, Map<NodeName, Long> bytesToSave, String saveAs) {
    List<SaveDirectory> directories = new ArrayList<>();
    for (Report report : reports) {
      BrickLocation brick = report.brick();
      Long bytes = bytesToSave.get(brick.node());
      if (bytes == null || report.arbiter()) {
        continue;
      }
      if (bytes > report.files().freeBytes()) {
        throw ApiException.conflict(
            "not enough space on %s to save its versions: they need %s, but %s is free next to %s"
                .formatted(
                    brick.node(),
                    ByteSizes.format(bytes),
                    ByteSizes.format(report.files().freeBytes()),
                    brick.path()),
            "free some space on that disk, or resolve one file at a time");
      }
      directories.add(
          new SaveDirectory(brick.node(), SplitBrainChoice.saveDirectory(brick.path(), saveAs)));
    }
    return directories;
  }

  /**
   * Reads the heal indexes, and then every brick's copy of the files in them, because a brick's own
   * index can lack a file. The last read gives its limited size to the files that have no source.
   */
  private Inspection inspect(VolumeName volume) throws InterruptedException {
    PlanningInput input = new VolumeHealService(context).observeOnline(volume);
    List<Report> indexes = read(input, volume, List.of());
    List<Gfid> files =
        new SplitBrainFinder(indexes)
            .files().stream()
                .gather(Gatherers.windowFixed(BrickFileReport.MAX_FILES))
                .flatMap(batch ->
                    new SplitBrainFinder(read(input, volume, batch)).withoutSource().stream())
                .toList();
    List<Report> reports =
        files.isEmpty()
            ? indexes
            : read(input, volume, files.stream().limit(BrickFileReport.MAX_FILES).toList());
    return new Inspection(
        reports,
        new SplitBrainFinder(reports).find(),
        files.size() <= BrickFileReport.MAX_FILES
            && Stream.concat(indexes.stream(), reports.stream())
                .allMatch(report -> report.files().complete()));
  }

  private List<Report> read(PlanningInput input, VolumeName volume, List<Gfid> files) {
    List<BrickLocation> bricks = VolumeHealService.bricks(input, volume);
    int dataBricks = bricks.size() - input.volume(volume).orElseThrow().arbiters();
    List<Report> reports = new ArrayList<>();
    for (BrickLocation brick : bricks) {
      NodeSpec node = input.spec().nodes().get(brick.node());
      PeerId host = Objects.requireNonNull(input.ledger().peers().get(brick.node()));
      try {
        if (node == null) {
          throw new IOException("the node is not in cluster.yml");
        }
        var query = new BrickFileReport.Query(volume, host, brick.path(), files);
        BrickFileReport report =
            context
                .agents()
                .send(node, AgentEndpoints.READ_BRICK_FILES.call(query), Duration.ofSeconds(10));
        reports.add(new Report(brick, reports.size() >= dataBricks, report));
      } catch (IOException e) {
        throw ApiException.conflict(
            "cannot read brick %s on %s: %s".formatted(brick.path(), brick.node(), e.getMessage()),
            "to check the node, run: pcctl cluster status");
      }
    }
    return reports;
  }

  /** Selects the version of each file that is kept. */
  private static final class VersionSelector {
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
                .or(() ->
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
            file,
            "the " + property + " of a directory says nothing about its contents",
            NAME_A_NODE);
      }
      boolean tied =
          file.versions().stream()
              .filter(other -> !other.equals(best))
              .filter(other ->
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
}
