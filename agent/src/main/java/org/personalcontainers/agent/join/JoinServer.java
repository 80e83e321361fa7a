package org.personalcontainers.agent.join;

import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import org.personalcontainers.core.value.Digests;
import org.personalcontainers.transport.identity.TlsChannelBinding;
import org.personalcontainers.transport.join.JoinChallenge;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.JoinProof;
import org.personalcontainers.transport.join.JoinTranscript;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.Nonce;

/**
 * Handles join requests. The server derives its nonce from the TLS connection and a secret, so it
 * keeps no state for unauthenticated clients.
 */
public final class JoinServer {
  /** The same response for a wrong key, an unknown key, and a proof from another connection. */
  static final JoinDecision INVALID_PROOF = new JoinDecision.Rejected("invalid join key proof");

  private final byte[] secret = new byte[32];
  private final NodePublicKey ownKey;
  private final Function<NodePublicKey, AdmissionPolicy> policy;
  private final RandomGenerator random;

  /**
   * Creates a server.
   *
   * @param policy called with the client's key for each request, because this node can become a
   *     member at any time
   */
  JoinServer(
      NodePublicKey ownKey,
      Function<NodePublicKey, AdmissionPolicy> policy,
      RandomGenerator random) {
    this.ownKey = ownKey;
    this.policy = policy;
    this.random = random;
    random.nextBytes(secret);
  }

  /**
   * For an unknown key, the challenge has a random value that looks like a proof.
   *
   * @param onUnknownKey called in that case, because the client will not send a poll
   */
  JoinChallenge challenge(
      JoinHello hello, NodePublicKey clientKey, TlsChannelBinding exporter, Runnable onUnknownKey)
      throws InterruptedException {
    JoinTranscript transcript = transcript(hello, clientKey, exporter);
    JoinProof decoy = new JoinProof(Nonce.generate(random).value());
    Optional<JoinProof> proof = policy.apply(clientKey).prove(hello, transcript);
    if (proof.isEmpty()) {
      onUnknownKey.run();
    }
    return new JoinChallenge(transcript.serverNonce(), proof.orElse(decoy));
  }

  JoinDecision poll(JoinPoll poll, NodePublicKey clientKey, TlsChannelBinding exporter)
      throws InterruptedException {
    return policy.apply(clientKey).decide(poll, transcript(poll.hello(), clientKey, exporter));
  }

  private JoinTranscript transcript(
      JoinHello hello, NodePublicKey clientKey, TlsChannelBinding exporter) {
    return new JoinTranscript(
        hello.cluster(),
        JoinTranscript.binding(exporter),
        clientKey,
        ownKey,
        hello.nonce(),
        nonce(exporter),
        hello.node());
  }

  private Nonce nonce(TlsChannelBinding exporter) {
    Mac mac = Digests.hmacSha256(secret);
    return new Nonce(HexFormat.of().formatHex(mac.doFinal(exporter.bytes())));
  }
}
