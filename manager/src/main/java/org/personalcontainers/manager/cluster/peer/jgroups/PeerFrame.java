package org.personalcontainers.manager.cluster.peer.jgroups;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A message in the peer group: a kind, a request ID and a payload. It is never a serialized Java
 * object, which rules out deserialization attacks.
 */
final class PeerFrame {
  private static final int HEADER_BYTES = 1 + Long.BYTES;

  private final Kind kind;
  private final long id;
  private final byte[] payload;

  PeerFrame(Kind kind, long id, byte[] payload) {
    this.kind = kind;
    this.id = id;
    this.payload = payload.clone();
  }

  enum Kind {
    REQUEST('?'),
    RESPONSE('!'),
    /** Sent instead of a response if too many requests are in progress. */
    REJECTED('-'),
    BROADCAST('.');

    private final byte code;

    Kind(char code) {
      this.code = (byte) code;
    }

    private static Optional<Kind> of(byte code) {
      for (Kind kind : values()) {
        if (kind.code == code) {
          return Optional.of(kind);
        }
      }
      return Optional.empty();
    }
  }

  Kind kind() {
    return kind;
  }

  long id() {
    return id;
  }

  byte[] payload() {
    return payload.clone();
  }

  byte[] encode() {
    return ByteBuffer.allocate(HEADER_BYTES + payload.length)
        .put(kind.code)
        .putLong(id)
        .put(payload)
        .array();
  }

  /** Returns empty if the frame is malformed or too large. */
  static Optional<PeerFrame> decode(byte[] bytes, int offset, int length) {
    if (length < HEADER_BYTES || length > HEADER_BYTES + PeerGroup.MAX_MESSAGE_BYTES) {
      return Optional.empty();
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
    return Kind.of(buffer.get())
        .map(kind -> new PeerFrame(kind, buffer.getLong(), remainingBytes(buffer)));
  }

  private static byte[] remainingBytes(ByteBuffer buffer) {
    byte[] payload = new byte[buffer.remaining()];
    buffer.get(payload);
    return payload;
  }
}
