package org.personalcontainers.manager.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.personalcontainers.core.health.StateVersion;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.state.LocalStore;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.atomix.ExportDirectory;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.manager.store.encryption.StoreEncryption;
import org.personalcontainers.transport.disk.FileStorage;

/** Reads the exports of a Raft store, and builds a new store from documents. */
record StoreRebuilder(ManagerPaths paths, EncryptionKeyring keyring) {
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(15);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss.SSS").withZone(ZoneOffset.UTC);

  /** These limits leave room for the encryption. A larger document gets a commit of its own. */
  private static final int BATCH_BYTES = DocumentSet.MAX_COMMIT_BYTES / 2;

  private static final int BATCH_WRITES = DocumentSet.MAX_COMMIT_WRITES / 2;

  private record Export(StateVersion version, ExportDirectory directory) {}

  /** Returns the version of the newest copy, without reading all documents. */
  Optional<StateVersion> newestVersion(SortedMap<DocumentName, StoredDocument> live) {
    return newerExport(live).map(Export::version).or(() -> version(live));
  }

  Optional<LocalStore.Copy> newest(SortedMap<DocumentName, StoredDocument> live)
      throws IOException {
    Optional<Export> export = newerExport(live);
    if (export.isEmpty()) {
      return version(live).map(version -> copy(version, Optional.empty(), live, List.of()));
    }
    ExportDirectory directory = export.get().directory();
    SortedMap<DocumentName, StoredDocument> files = directory.readAll();
    List<DocumentName> missing =
        directory.names().stream().filter(name -> !files.containsKey(name)).toList();
    return Optional.of(
        copy(
            export.get().version(),
            Optional.of(directory.path()),
            StoreEncryption.decrypt(keyring, files),
            missing));
  }

  private static LocalStore.Copy copy(
      StateVersion version,
      Optional<Path> export,
      SortedMap<DocumentName, StoredDocument> documents,
      List<DocumentName> missing) {
    List<DocumentName> unreadable = new ArrayList<>(missing);
    documents.values().stream()
        .filter(StoreEncryption::isCiphertext)
        .forEach(document -> unreadable.add(document.name()));
    SortedMap<DocumentName, StoredDocument> readable = new TreeMap<>(documents);
    unreadable.forEach(readable::remove);
    return new LocalStore.Copy(version, export, new DocumentSet(readable), unreadable);
  }

  private Optional<Export> newerExport(SortedMap<DocumentName, StoredDocument> live) {
    Optional<StateVersion> current = version(live);
    return ExportDirectory.in(paths.raftDirectory()).stream()
        .flatMap(directory ->
            directory
                .get(ClusterStateDocument.NAME)
                .flatMap(state -> version(state, directory.lastRevision()))
                .map(version -> new Export(version, directory))
                .stream())
        .filter(export -> current.isEmpty() || export.version().compareTo(current.get()) > 0)
        .max(Comparator.comparing(Export::version));
  }

  private static Optional<StateVersion> version(SortedMap<DocumentName, StoredDocument> documents) {
    long index = documents.values().stream().mapToLong(StoredDocument::revision).max().orElse(0);
    return Optional.ofNullable(documents.get(ClusterStateDocument.NAME))
        .flatMap(state -> version(state, index));
  }

  private static Optional<StateVersion> version(StoredDocument document, long index) {
    try {
      ClusterState state = ClusterStateDocument.read(document);
      return Optional.of(new StateVersion(state.epoch(), state.ledger().revision(), index));
    } catch (DecodeException e) {
      return Optional.empty();
    }
  }

  /** Commits the documents to an empty store, oldest first. They are encrypted with a new key. */
  void fill(DocumentStore raw, DocumentSet documents) throws IOException, InterruptedException {
    DocumentStore store = new StoreEncryption(raw, keyring).store();
    long term = awaitLeadership(raw);
    List<DocumentWrite> batch = new ArrayList<>();
    for (StoredDocument document :
        documents.all().values().stream()
            .sorted(Comparator.comparingLong(StoredDocument::revision))
            .toList()) {
      if (batch.size() == BATCH_WRITES
          || DocumentSet.bytes(batch) + document.content().size() > BATCH_BYTES) {
        commit(store, term, batch);
      }
      batch.add(new DocumentWrite.Put(document.name(), DocumentWrite.ABSENT, document.content()));
    }
    commit(store, term, batch);
  }

  private static void commit(DocumentStore store, long term, List<DocumentWrite> batch)
      throws IOException {
    if (!batch.isEmpty()) {
      StoreResult result = store.commit(term, batch);
      if (!(result instanceof StoreResult.Committed)) {
        throw new IOException(result.describe());
      }
      batch.clear();
    }
  }

  private static long awaitLeadership(DocumentStore store)
      throws IOException, InterruptedException {
    Semaphore changes = new Semaphore(1);
    store.onChange(changes::release);
    while (changes.tryAcquire(ELECTION_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      if (store.role() instanceof RaftRole.Leader(long term)) {
        return term;
      }
    }
    throw new IOException("the new Raft store did not start");
  }

  /** Returns the directory of a store that is being built. It has no meaning after a crash. */
  Path staging() {
    return paths.stateDirectory().resolve("raft.new");
  }

  private Path complete() {
    return paths.stateDirectory().resolve("raft.recovered");
  }

  /** Commits the recovery: from now on, {@link #install} uses the new store. */
  void markComplete() throws IOException {
    move(staging(), complete());
  }

  /**
   * Moves a complete new store into place, and keeps the old directory. Runs whenever the store is
   * opened, so that it resumes after a crash.
   */
  void install(Path groupFile) throws IOException {
    if (Files.notExists(complete())) {
      return;
    }
    Path newGroupFile = complete().resolve(groupFile.getFileName());
    if (Files.exists(newGroupFile)) {
      move(newGroupFile, groupFile);
    }
    if (Files.exists(paths.raftDirectory())) {
      move(
          paths.raftDirectory(),
          paths.stateDirectory().resolve("raft.before-recovery-" + TIME.format(Instant.now())));
    }
    move(complete(), paths.raftDirectory());
  }

  private void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    FileStorage.local().syncDirectory(paths.stateDirectory());
  }
}
