package org.personalcontainers.manager.store;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The result of a write, a quorum round or a membership change. */
public sealed interface StoreResult {
  /**
   * The change is durable.
   *
   * @param index increases with every change; also the revision of the written documents
   */
  record Committed(long index) implements StoreResult {}

  /** Nothing was written, because these documents have a different revision. */
  record Conflict(List<DocumentName> documents) implements StoreResult {
    public Conflict {
      documents = List.copyOf(documents);
    }
  }

  /** Nothing was written, because this member is not the leader in the given term. */
  record NotLeader(Optional<MemberId> leader) implements StoreResult {}

  /** Nothing was written, because a size limit would be exceeded. */
  record TooLarge(String reason) implements StoreResult {}

  /** Nothing was written, because the store has a schema version that this manager cannot use. */
  record Incompatible(String reason) implements StoreResult {}

  /** The change may have been written, or may still be. Read the state again before retrying. */
  record Unknown(String reason) implements StoreResult {}

  /** Returns the result as text for logs and error messages. */
  default String describe() {
    return switch (this) {
      case Committed(long index) -> "committed at index " + index;
      case Conflict(var documents) ->
          "concurrent change to "
              + documents.stream().map(DocumentName::toString).collect(Collectors.joining(", "));
      case NotLeader(var leader) ->
          leader.map(id -> id.node() + " is the leader").orElse("this manager is not the leader");
      case TooLarge(String reason) -> reason;
      case Incompatible(String reason) -> reason;
      case Unknown(String reason) -> reason;
    };
  }
}
