package org.personalcontainers.manager.cluster.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.transport.join.JoinDecision;

/** Tests when a join key's lifetime starts and ends. */
class JoinKeyLifetimeTest extends AdmissionFixture {
  /** The cluster was bootstrapped with the clock in 1970, and the clock was set later. */
  @Test
  void lifetimeStartsWhenClockIsSet() throws Exception {
    Instant clockSetAt = JoinKeyRecord.BUILD_DATE.plus(Duration.ofDays(100));
    now.set(clockSetAt);
    assertEquals(Optional.of(Duration.ofHours(24)), keys.list().getFirst().remaining());
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(pi4.poll(KEY)));

    keys.resolveExpiries();
    now.set(clockSetAt.plus(Duration.ofHours(23)));
    keys.resolveExpiries();
    assertEquals(Optional.of(Duration.ofHours(1)), keys.list().getFirst().remaining());
    assertInstanceOf(
        JoinDecision.Admitted.class, admission.poll(JoinTestNode.of("pi5", 15).poll(KEY)));
    now.set(clockSetAt.plus(Duration.ofHours(24)));
    assertEquals(JoinKeyList.State.EXPIRED, keys.list().getFirst().state());
    assertInstanceOf(
        JoinDecision.Pending.class, admission.poll(JoinTestNode.of("pi6", 16).poll(KEY)));
  }

  /** The commit happens a few seconds after the proof was verified. */
  @Test
  void rejectsKeyRevokedAfterProof() {
    Optional<JoinKeyRecord> proven = keys.find(KEY.id()).map(JoinKeyRepository.StoredKey::record);
    AdmitNodeChange change =
        new AdmitNodeChange(store, now::get, pi4.node(), pi4.key(), proven, "join");
    assertEquals(new JoinKeyRepository.RevokeResult.Done(), keys.revoke(KEY.id()));
    assertEquals(new CommitResult.Rejected(AdmitNodeChange.REVOKED), store.change(change));
  }

  /** Neither an upgrade nor a clock that is set late extends the lifetime. */
  @Test
  void lifetimeStartsOnlyOnce() {
    JoinKeyRecord known =
        JoinKeyRecord.of(KEY, Optional.of(DAY), Optional.empty(), JoinKeyRecord.BUILD_DATE);
    JoinKeyRecord unknown =
        JoinKeyRecord.of(KEY, Optional.of(DAY), Optional.empty(), Instant.EPOCH);
    assertEquals(known, unknown.withResolvedExpiry(JoinKeyRecord.BUILD_DATE));
    assertEquals(known, known.withResolvedExpiry(JoinKeyRecord.BUILD_DATE.plus(DAY)));
    assertEquals(
        JoinKeyList.State.EXPIRED,
        unknown.withResolvedExpiry(Instant.EPOCH.plus(DAY)).state(JoinKeyRecord.BUILD_DATE));
  }

  @Test
  void buildDateMatchesArchiveTimestamp() {
    assertEquals(System.getProperty("build.day"), JoinKeyRecord.BUILD_DATE.toString());
  }
}
