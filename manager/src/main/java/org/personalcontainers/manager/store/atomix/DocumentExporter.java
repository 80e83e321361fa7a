package org.personalcontainers.manager.store.atomix;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Exports each document to its own file next to the log, for inspection, recovery, or migration to
 * another Raft implementation.
 *
 * <p>A background thread writes the changes with a delay; the log remains authoritative. {@code
 * ~index.json} is written last and lists the revision of every file.
 */
final class DocumentExporter implements AutoCloseable {
  private static final String INDEX = "~index.json";

  /** A new store may reuse the directory, so this exporter must have stopped writing by then. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);
  private static final String EXTENSION = ".json";
  private static final JsonCodec<ExportIndex> CODEC = JsonCodec.stored(ExportIndex.class);

  /** The position in the log that was exported, and the revision of each document. */
  public record ExportIndex(long index, long term, SortedMap<String, Long> documents) {}

  private final Path directory;
  private final Thread thread;
  private volatile StoreStateMachine.Applied newest = StoreStateMachine.Applied.INITIAL;
  private volatile boolean closed;

  /** The revisions of the documents whose files are up to date. */
  private SortedMap<String, Long> exportedRevisions = new TreeMap<>();

  DocumentExporter(Path directory) throws IOException {
    this.directory = AtomicFiles.createDirectory(directory);
    thread = Thread.ofPlatform().daemon().name("store-export").unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  void offer(StoreStateMachine.Applied applied) {
    newest = applied;
    LockSupport.unpark(thread);
  }

  /** Retries after a failure such as a full disk. The log is authoritative, so nothing is lost. */
  private void run() {
    String lastError = "";
    while (!closed) {
      try {
        exportAll();
      } catch (IOException e) {
        if (!lastError.equals(e.toString())) {
          lastError = e.toString();
          System.err.println(
              "cannot export documents to " + directory + ", will retry: " + lastError);
        }
        LockSupport.parkNanos(this, RETRY_DELAY.toNanos());
      }
    }
  }

  /**
   * An older state never overwrites what a previous run exported: if quorum is lost, this member
   * may never apply those entries again.
   */
  private void exportAll() throws IOException {
    ExportIndex exported = readIndex();
    exportedRevisions = new TreeMap<>(exported.documents());
    exportedRevisions.keySet().removeIf(name -> !Files.exists(file(name)));
    while (!closed) {
      StoreStateMachine.Applied applied = newest;
      if (applied.index() >= exported.index()) {
        write(applied);
      }
      LockSupport.park(this);
    }
  }

  /** If the index is missing or corrupt, everything is exported again. */
  private ExportIndex readIndex() throws IOException {
    return readIndex(directory);
  }

  static ExportIndex readIndex(Path directory) throws IOException {
    try {
      return CODEC.read(Files.readAllBytes(directory.resolve(INDEX)));
    } catch (NoSuchFileException | DecodeException e) {
      return new ExportIndex(1, 0, new TreeMap<>());
    }
  }

  /** Returns the log index of the export on disk, or 0 if there is no readable export. */
  long exportedIndex() {
    try {
      ExportIndex exported = readIndex();
      return exported.documents().isEmpty() ? 0 : exported.index();
    } catch (IOException e) {
      return 0;
    }
  }

  /** Reads the exported documents. Empty if they are unreadable or not newer than the log index. */
  Optional<SortedMap<DocumentName, StoredDocument>> readIfNewerThan(long index) {
    try {
      ExportIndex exported = readIndex();
      if (exported.index() <= index) {
        return Optional.empty();
      }
      SortedMap<DocumentName, StoredDocument> documents = new TreeMap<>();
      for (var entry : exported.documents().entrySet()) {
        DocumentName name = new DocumentName(entry.getKey());
        DocumentContent content = DocumentContent.of(Files.readAllBytes(file(entry.getKey())));
        documents.put(name, new StoredDocument(name, entry.getValue(), content));
      }
      return Optional.of(Collections.unmodifiableSortedMap(documents));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private void write(StoreStateMachine.Applied applied) throws IOException {
    DocumentSet documents = applied.state().documents();
    SortedMap<String, Long> revisions = new TreeMap<>();
    documents.all().forEach((name, document) -> revisions.put(name.value(), document.revision()));
    if (!revisions.equals(exportedRevisions)) {
      for (StoredDocument document : documents.all().values()) {
        if (closed) {
          return;
        }
        write(document);
      }
      deleteAllExcept(documents);
      ExportIndex index = new ExportIndex(applied.index(), applied.term(), revisions);
      AtomicFiles.write(directory.resolve(INDEX), CODEC.write(index));
      exportedRevisions = revisions;
    }
  }

  private void write(StoredDocument document) throws IOException {
    String name = document.name().value();
    if (exportedRevisions.getOrDefault(name, -1L) != document.revision()) {
      AtomicFiles.write(file(name), document.content().bytes());
    }
  }

  private Path file(String document) {
    return file(directory, document);
  }

  /** Replaces slashes with tildes, which document names cannot contain. */
  static Path file(Path directory, String document) {
    return directory.resolve(document.replace('/', '~') + EXTENSION);
  }

  private void deleteAllExcept(DocumentSet documents) throws IOException {
    Set<Path> known = new HashSet<>();
    known.add(directory.resolve(INDEX));
    documents.all().keySet().forEach(name -> known.add(file(name.value())));
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        if (!known.contains(file)) {
          Files.delete(file);
        }
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
    try {
      // Unlike join(Duration), this accepts a thread that a failed start never started.
      thread.join(CLOSE_TIMEOUT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
