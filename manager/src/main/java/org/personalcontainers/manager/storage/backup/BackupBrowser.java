package org.personalcontainers.manager.storage.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.workload.FileListing;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.backup.RepositoryQuery;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.http.StreamedResponse;

/** Lists and reads the files of one backup. A path starts with the name of a part. */
public final class BackupBrowser {
  private final RepositoryClient repository;

  private final BackupManifest manifest;

  /**
   * A path in a part.
   *
   * @param path empty for the part itself, and otherwise with a leading slash
   */
  record Place(SavedPart saved, String path) {}

  /** A path in a restic snapshot. */
  private record Source(String snapshot, String path) {}

  public BackupBrowser(ApiContext context, BackupId id) {
    this.repository = RepositoryClient.of(context, RepositoryClient.access(context));

    this.manifest = repository.manifest(id);
  }

  public FileListing list(String path) {
    if (path.isEmpty()) {
      Stream<FileListing.Entry> parts =
          parts(manifest)
              .filter(saved -> saved.snapshot().isPresent())
              .map(saved -> {
                boolean isDump = saved.part().dump().isPresent();
                return entry(
                    saved.part().name(),
                    isDump || saved.attributes().isEmpty(),
                    Optional.of(saved.bytes()).filter(_ -> !isDump));
              });
      return new FileListing(
          Stream.concat(parts, Stream.of(entry(configuration(), true, Optional.empty()))).toList(),
          false);
    }
    if (path.equals(configuration())) {
      return new FileListing(List.of(entry(path, true, Optional.empty())), false);
    }
    SortedMap<String, FileListing.Entry> entries = new TreeMap<>();
    boolean truncated = false;
    for (Source source : sources(path)) {
      FileListing found = list(source);
      truncated |= found.truncated();
      for (var it : found.entries()) {
        entries.putIfAbsent(
            it.path(),
            new FileListing.Entry(
                path.replaceFirst("/$", "") + it.path(), it.type(), it.bytes(), it.modified()));
      }
    }
    return new FileListing(List.copyOf(entries.values()), truncated);
  }

  private static Stream<SavedPart> parts(BackupManifest manifest) {
    return manifest.parts().stream()
        .flatMap(saved -> Stream.concat(Stream.of(saved), saved.besideAsPart().stream()));
  }

  private static FileListing.Entry entry(String path, boolean isFile, Optional<Long> bytes) {
    return new FileListing.Entry(
        path, isFile ? FileListing.Type.FILE : FileListing.Type.DIRECTORY, bytes, Optional.empty());
  }

  private FileListing list(Source source) {
    return repository.send(
        AgentEndpoints.LIST_SNAPSHOT_FILES,
        new RepositoryQuery(repository.access(), source.snapshot(), source.path()));
  }

  private String configuration() {
    return manifest.stack().isPresent() ? "compose.yml" : "cluster.yml";
  }

  /** The overlay comes first. */
  private List<Source> sources(String path) {

    Place place = find(manifest, path);
    SavedPart saved = place.saved();
    return saved.part().dump().isPresent()
        ? List.of(new Source(saved.snapshot().orElseThrow(), "/" + path))
        : saved.snapshots().reversed().stream()
            .map(snapshot -> new Source(snapshot, saved.path() + place.path()))
            .toList();
  }

  static Place find(BackupManifest manifest, String path) {
    String plain = path.replaceFirst("/$", "");
    return parts(manifest)
        .filter(saved ->
            saved.snapshot().isPresent() && (plain + "/").startsWith(saved.part().name() + "/"))
        .max(Comparator.comparingInt(saved -> saved.part().name().length()))
        .map(saved -> new Place(saved, plain.substring(saved.part().name().length())))
        .filter(place -> place.path().matches("(/(?!\\.\\.?(/|$))[^/\\x00]+)*"))
        .orElseThrow(() -> notFound(path));
  }

  private static ApiException notFound(String path) {
    return ApiException.notFound(
        "the backup has no file " + InvalidValueException.quoted(path),
        "to list its files, run: pcctl backup files ID");
  }

  public ServerResponse download(String path) {
    String text =
        manifest.stack().isPresent()
            ? manifest.export().composeFile()
            : manifest.export().clusterYaml();
    ServerResponse response =
        path.equals(configuration())
            ? ServerResponse.stream(
                "application/octet-stream",
                Duration.ofMinutes(2),
                out -> out.write(text.getBytes(StandardCharsets.UTF_8)))
            : stream(path);
    return response.withHeader(
        "Content-Disposition",
        "attachment; filename=\""
            + path.replaceFirst("(?s).*[/:]", "").replaceAll("[^\\w. -]", "_")
            + "\"");
  }

  private ServerResponse stream(String path) {
    Source source =
        sources(path).stream()
            .filter(it ->
                list(it).entries().stream()
                    .anyMatch(
                        entry -> entry.path().isEmpty() && entry.type() == FileListing.Type.FILE))
            .findFirst()
            .orElseThrow(() -> notFound(path));
    return ServerResponse.stream(
        "application/octet-stream",
        Duration.ofMinutes(2),
        out -> {
          try (BoundedHttpClient agent = repository.connect();
              StreamedResponse file = repository.open(agent, source.snapshot(), source.path())) {
            if (file.status() != 200) {
              throw new IOException("the agent responded with status " + file.status());
            }
            file.body().transferTo(out);
          }
        });
  }
}
