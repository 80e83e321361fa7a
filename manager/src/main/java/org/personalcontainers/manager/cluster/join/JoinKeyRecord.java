package org.personalcontainers.manager.cluster.join;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.spec.JoinKeyId;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * A stored join key. It includes the secret, which is needed to verify proofs, and is encrypted at
 * rest.
 *
 * @param expiresAt empty if the key is valid until revoked
 * @param usesLeft the number of nodes that it can still admit, or empty for no limit
 * @param pendingLifetime the full lifetime if the key was created before the clock was set; empty
 *     once the expiry is final
 */
public record JoinKeyRecord(
    String secret,
    Optional<Instant> expiresAt,
    Optional<Integer> usesLeft,
    KeyStatus status,
    Optional<Duration> pendingLifetime) {
  static final String KIND = "key";

  /** A clock that shows an earlier time than this has not been set since boot. */
  static final Instant BUILD_DATE = Instant.parse("2026-11-01T00:00:00Z");

  private static final JsonCodec<JoinKeyRecord> CODEC = JsonCodec.stored(JoinKeyRecord.class);

  /** Whether an operator has revoked the key. */
  public enum KeyStatus {
    ACTIVE,
    REVOKED
  }

  /**
   * Creates a record for a new key.
   *
   * @param lifetime empty if the key is valid until revoked
   */
  static JoinKeyRecord of(
      JoinKey key, Optional<Duration> lifetime, Optional<Integer> uses, Instant now) {
    return new JoinKeyRecord(
        key.reveal(),
        lifetime.map(now::plus),
        uses,
        KeyStatus.ACTIVE,
        lifetime.filter(_ -> now.isBefore(BUILD_DATE)));
  }

  static JoinKeyRecord read(StoredDocument document) {
    return CODEC.read(document.content().bytes());
  }

  static DocumentName name(JoinKeyId id) {
    return DocumentName.of(KIND, id);
  }

  JoinKey key() {
    return JoinKey.parse(secret);
  }

  DocumentWrite write(long revision) {
    return new DocumentWrite.Put(name(key().id()), revision, DocumentContent.of(CODEC.write(this)));
  }

  JoinKeyRecord revoked() {
    return new JoinKeyRecord(secret, expiresAt, usesLeft, KeyStatus.REVOKED, pendingLifetime);
  }

  /** Returns the record after one more admission. */
  JoinKeyRecord used() {
    return new JoinKeyRecord(
        secret, expiresAt, usesLeft.map(left -> left - 1), status, pendingLifetime);
  }

  /**
   * For a key created before the clock was set, restarts the lifetime once the clock is set, unless
   * the key has already expired.
   */
  JoinKeyRecord withResolvedExpiry(Instant now) {
    boolean timeIsKnown = !now.isBefore(BUILD_DATE);
    return pendingLifetime.isPresent() && (timeIsKnown || isExpired(now))
        ? new JoinKeyRecord(
            secret,
            timeIsKnown ? pendingLifetime.map(now::plus) : expiresAt,
            usesLeft,
            status,
            Optional.empty())
        : this;
  }

  private boolean isExpired(Instant now) {
    return expiresAt.filter(end -> !now.isBefore(end)).isPresent();
  }

  JoinKeyList.State state(Instant now) {
    if (status == KeyStatus.REVOKED) {
      return JoinKeyList.State.REVOKED;
    }
    if (usesLeft.filter(left -> left < 1).isPresent()) {
      return JoinKeyList.State.EXHAUSTED;
    }
    return withResolvedExpiry(now).isExpired(now)
        ? JoinKeyList.State.EXPIRED
        : JoinKeyList.State.ACTIVE;
  }

  JoinKeyRepository.Summary summary(Instant now) {
    Optional<Duration> left =
        withResolvedExpiry(now).expiresAt().map(end -> Duration.between(now, end));
    return new JoinKeyRepository.Summary(
        key().id(),
        state(now),
        left.map(span -> span.isNegative() ? Duration.ZERO : span),
        usesLeft);
  }

  @Override
  public String toString() {
    return "key " + key().id();
  }
}
