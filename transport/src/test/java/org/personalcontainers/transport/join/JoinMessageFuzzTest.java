package org.personalcontainers.transport.join;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.spec.JoinKeyId;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Fuzzes the join messages, which come from unauthenticated clients and servers. */
class JoinMessageFuzzTest {
  private static final Nonce NONCE = new Nonce("1f".repeat(32));
  private static final ClusterName HOME = new ClusterName("home");
  private static final JoiningNode PI4 =
      new JoiningNode(new NodeName("pi4"), new IpAddress("192.168.1.14"), "0123456789abcdef");
  private static final JoinHello HELLO =
      new JoinHello(HOME, new JoinKeyId("0123456789abcdef"), PI4, NONCE);
  private static final TlsIdentity IDENTITY = TlsIdentity.selfSigned("pi4");
  private static final JoinProof PROOF = new JoinProof("ab".repeat(32));

  private static <T> List<byte[]> encode(JsonCodec<T> codec, List<T> samples) {
    return samples.stream().map(codec::write).toList();
  }

  static List<byte[]> hellos() {
    return encode(JoinCodecs.HELLO, List.of(HELLO));
  }

  @MethodSource("hellos")
  @FuzzTest
  void fuzzesHello(byte[] bytes) {
    try {
      JoinCodecs.HELLO.read(bytes);
    } catch (DecodeException _) {
      // The input is invalid.
    }
  }

  static List<byte[]> challenges() {
    return encode(JoinCodecs.CHALLENGE, List.of(new JoinChallenge(NONCE, PROOF)));
  }

  @MethodSource("challenges")
  @FuzzTest
  void fuzzesChallenge(byte[] bytes) {
    try {
      JoinCodecs.CHALLENGE.read(bytes);
    } catch (DecodeException _) {
      // The input is invalid.
    }
  }

  static List<byte[]> polls() {
    BootstrapClaim claim =
        new BootstrapClaim(
            HOME, new NodeName("pi1"), IDENTITY.fingerprint(), NONCE, Duration.ofMinutes(2));
    List<BootstrapClaimResponse> responses =
        List.of(
            new BootstrapClaimResponse.Granted(claim.nonce()),
            new BootstrapClaimResponse.AlreadyClaimed(
                HOME, new NodeName("pi2"), Duration.ofSeconds(7)),
            new BootstrapClaimResponse.AlreadyMember(HOME, new ClusterId("c1")),
            new BootstrapClaimResponse.Failed("disk full"));
    return encode(
        JoinCodecs.POLL,
        responses.stream()
            .map(response -> new JoinPoll(HELLO, PROOF, Optional.of("{}"), Optional.of(response)))
            .toList());
  }

  @MethodSource("polls")
  @FuzzTest
  void fuzzesPoll(byte[] bytes) {
    try {
      JoinCodecs.POLL.read(bytes);
    } catch (DecodeException _) {
      // The input is invalid.
    }
  }

  static List<byte[]> decisions() {
    JoinAdmission admission =
        new JoinAdmission(
            HOME, new ClusterId("c1"), PI4.name(), "certificate", "authority", Optional.of(NONCE));
    return encode(
        JoinCodecs.DECISION,
        List.of(
            new JoinDecision.Pending("no cluster has been bootstrapped yet"),
            new JoinDecision.Claimed(
                new BootstrapClaim(
                    HOME, PI4.name(), IDENTITY.fingerprint(), NONCE, BootstrapClaim.DEFAULT_TTL)),
            new JoinDecision.Released(NONCE),
            new JoinDecision.Admitted(admission),
            new JoinDecision.Rejected("no", Optional.of(HOME)),
            new JoinDecision.Redirect(AgentAddress.parse("192.168.1.12"))));
  }

  @MethodSource("decisions")
  @FuzzTest
  void fuzzesDecision(byte[] bytes) {
    try {
      JoinCodecs.DECISION.read(bytes);
    } catch (DecodeException _) {
      // The input is invalid.
    }
  }

  static List<byte[]> forwardedPolls() {
    NodePublicKey key = NodePublicKey.of(IDENTITY.publicKey());
    JoinTranscript transcript =
        new JoinTranscript(HOME, "ab".repeat(32), key, key, NONCE, NONCE, PI4);
    JoinPoll poll = new JoinPoll(HELLO, PROOF, Optional.empty(), Optional.empty());
    return encode(JoinCodecs.FORWARDED_POLL, List.of(new ForwardedJoin(poll, transcript)));
  }

  /** A proof must be computable for any forwarded transcript that parses. */
  @MethodSource("forwardedPolls")
  @FuzzTest
  void fuzzesForwardedPoll(byte[] bytes) {
    try {
      JoinKey secret = JoinKey.of("seventeen bytes!!".getBytes(StandardCharsets.US_ASCII));
      JoinCodecs.FORWARDED_POLL.read(bytes).transcript().proof(secret, JoinSide.CLIENT);
    } catch (DecodeException _) {
      // The input is invalid.
    }
  }
}
