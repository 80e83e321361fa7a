package org.personalcontainers.manager.cluster.peer;

import java.nio.ByteBuffer;
import java.util.Optional;

/** A JSON header followed by a raw body. */
@SuppressWarnings(
    "ArrayRecordComponent") // The arrays are never compared, and copying them would double the
// memory use.
record PeerEnvelope(byte[] header, byte[] body) {
  byte[] encode() {
    return ByteBuffer.allocate(Integer.BYTES + header.length + body.length)
        .putInt(header.length)
        .put(header)
        .put(body)
        .array();
  }

  /** Returns empty if the bytes are malformed or truncated. */
  static Optional<PeerEnvelope> decode(byte[] bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    int length = bytes.length < Integer.BYTES ? -1 : buffer.getInt();
    if (length < 0 || length > buffer.remaining()) {
      return Optional.empty();
    }
    byte[] header = new byte[length];
    buffer.get(header);
    byte[] body = new byte[buffer.remaining()];
    buffer.get(body);
    return Optional.of(new PeerEnvelope(header, body));
  }
}
