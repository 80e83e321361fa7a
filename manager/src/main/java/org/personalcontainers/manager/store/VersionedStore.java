package org.personalcontainers.manager.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.personalcontainers.manager.store.StateSchema.StoredVersion;

/**
 * A store that appears in this manager's schema version. Until {@link #migrate} is called, it
 * converts reads and writes, so that older managers can still lead. It rejects all writes to a
 * newer store.
 */
public final class VersionedStore implements DocumentStore {
  private final DocumentStore store;
  private final StateSchema schema;
  private final Consumer<String> onMigrated;

  /** Only the leader changes the version, so one check per term is enough. */
  private volatile long checkedTerm = -1;

  /** The term in which the migration was requested. */
  private volatile long migrationTerm = -1;

  /** Whether no conversion is needed any more. */
  private volatile boolean current;

  /**
   * Wraps a store.
   *
   * @param store must return decrypted documents
   * @param onMigrated receives a message after each completed migration
   */
  public VersionedStore(DocumentStore store, StateSchema schema, Consumer<String> onMigrated) {
    this.store = store;
    this.schema = schema;
    this.onMigrated = onMigrated;
  }

  @Override
  public StoreResult commit(long term, List<DocumentWrite> writes) {
    if (current) {
      return convertAndCommit(term, writes);
    }
    // The stored version must not change between the conversion and the commit.
    synchronized (this) {
      return convertAndCommit(term, writes);
    }
  }

  private StoreResult convertAndCommit(long term, List<DocumentWrite> writes) {
    if (term != checkedTerm) {
      StoreResult checked = confirmLeadership(term);
      if (!(checked instanceof StoreResult.Committed)) {
        return checked;
      }
    }
    List<DocumentWrite> all = new ArrayList<>(writes);
    if (store.all().isEmpty()) {
      all.add(new StoredVersion(schema.version(), Optional.empty()).write(store));
    } else if (!current) {
      StoredVersion stored = StoredVersion.of(store);
      all.replaceAll(write -> schema.write(write, stored));
    }
    return store.commit(term, all);
  }

  /** Rewrites the store in this manager's version. Afterwards, older managers cannot lead. */
  public synchronized StoreResult migrate(long term) {
    migrationTerm = term;
    checkedTerm = -1;
    return confirmLeadership(term);
  }

  /** The quorum round comes first, because a new leader may not have applied all entries yet. */
  @Override
  public StoreResult confirmLeadership(long term) {
    if (schema.isOlderThan(store)) {
      return newerSchema();
    }
    StoreResult result = store.confirmLeadership(term);
    return term != checkedTerm && result instanceof StoreResult.Committed
        ? continueMigration(term, result)
        : result;
  }

  private StoreResult newerSchema() {
    return new StoreResult.Incompatible(
        "the cluster state has schema version %d, but this manager supports only version %d; upgrade personal-containers-manager on this node"
            .formatted(StoredVersion.of(store).version(), schema.version()));
  }

  private synchronized StoreResult continueMigration(long term, StoreResult confirmed) {
    if (schema.isOlderThan(store)) {
      return newerSchema();
    }
    StoredVersion target = new StoredVersion(schema.version(), Optional.empty());
    StoreResult result = confirmed;
    while (result instanceof StoreResult.Committed) {
      StoredVersion stored = StoredVersion.of(store);
      if (store.all().isEmpty()
          || stored.equals(target)
          || (term != migrationTerm && stored.resumeAfter().isEmpty())) {
        checkedTerm = term;
        break;
      }
      result = migrateNextDocument(term, stored);
    }
    return result;
  }

  /**
   * Commits one converted document together with the progress, so that the next leader continues an
   * interrupted migration without converting a document twice.
   */
  private StoreResult migrateNextDocument(long term, StoredVersion stored) {
    int version = stored.resumeAfter().isPresent() ? stored.version() : stored.version() + 1;
    for (StoredDocument document : store.all().values()) {
      DocumentName name = document.name();
      if (name.equals(StateSchema.NAME)
          || stored.resumeAfter().filter(last -> name.compareTo(last) <= 0).isPresent()) {
        continue;
      }
      DocumentContent content;
      try {
        content = schema.migrations().get(version - 2).migrate(document);
      } catch (RuntimeException e) {
        return new StoreResult.Incompatible(
            "cannot migrate document %s to schema version %d: %s; please report this bug"
                .formatted(name, version, e.getMessage()));
      }
      if (!content.equals(document.content())) {
        DocumentWrite progress = new StoredVersion(version, Optional.of(name)).write(store);
        return store.commit(
            term, List.of(new DocumentWrite.Put(name, document.revision(), content), progress));
      }
    }
    StoreResult result =
        store.commit(term, List.of(new StoredVersion(version, Optional.empty()).write(store)));
    if (result instanceof StoreResult.Committed) {
      onMigrated.accept("migrated the cluster state to schema version " + version);
    }
    return result;
  }

  @Override
  public RaftRole role() {
    return store.role();
  }

  @Override
  public void onChange(Runnable listener) {
    store.onChange(listener);
  }

  @Override
  public Optional<StoredDocument> get(DocumentName name) {
    return current ? store.get(name) : Optional.ofNullable(all().get(name));
  }

  @Override
  public SortedMap<DocumentName, StoredDocument> all() {
    if (current) {
      return store.all();
    }
    SortedMap<DocumentName, StoredDocument> documents = new TreeMap<>(store.all());
    StoredVersion stored = StoredVersion.of(documents);
    current =
        !documents.isEmpty()
            && stored.equals(new StoredVersion(schema.version(), Optional.empty()));
    documents.replaceAll((_, document) -> schema.read(document, stored));
    return Collections.unmodifiableSortedMap(documents);
  }

  @Override
  public SortedMap<MemberId, MemberAddress> members() {
    return store.members();
  }

  @Override
  public SortedMap<MemberId, FollowerProgress> followers() {
    return store.followers();
  }

  @Override
  public StoreResult add(MemberId member, MemberAddress address) {
    return store.add(member, address);
  }

  @Override
  public StoreResult remove(MemberId member) {
    return store.remove(member);
  }

  @Override
  public void close() {
    store.close();
  }
}
