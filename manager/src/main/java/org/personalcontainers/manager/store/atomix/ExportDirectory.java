package org.personalcontainers.manager.store.atomix;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.StoredDocument;

/** Reads the files of a {@link DocumentExporter} for a recovery. Tolerates an incomplete export. */
public final class ExportDirectory {
  private final Path directory;
  private final SortedMap<String, Long> revisions;

  private ExportDirectory(Path directory) {
    this.directory = directory;
    this.revisions = readRevisions(directory);
  }

  /** Returns the current export of a Raft member, and the copy made when its log was damaged. */
  public static List<ExportDirectory> in(Path memberDirectory) {
    return Stream.of(memberDirectory, LogDamageCheck.quarantine(memberDirectory))
        .map(parent -> new ExportDirectory(parent.resolve("export")))
        .toList();
  }

  private static SortedMap<String, Long> readRevisions(Path directory) {
    try {
      return DocumentExporter.readIndex(directory).documents();
    } catch (IOException e) {
      return new TreeMap<>();
    }
  }

  public Path path() {
    return directory;
  }

  /** Returns the names in the index. Their files may be missing. */
  public List<DocumentName> names() {
    return revisions.keySet().stream().map(DocumentName::new).toList();
  }

  /** Returns the highest revision of any document. */
  public long lastRevision() {
    return revisions.values().stream().max(Long::compare).orElse(1L);
  }

  /** Returns empty if the file is missing or unreadable. */
  public Optional<StoredDocument> get(DocumentName name) {
    try {
      byte[] bytes = Files.readAllBytes(DocumentExporter.file(directory, name.value()));
      long revision =
          Optional.ofNullable(revisions.get(name.value())).orElseGet(this::lastRevision);
      return Optional.of(new StoredDocument(name, revision, DocumentContent.of(bytes)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Includes the files that were written after the index. */
  public SortedMap<DocumentName, StoredDocument> readAll() throws IOException {
    SortedMap<DocumentName, StoredDocument> documents = new TreeMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "[!~]*.json")) {
      for (Path file : files) {
        String name = String.valueOf(file.getFileName()).replaceFirst("\\.json$", "");
        get(new DocumentName(name.replace('~', '/')))
            .ifPresent(document -> documents.put(document.name(), document));
      }
    }
    return documents;
  }
}
