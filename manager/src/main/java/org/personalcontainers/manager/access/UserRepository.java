package org.personalcontainers.manager.access;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.access.Enrollment;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.transport.identity.KeyFingerprint;

/**
 * Reads users from this manager's replica, and writes them on the leader. Expired credentials are
 * never returned. Thread-safe.
 */
public final class UserRepository {
  private static final String KIND = "user";
  private static final int MAX_USERS = 64;
  private static final int MAX_ATTEMPTS = 5;
  private static final JsonCodec<UserRecord> CODEC = JsonCodec.stored(UserRecord.class);

  private final Supplier<SortedMap<DocumentName, StoredDocument>> documents;
  private final Function<List<DocumentWrite>, StoreResult> writer;
  private final InstantSource clock;

  /** Every request reads the users, so each document is decoded only once. */
  private volatile IdentityHashMap<StoredDocument, Optional<UserRecord>> decoded =
      new IdentityHashMap<>();

  public UserRepository(
      Supplier<SortedMap<DocumentName, StoredDocument>> documents,
      Function<List<DocumentWrite>, StoreResult> writer,
      InstantSource clock) {
    this.documents = documents;
    this.writer = writer;
    this.clock = clock;
  }

  /** Returns a repository that validates changes and does not write them. */
  UserRepository dryRun() {
    return new UserRepository(documents, _ -> new StoreResult.Committed(0), clock);
  }

  Instant now() {
    return clock.instant();
  }

  /** Returns all users. The value is empty if the document cannot be decoded. */
  SortedMap<UserName, Optional<UserRecord>> entries() {
    IdentityHashMap<StoredDocument, Optional<UserRecord>> before = decoded;
    IdentityHashMap<StoredDocument, Optional<UserRecord>> after = new IdentityHashMap<>();
    SortedMap<UserName, Optional<UserRecord>> users = new TreeMap<>();
    for (StoredDocument document : documents.get().values()) {
      String path = document.name().value();
      if (path.startsWith(KIND + "/")) {
        Optional<UserRecord> user =
            Objects.requireNonNullElseGet(before.get(document), () -> decode(document));
        after.put(document, user);
        users.put(
            new UserName(path.substring(KIND.length() + 1)),
            user.map(found -> found.withoutExpired(now())));
      }
    }
    decoded = after;
    return users;
  }

  private static Optional<UserRecord> decode(StoredDocument document) {
    return DecodeException.ifDecodable(() -> CODEC.read(document.content().bytes()));
  }

  Stream<UserRecord> all() {
    return entries().values().stream().flatMap(Optional::stream);
  }

  Optional<UserRecord> find(UserName name) {
    return entries().getOrDefault(name, Optional.empty());
  }

  void add(UserRecord user) {
    Set<UserName> names = entries().keySet();
    if (names.size() >= MAX_USERS) {
      throw new UserRequestException(
          ErrorCode.CONFLICT,
          "too many users (the limit is " + MAX_USERS + ")",
          "to remove a user, run: pcctl user rm NAME");
    }
    if (names.contains(user.name()) || !commit(List.of(put(user, DocumentWrite.ABSENT)))) {
      throw new UserRequestException(
          ErrorCode.CONFLICT,
          "user \"" + user.name() + "\" already exists",
          "to create another enrollment code, run: pcctl user enroll " + user.name());
    }
  }

  /** Changes a user and returns the result. The function runs again after a concurrent change. */
  UserRecord update(UserName name, UnaryOperator<UserRecord> change) {
    for (int i = 0; i < MAX_ATTEMPTS; i++) {
      StoredDocument document = document(name);
      UserRecord before = decode(document).orElseThrow(() -> unreadable(name));
      UserRecord after = change.apply(before.withoutExpired(now()));
      if (commit(List.of(put(after, document.revision())))) {
        return after;
      }
    }
    throw changedConcurrently(name);
  }

  /** Agents do not know the users, so the keys of metrics certificates are revoked as well. */
  void remove(UserName name) {
    StoredDocument document = document(name);
    List<DocumentWrite> writes = new ArrayList<>();
    writes.add(document.deletion());
    List<KeyFingerprint> metricsKeys =
        decode(document).stream()
            .flatMap(user -> user.withoutExpired(now()).keys().stream())
            .filter(key -> key.purpose() == Enrollment.Purpose.METRICS)
            .map(UserRecord.Key::fingerprint)
            .toList();
    if (!metricsKeys.isEmpty()) {
      writes.add(RevocationList.withMetricsKeys(documents.get(), metricsKeys));
    }
    if (!commit(writes)) {
      throw changedConcurrently(name);
    }
  }

  private StoredDocument document(UserName name) {
    return Optional.ofNullable(documents.get().get(DocumentName.of(KIND, name)))
        .orElseThrow(() ->
            new UserRequestException(
                ErrorCode.NOT_FOUND,
                "user \"" + name + "\" not found",
                "to list users, run: pcctl user ls"));
  }

  private static DocumentWrite put(UserRecord user, long revision) {
    return new DocumentWrite.Put(
        DocumentName.of(KIND, user.name()), revision, DocumentContent.of(CODEC.write(user)));
  }

  /** Returns false if a document has changed since it was read. */
  private boolean commit(List<DocumentWrite> writes) {
    return switch (writer.apply(writes)) {
      case StoreResult.Committed _ -> true;
      case StoreResult.Conflict _ -> false;
      case StoreResult.NotLeader result ->
          throw new UserRequestException(ErrorCode.NO_LEADER, result.describe(), "try again");
      case StoreResult.Incompatible(String reason) ->
          throw new UserRequestException(ErrorCode.UNAVAILABLE, reason, "try again afterwards");
      case StoreResult.TooLarge(String reason) ->
          throw new UserRequestException(
              ErrorCode.CONFLICT, reason, "remove unused stacks or secrets to free space");
      case StoreResult.Unknown(String reason) ->
          throw new UserRequestException(
              ErrorCode.UNKNOWN_OUTCOME,
              reason,
              "before you retry, check the result with pcctl user ls or pcctl token ls");
    };
  }

  private static UserRequestException unreadable(UserName name) {
    return new UserRequestException(
        ErrorCode.CONFLICT,
        "this manager cannot read the stored user \"" + name + "\"",
        "remove the user and add it again: pcctl user rm " + name);
  }

  private static UserRequestException changedConcurrently(UserName name) {
    return new UserRequestException(
        ErrorCode.UNAVAILABLE, "user \"" + name + "\" was changed concurrently", "try again");
  }
}
