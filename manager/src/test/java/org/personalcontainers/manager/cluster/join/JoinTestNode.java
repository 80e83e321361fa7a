package org.personalcontainers.manager.cluster.join;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.join.ForwardedJoin;
import org.personalcontainers.transport.join.JoinCandidate;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.JoinProof;
import org.personalcontainers.transport.join.JoinSide;
import org.personalcontainers.transport.join.JoinTranscript;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.Nonce;

/** A node with its own key pair that requests to join. */
record JoinTestNode(JoiningNode node, NodePublicKey key) {
  static final ClusterName HOME = new ClusterName("home");
  static final NodePublicKey SERVER_KEY = generateKey();

  static JoinTestNode of(String name, int lastOctet) {
    JoiningNode node =
        new JoiningNode(
            new NodeName(name), new IpAddress("192.168.1." + lastOctet), "machine" + lastOctet);
    return new JoinTestNode(node, generateKey());
  }

  static JoinKey joinKey(String text) {
    return JoinKey.of(text.getBytes(StandardCharsets.US_ASCII));
  }

  private static NodePublicKey generateKey() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      return NodePublicKey.of(generator.generateKeyPair().getPublic());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  JoinCandidate candidate() {
    return new JoinCandidate(node, key, Duration.ZERO, Optional.empty());
  }

  JoinTranscript transcript() {
    Nonce nonce = Nonce.generate(new Random(1));
    return new JoinTranscript(HOME, "ab".repeat(32), key, SERVER_KEY, nonce, nonce, node);
  }

  JoinHello hello(JoinKey joinKey) {
    return new JoinHello(HOME, joinKey.id(), node, Nonce.generate(new Random(1)));
  }

  ForwardedJoin poll(JoinKey joinKey) {
    return poll(joinKey, transcript().proof(joinKey, JoinSide.CLIENT));
  }

  ForwardedJoin poll(JoinKey joinKey, JoinProof proof) {
    return new ForwardedJoin(
        new JoinPoll(hello(joinKey), proof, Optional.empty(), Optional.empty()), transcript());
  }
}
