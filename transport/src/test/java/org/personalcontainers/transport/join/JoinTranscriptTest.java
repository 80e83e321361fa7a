package org.personalcontainers.transport.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

class JoinTranscriptTest {
  private static final NodePublicKey PI4 =
      new NodePublicKey(
          "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEeJTUTX1wQVojbnWZtlbhG1QIef9uNE9ARj+6zLPPnccud4A2eZ990E8kD3uhrA53gllasW2oY3KVbnUhX4gg8g==");
  private static final NodePublicKey PI1 =
      new NodePublicKey(
          "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEdzS95q+ZmWzAV37zgmdku1PYvDrAo3naKob266aUOb7eM6wBrlijBc79gUbzx1Cds9m4c3RRWKjnj0h03Dw4UA==");
  private static final JoinKey KEY =
      JoinKey.of("seventeen bytes!!".getBytes(StandardCharsets.US_ASCII));
  private static final Nonce ONE = new Nonce("11".repeat(32));
  private static final Nonce TWO = new Nonce("22".repeat(32));
  private static final JoiningNode NODE =
      new JoiningNode(new NodeName("pi4"), new IpAddress("192.168.1.14"), "0123456789abcdef");
  private static final JoinTranscript TRANSCRIPT =
      new JoinTranscript(new ClusterName("home"), "ab".repeat(32), PI4, PI1, ONE, TWO, NODE);

  /** The expected values were computed with Python's hmac module. */
  @Test
  void matchesKnownProofs() {
    assertEquals(
        new JoinProof("bee25596cf8604c0cb8ebf551cdc71568892668467c206cc351923971023d811"),
        TRANSCRIPT.proof(KEY, JoinSide.CLIENT));
    assertEquals(
        new JoinProof("b974deba82e9e91cec4e5751a0cd76f52172fb3c838d6b35a87d24103f7434f5"),
        TRANSCRIPT.proof(KEY, JoinSide.SERVER));
  }

  @Test
  void proofsDifferBySide() {
    assertNotEquals(TRANSCRIPT.proof(KEY, JoinSide.SERVER), TRANSCRIPT.proof(KEY, JoinSide.CLIENT));
  }

  @Test
  void proofsDifferByKey() {
    JoinKey other = JoinKey.of("seventeen bytes!?".getBytes(StandardCharsets.US_ASCII));
    assertNotEquals(
        TRANSCRIPT.proof(other, JoinSide.CLIENT), TRANSCRIPT.proof(KEY, JoinSide.CLIENT));
  }

  /** A different connection, key or requested identity needs a different proof. */
  @Test
  void proofCoversEveryField() {
    JoiningNode renamed = new JoiningNode(new NodeName("pi5"), NODE.address(), NODE.machine());
    JoiningNode moved = new JoiningNode(NODE.name(), new IpAddress("192.168.1.15"), NODE.machine());
    JoiningNode other = new JoiningNode(NODE.name(), NODE.address(), "fedcba9876543210");
    ClusterName home = TRANSCRIPT.cluster();
    String binding = TRANSCRIPT.binding();
    List<JoinTranscript> all =
        List.of(
            TRANSCRIPT,
            new JoinTranscript(new ClusterName("work"), binding, PI4, PI1, ONE, TWO, NODE),
            new JoinTranscript(home, "ac".repeat(32), PI4, PI1, ONE, TWO, NODE),
            new JoinTranscript(home, binding, PI1, PI1, ONE, TWO, NODE),
            new JoinTranscript(home, binding, PI4, PI4, ONE, TWO, NODE),
            new JoinTranscript(home, binding, PI1, PI4, ONE, TWO, NODE),
            new JoinTranscript(home, binding, PI4, PI1, TWO, TWO, NODE),
            new JoinTranscript(home, binding, PI4, PI1, ONE, ONE, NODE),
            new JoinTranscript(home, binding, PI4, PI1, TWO, ONE, NODE),
            new JoinTranscript(home, binding, PI4, PI1, ONE, TWO, renamed),
            new JoinTranscript(home, binding, PI4, PI1, ONE, TWO, moved),
            new JoinTranscript(home, binding, PI4, PI1, ONE, TWO, other));
    Set<String> proofs = new HashSet<>();
    all.forEach(transcript -> proofs.add(transcript.proof(KEY, JoinSide.CLIENT).value()));
    all.forEach(transcript -> proofs.add(transcript.proof(KEY, JoinSide.SERVER).value()));
    assertEquals(2 * all.size(), proofs.size());
  }

  @Test
  void toStringHidesSecrets() {
    assertFalse(TRANSCRIPT.toString().contains("abab"));
    JoinProof proof = TRANSCRIPT.proof(KEY, JoinSide.SERVER);
    assertFalse(proof.toString().contains(proof.value().substring(0, 8)));
  }

  @Test
  void rejectsInvalidPublicKey() {
    assertThrows(IllegalArgumentException.class, () -> new NodePublicKey("AAAA"));
    assertThrows(IllegalArgumentException.class, () -> new NodePublicKey("?"));
    assertThrows(IllegalArgumentException.class, () -> new NodePublicKey("A".repeat(10_000)));
  }
}
