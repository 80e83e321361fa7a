package org.personalcontainers.manager.store;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All documents at one point in time, and the rule for changing them. It is deterministic, so every
 * member derives the same documents from the same commits.
 */
public record DocumentSet(SortedMap<DocumentName, StoredDocument> all) {
  /**
   * The limits must be the same on every member and must never change, because old commits are
   * replayed against them.
   */
  public static final int MAX_DOCUMENT_BYTES = 256 * 1024;

  public static final int MAX_COMMIT_BYTES = 320 * 1024;
  public static final int MAX_COMMIT_WRITES = 64;
  public static final int MAX_TOTAL_BYTES = 8 * 1024 * 1024;
  public static final int MAX_DOCUMENTS = 4096;

  public static final DocumentSet EMPTY = new DocumentSet(Collections.emptySortedMap());

  public DocumentSet {
    all = Collections.unmodifiableSortedMap(new TreeMap<>(all));
  }

  /** The result of a commit and the documents after it. */
  public record Applied(StoreResult result, DocumentSet documents) {}

  /**
   * Returns an error if the writes exceed the limits of a single commit, regardless of the current
   * state.
   *
   * @throws IllegalArgumentException if there are no writes or a name occurs twice
   */
  public static Optional<StoreResult.TooLarge> validate(List<DocumentWrite> writes) {
    checkNames(writes);
    if (writes.size() > MAX_COMMIT_WRITES) {
      return tooLarge(
          "the commit has " + writes.size() + " documents; the limit is " + MAX_COMMIT_WRITES);
    }
    int sum = 0;
    for (DocumentWrite write : writes) {
      int size = size(write);
      if (size > MAX_DOCUMENT_BYTES) {
        return tooLarge(
            "document %s has %s bytes; the limit is %s"
                .formatted(write.name(), size, MAX_DOCUMENT_BYTES));
      }
      sum += size;
    }
    return sum > MAX_COMMIT_BYTES
        ? tooLarge("the commit has " + sum + " bytes; the limit is " + MAX_COMMIT_BYTES)
        : Optional.empty();
  }

  private static void checkNames(List<DocumentWrite> writes) {
    Set<DocumentName> names = new HashSet<>();
    for (DocumentWrite write : writes) {
      if (!names.add(write.name())) {
        throw new IllegalArgumentException(
            "document " + write.name() + " is written twice in one commit");
      }
    }
    if (writes.isEmpty()) {
      throw new IllegalArgumentException("the commit has no writes");
    }
  }

  private static Optional<StoreResult.TooLarge> tooLarge(String reason) {
    return Optional.of(new StoreResult.TooLarge(reason));
  }

  /** Returns the total content size of the writes. */
  public static int bytes(List<DocumentWrite> writes) {
    return writes.stream().mapToInt(DocumentSet::size).sum();
  }

  private static int size(DocumentWrite write) {
    return switch (write) {
      case DocumentWrite.Put put -> put.content().size();
      case DocumentWrite.Delete delete -> 0;
    };
  }

  /** Applies all of the writes, or none. */
  public Applied apply(long index, List<DocumentWrite> writes) {
    List<DocumentName> conflicts =
        writes.stream()
            .filter(
                write -> DocumentWrite.revisionIn(all, write.name()) != write.expectedRevision())
            .map(DocumentWrite::name)
            .toList();
    return conflicts.isEmpty()
        ? applyIfFits(index, writes)
        : new Applied(new StoreResult.Conflict(conflicts), this);
  }

  /** Applies the writes without checking revisions or limits. Only for a copy outside the store. */
  public DocumentSet overwrite(long index, List<DocumentWrite> writes) {
    return new DocumentSet(withWrites(index, writes));
  }

  private Applied applyIfFits(long index, List<DocumentWrite> writes) {
    DocumentSet after = new DocumentSet(withWrites(index, writes));
    boolean grown = after.bytes() > bytes() || after.all.size() > all.size();
    if (grown && after.bytes() > MAX_TOTAL_BYTES) {
      return storeFull(
          "%d bytes in total; the limit is %d".formatted(after.bytes(), MAX_TOTAL_BYTES));
    }
    if (grown && after.all.size() > MAX_DOCUMENTS) {
      return storeFull("%d documents; the limit is %d".formatted(after.all.size(), MAX_DOCUMENTS));
    }
    return new Applied(new StoreResult.Committed(index), after);
  }

  private Applied storeFull(String reason) {
    return new Applied(new StoreResult.TooLarge("the Raft store is full: " + reason), this);
  }

  private SortedMap<DocumentName, StoredDocument> withWrites(
      long index, List<DocumentWrite> writes) {
    SortedMap<DocumentName, StoredDocument> after = new TreeMap<>(all);
    for (DocumentWrite write : writes) {
      switch (write) {
        case DocumentWrite.Put put ->
            after.put(put.name(), new StoredDocument(put.name(), index, put.content()));
        case DocumentWrite.Delete delete -> after.remove(delete.name());
      }
    }
    return after;
  }

  private long bytes() {
    return all.values().stream().mapToLong(document -> document.content().size()).sum();
  }
}
