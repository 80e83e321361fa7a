package org.personalcontainers.manager.cluster.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.join.JoinDecision;

/** An operator's confirmation applies to one key, not to any machine with that name. */
class ConfirmedFingerprintTest extends AdmissionFixture {
  private final JoinTestNode other = JoinTestNode.of("pi4", 14);

  /**
   * The first request expired while the operator compared its key, and another machine with the
   * same join.yml appeared.
   */
  @Test
  void doesNotAdmitDifferentMachine() throws Exception {
    AtomicLong nanos = new AtomicLong();
    NodeAdmission timedAdmission =
        new NodeAdmission(store, keys, now::get, nanos::get, Duration.ZERO);
    now.set(Instant.EPOCH.plus(Duration.ofHours(25)));
    assertInstanceOf(JoinDecision.Pending.class, timedAdmission.poll(pi4.poll(KEY)));
    nanos.addAndGet(Duration.ofMinutes(3).toNanos());
    assertInstanceOf(JoinDecision.Pending.class, timedAdmission.poll(other.poll(KEY)));

    NodeAdmission.Result.Rejected rejected =
        assertInstanceOf(
            NodeAdmission.Result.Rejected.class,
            timedAdmission.admit(PI4, fingerprint(pi4), "ann"));
    assertTrue(
        rejected.message().endsWith("with key " + other.key().fingerprint()), rejected.message());
    assertEquals(1, revision());
    assertEquals(
        new NodeAdmission.Result.Done(), timedAdmission.admit(PI4, fingerprint(other), "ann"));
  }

  @Test
  void doesNotReplaceWithDifferentMachine() throws Exception {
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(pi4.poll(KEY)));
    assertInstanceOf(JoinDecision.Rejected.class, admission.poll(other.poll(KEY)));
    JoinTestNode absentNode = JoinTestNode.of("pi4", 14);
    assertInstanceOf(
        NodeAdmission.Result.Rejected.class,
        admission.replace(PI4, fingerprint(absentNode), "ann"));
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(pi4.poll(KEY)));
    assertEquals(
        new NodeAdmission.Result.Done(), admission.replace(PI4, fingerprint(other), "ann"));
  }

  private static Optional<KeyFingerprint> fingerprint(JoinTestNode machine) {
    return Optional.of(machine.key().fingerprint());
  }
}
