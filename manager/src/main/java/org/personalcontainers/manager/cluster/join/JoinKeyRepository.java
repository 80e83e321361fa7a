package org.personalcontainers.manager.cluster.join;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.spec.JoinKeyId;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/** Stores the join keys used in join.yml. Thread-safe. */
public final class JoinKeyRepository {
  /** At the limit, keys that are no longer valid are evicted. */
  static final int MAX_KEYS = 64;

  private final JoinStore store;
  private final InstantSource clock;
  private final RandomGenerator random;

  /**
   * Creates a repository.
   *
   * @param random a cryptographically secure generator
   */
  public JoinKeyRepository(JoinStore store, InstantSource clock, RandomGenerator random) {
    this.store = store;
    this.clock = clock;
    this.random = random;
  }

  /** A key and the document that it was read from. */
  record StoredKey(JoinKeyRecord record, StoredDocument document) {}

  Optional<StoredKey> find(JoinKeyId id) {
    return Optional.ofNullable(store.documents().get(JoinKeyRecord.name(id)))
        .flatMap(JoinKeyRepository::decode);
  }

  /** A key that cannot be decoded is ignored. */
  private static Optional<StoredKey> decode(StoredDocument document) {
    return DecodeException.ifDecodable(() -> new StoredKey(JoinKeyRecord.read(document), document));
  }

  private List<StoredKey> all() {
    return store.documents().values().stream()
        .filter(document -> document.name().value().startsWith(JoinKeyRecord.KIND + "/"))
        .flatMap(document -> decode(document).stream())
        .toList();
  }

  /**
   * A key without its secret.
   *
   * @param remaining the remaining lifetime, or empty if the key is valid until revoked
   * @param uses the number of nodes that it can still admit, or empty for no limit
   */
  public record Summary(
      JoinKeyId id,
      JoinKeyList.State state,
      Optional<Duration> remaining,
      Optional<Integer> uses) {}

  public List<Summary> list() {
    return all().stream().map(stored -> stored.record().summary(clock.instant())).toList();
  }

  /**
   * Stores the expiry of keys that were created before the clock was set, once it is set. Does
   * nothing on followers. Call it periodically.
   */
  public void resolveExpiries() {
    Instant now = clock.instant();
    List<DocumentWrite> writes =
        all().stream()
            .filter(stored -> !stored.record().withResolvedExpiry(now).equals(stored.record()))
            .map(stored ->
                stored.record().withResolvedExpiry(now).write(stored.document().revision()))
            .toList();
    if (!writes.isEmpty() && store.raftRole() instanceof RaftRole.Leader) {
      StoreResult ignored = store.write(writes);
    }
  }

  JoinKeyList.State state(JoinKeyRecord record) {
    return record.state(clock.instant());
  }

  /** The result of creating a key. */
  public sealed interface CreateResult {
    record Created(JoinKey key, Summary summary) implements CreateResult {}

    record LimitReached(int limit) implements CreateResult {}

    record Unavailable(String reason) implements CreateResult {}
  }

  /** Creates a key. This is the only time that its secret is returned. */
  public CreateResult create(JoinKeyList.CreateRequest request) {
    byte[] bytes = new byte[JoinKey.RANDOM_BYTES];
    random.nextBytes(bytes);
    JoinKey key = JoinKey.of(bytes);
    JoinKeyRecord record = JoinKeyRecord.of(key, request.ttl(), request.uses(), clock.instant());
    List<DocumentWrite> writes = new ArrayList<>(evictions());
    if (all().size() - writes.size() >= MAX_KEYS) {
      return new CreateResult.LimitReached(MAX_KEYS);
    }
    writes.add(record.write(DocumentWrite.ABSENT));
    return store.write(writes) instanceof StoreResult.Committed
        ? new CreateResult.Created(key, record.summary(clock.instant()))
        : new CreateResult.Unavailable(
            "the join key could not be stored; check: pcctl cluster status");
  }

  /**
   * Evicts as few keys as possible, because an operator can admit a node with an expired or
   * exhausted key only while that key is stored. Revoked keys are evicted first, and the oldest
   * first within each group.
   */
  private List<DocumentWrite> evictions() {
    List<StoredKey> all = all();
    return all.stream()
        .filter(stored -> state(stored.record()) != JoinKeyList.State.ACTIVE)
        .sorted(
            Comparator.comparing((StoredKey stored) -> stored.record().status())
                .reversed()
                .thenComparingLong(stored -> stored.document().revision()))
        .limit(Math.max(0, all.size() - MAX_KEYS + 1))
        .<DocumentWrite>map(stored ->
            new DocumentWrite.Delete(stored.document().name(), stored.document().revision()))
        .toList();
  }

  /** The result of revoking a key. */
  public sealed interface RevokeResult {
    record Done() implements RevokeResult {}

    record NoSuchKey() implements RevokeResult {}

    record Unavailable(String reason) implements RevokeResult {}
  }

  /** Revokes a key. Nodes that have already joined are not affected. */
  public RevokeResult revoke(JoinKeyId id) {
    Optional<StoredKey> stored = find(id);
    if (stored.isEmpty()) {
      return new RevokeResult.NoSuchKey();
    }
    DocumentWrite write = stored.get().record().revoked().write(stored.get().document().revision());
    return store.write(List.of(write)) instanceof StoreResult.Committed
        ? new RevokeResult.Done()
        : new RevokeResult.Unavailable(
            "the join key could not be revoked; check: pcctl cluster status");
  }
}
