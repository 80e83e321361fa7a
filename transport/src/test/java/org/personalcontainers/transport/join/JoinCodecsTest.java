package org.personalcontainers.transport.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.spec.JoinKeyId;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.identity.KeyFingerprint;

class JoinCodecsTest {
  private static final ClusterName HOME = new ClusterName("home");
  private static final Nonce NONCE = new Nonce("1f".repeat(32));
  private static final JoinHello HELLO =
      new JoinHello(
          HOME,
          new JoinKeyId("0123456789abcdef"),
          new JoiningNode(new NodeName("pi4"), new IpAddress("192.168.1.14"), "0123"),
          NONCE);
  private static final BootstrapClaim CLAIM =
      new BootstrapClaim(
          HOME,
          new NodeName("pi1"),
          new KeyFingerprint("ab".repeat(32)),
          NONCE,
          BootstrapClaim.DEFAULT_TTL);

  @Test
  void decisionsRoundTrip() {
    List<JoinDecision> all =
        List.of(
            new JoinDecision.Pending("no cluster has been bootstrapped yet"),
            new JoinDecision.Claimed(CLAIM),
            new JoinDecision.Released(NONCE),
            new JoinDecision.Admitted(
                new JoinAdmission(
                    HOME, new ClusterId("c1"), new NodeName("pi4"), "c", "a", Optional.of(NONCE))),
            new JoinDecision.Rejected("no"),
            new JoinDecision.Rejected("not admitted", Optional.of(HOME)),
            new JoinDecision.Redirect(AgentAddress.parse("192.168.1.12")));
    all.forEach(
        each -> assertEquals(each, JoinCodecs.DECISION.read(JoinCodecs.DECISION.write(each))));
  }

  @Test
  void claimResponsesRoundTrip() {
    List<BootstrapClaimResponse> all =
        List.of(
            new BootstrapClaimResponse.Granted(NONCE),
            new BootstrapClaimResponse.AlreadyClaimed(
                HOME, new NodeName("pi2"), Duration.ofSeconds(7)),
            new BootstrapClaimResponse.AlreadyMember(HOME, new ClusterId("c1")),
            new BootstrapClaimResponse.Failed("disk full"));
    for (BootstrapClaimResponse each : all) {
      JoinPoll poll =
          new JoinPoll(HELLO, new JoinProof("00".repeat(32)), Optional.of("{}"), Optional.of(each));
      assertEquals(poll, JoinCodecs.POLL.read(JoinCodecs.POLL.write(poll)));
    }
  }

  /** Any input must either parse or throw the decode exception. */
  @Test
  void parsesOrRejectsCorruptMessages() {
    Random random = new Random(7671);
    JoinPoll poll =
        new JoinPoll(
            HELLO,
            new JoinProof("00".repeat(32)),
            Optional.empty(),
            Optional.of(new BootstrapClaimResponse.Granted(NONCE)));
    byte[] good = JoinCodecs.POLL.write(poll);
    int rejected = 0;
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = good.clone();
      for (int mutations = random.nextInt(4); mutations >= 0; mutations--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
      }
      try {
        JoinCodecs.POLL.read(bytes);
      } catch (DecodeException e) {
        rejected++;
      }
    }
    assertTrue(rejected > 10_000, rejected + " were rejected");
    assertThrows(
        DecodeException.class, () -> JoinCodecs.HELLO.read("{}".getBytes(StandardCharsets.UTF_8)));
    assertThrows(DecodeException.class, () -> JoinCodecs.HELLO.read(new byte[2_000_000]));
  }
}
