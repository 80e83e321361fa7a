package org.personalcontainers.transport.join;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.Digests;
import org.personalcontainers.transport.identity.TlsChannelBinding;

/**
 * The data that both sides authenticate during a join. It is bound to the TLS connection and to
 * both keys, so a proof cannot be relayed or replayed.
 *
 * @param binding the TLS exporter value of the connection, in hexadecimal
 */
public record JoinTranscript(
    ClusterName cluster,
    String binding,
    NodePublicKey clientKey,
    NodePublicKey serverKey,
    Nonce clientNonce,
    Nonce serverNonce,
    JoiningNode node) {

  /** The requested role, which the proof also covers. */
  private static final String ROLE = "agent";

  public static String binding(TlsChannelBinding exporter) {
    return HexFormat.of().formatHex(exporter.bytes());
  }

  /** Computes the proof that one side has the join key. */
  public JoinProof proof(JoinKey key, JoinSide side) {
    Mac mac = Digests.hmacSha256(key.bytes());
    return new JoinProof(HexFormat.of().formatHex(mac.doFinal(message(side))));
  }

  /**
   * Prefixes each part with its length, so that different transcripts never have the same encoding.
   */
  private byte[] message(JoinSide side) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      for (String part : parts(side)) {
        byte[] text = part.getBytes(StandardCharsets.UTF_8);
        out.writeInt(text.length);
        out.write(text);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to an in-memory stream", e);
    }
    return bytes.toByteArray();
  }

  private List<String> parts(JoinSide side) {
    return List.of(
        side.label(),
        cluster.value(),
        binding,
        clientKey.value(),
        serverKey.value(),
        clientNonce.value(),
        serverNonce.value(),
        node.name().value(),
        node.address().value(),
        node.machine(),
        ROLE);
  }

  /** Omits the binding, which is secret. */
  @Override
  public String toString() {
    return "join request from %s (%s) to %s".formatted(node.name(), clientKey, serverKey);
  }
}
