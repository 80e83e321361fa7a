package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapClaim;
import org.personalcontainers.transport.join.BootstrapClaimResponse;
import org.personalcontainers.transport.join.JoinAdmission;
import org.personalcontainers.transport.join.Nonce;

class MembershipStoreTest {
  private static final ClusterName HOME = new ClusterName("home");
  private static final BootstrapClaim PI1_CLAIM = claim("pi1", "aa", "01");
  private static final BootstrapClaim PI2_CLAIM = claim("pi2", "bb", "02");

  @TempDir private Path directory;
  private final AtomicLong nanoClock = new AtomicLong();
  private final List<JoinAdmission> admitted = new ArrayList<>();
  private MembershipStore membership;

  private static BootstrapClaim claim(String by, String proposer, String nonce) {
    return new BootstrapClaim(
        HOME,
        new NodeName(by),
        new KeyFingerprint(proposer.repeat(32)),
        new Nonce(nonce.repeat(32)),
        BootstrapClaim.DEFAULT_TTL);
  }

  private static JoinAdmission admission(String id, Optional<Nonce> claim) {
    return new JoinAdmission(
        HOME, new ClusterId(id), new NodeName("pi3"), "certificate", "ca", claim);
  }

  @BeforeEach
  void restart() throws IOException {
    membership =
        MembershipStore.load(directory.resolve("a/membership.json"), nanoClock::get, admitted::add);
  }

  private static void assertGranted(BootstrapClaim claim, BootstrapClaimResponse response) {
    assertEquals(new BootstrapClaimResponse.Granted(claim.nonce()), response);
  }

  private void advance(Duration time) {
    nanoClock.addAndGet(time.toNanos());
  }

  @Test
  void grantsOneClaimAtATime() {
    assertGranted(PI1_CLAIM, membership.claim(PI1_CLAIM));
    assertGranted(PI1_CLAIM, membership.claim(PI1_CLAIM));
    advance(Duration.ofSeconds(20));
    assertEquals(
        new BootstrapClaimResponse.AlreadyClaimed(
            HOME, new NodeName("pi1"), Duration.ofSeconds(100)),
        membership.claim(PI2_CLAIM));
  }

  @Test
  void persistsClaimBeforeGranting() throws IOException {
    assertGranted(PI1_CLAIM, membership.claim(PI1_CLAIM));
    restart();
    assertInstanceOf(BootstrapClaimResponse.AlreadyClaimed.class, membership.claim(PI2_CLAIM));
    assertEquals(
        "rw-------",
        PosixFilePermissions.toString(
            Files.getPosixFilePermissions(directory.resolve("a/membership.json"))));
  }

  @Test
  void grantsNothingWhenWriteFails() throws IOException {
    Files.writeString(directory.resolve("a"), "a file where the directory should be");
    assertInstanceOf(BootstrapClaimResponse.Failed.class, membership.claim(PI1_CLAIM));
    assertInstanceOf(MembershipState.Free.class, membership.state());
    assertInstanceOf(
        AdmissionDelivery.Rejected.class, membership.admit(admission("c1", Optional.empty())));
    assertEquals(List.of(), admitted);
  }

  @Test
  void expiresClaimAfterItsTtl() {
    assertGranted(PI1_CLAIM, membership.claim(PI1_CLAIM));
    advance(BootstrapClaim.DEFAULT_TTL);
    assertGranted(PI2_CLAIM, membership.claim(PI2_CLAIM));
  }

  @Test
  void restartsClaimTtlAfterRestart() throws IOException {
    assertGranted(PI1_CLAIM, membership.claim(PI1_CLAIM));
    advance(BootstrapClaim.DEFAULT_TTL.minusSeconds(1));
    restart();
    advance(BootstrapClaim.DEFAULT_TTL.minusSeconds(1));
    assertInstanceOf(BootstrapClaimResponse.AlreadyClaimed.class, membership.claim(PI2_CLAIM));
  }

  @Test
  void allowsSameProposerToClaimAgain() {
    assertGranted(PI1_CLAIM, membership.claim(PI1_CLAIM));
    BootstrapClaim again = claim("pi1", "aa", "03");
    assertGranted(again, membership.claim(again));
    membership.release(PI1_CLAIM.nonce());
    assertInstanceOf(BootstrapClaimResponse.AlreadyClaimed.class, membership.claim(PI2_CLAIM));
    membership.release(again.nonce());
    assertGranted(PI2_CLAIM, membership.claim(PI2_CLAIM));
  }

  @Test
  void releasedClaimStaysReleasedAfterRestart() throws IOException {
    assertGranted(PI1_CLAIM, membership.claim(PI1_CLAIM));
    membership.release(PI1_CLAIM.nonce());
    restart();
    assertGranted(PI2_CLAIM, membership.claim(PI2_CLAIM));
  }

  @Test
  void acceptsAdmissionOnlyFromClaimant() {
    assertGranted(PI1_CLAIM, membership.claim(PI1_CLAIM));
    assertInstanceOf(
        AdmissionDelivery.Rejected.class,
        membership.admit(admission("c2", Optional.of(PI2_CLAIM.nonce()))));
    assertInstanceOf(
        AdmissionDelivery.Rejected.class, membership.admit(admission("c2", Optional.empty())));
    assertEquals(
        new AdmissionDelivery.Joined(),
        membership.admit(admission("c1", Optional.of(PI1_CLAIM.nonce()))));
    assertEquals(1, admitted.size());
  }

  @Test
  void memberRejectsOtherClusters() throws IOException {
    JoinAdmission home = admission("c1", Optional.empty());
    assertEquals(new AdmissionDelivery.Joined(), membership.admit(home));
    restart();
    assertEquals(new MembershipState.Member(home), membership.state());
    assertEquals(
        new BootstrapClaimResponse.AlreadyMember(HOME, new ClusterId("c1")),
        membership.claim(PI1_CLAIM));
    assertEquals(
        new AdmissionDelivery.Rejected("this node belongs to home (c1)"),
        membership.admit(admission("c2", Optional.empty())));
    assertEquals(new AdmissionDelivery.Joined(), membership.admit(home));
  }

  @Test
  void failsOnCorruptFile() throws IOException {
    assertGranted(PI1_CLAIM, membership.claim(PI1_CLAIM));
    Files.writeString(directory.resolve("a/membership.json"), "{\"claim\":");
    assertThrows(IOException.class, this::restart);
  }
}
