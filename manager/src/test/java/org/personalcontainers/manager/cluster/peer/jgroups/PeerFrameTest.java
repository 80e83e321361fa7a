package org.personalcontainers.manager.cluster.peer.jgroups;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.peer.jgroups.JGroupsPeerGroup.PeerFrame;
import org.personalcontainers.manager.cluster.peer.jgroups.JGroupsPeerGroup.PendingPeerRequests;

class PeerFrameTest {
  private static final NodeName PI2 = new NodeName("pi2");
  private static final NodeName PI3 = new NodeName("pi3");

  @Test
  void decodesEncodedFrame() {
    for (PeerFrame.Kind kind : PeerFrame.Kind.values()) {
      byte[] encoded = new PeerFrame(kind, Long.MIN_VALUE + 7, new byte[] {1, 2, 3}).encode();
      PeerFrame decoded = PeerFrame.decode(encoded, 0, encoded.length).orElseThrow();
      assertEquals(kind, decoded.kind());
      assertEquals(Long.MIN_VALUE + 7, decoded.id());
      assertArrayEquals(new byte[] {1, 2, 3}, decoded.payload());
    }
  }

  @Test
  void rejectsMalformedFrames() {
    assertFalse(PeerFrame.decode(new byte[8], 0, 8).isPresent(), "too short");
    assertFalse(
        PeerFrame.decode(new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 0}, 0, 9).isPresent(), "unknown kind");
    assertFalse(
        PeerFrame.decode(new byte[0], 0, 9 + PeerGroup.MAX_MESSAGE_BYTES + 1).isPresent(),
        "too large");
  }

  static List<byte[]> frames() {
    return List.of(
        new PeerFrame(PeerFrame.Kind.REQUEST, 1, new byte[20]).encode(),
        new PeerFrame(PeerFrame.Kind.BROADCAST, 0, new byte[0]).encode());
  }

  @MethodSource("frames")
  @FuzzTest
  void fuzzesDecoder(byte[] bytes) {
    PeerFrame.decode(bytes, 0, bytes.length)
        .ifPresent(frame -> assertArrayEquals(bytes, frame.encode()));
  }

  @Test
  void acceptsResponseOnlyFromRecipient() throws IOException {
    PendingPeerRequests pending = new PendingPeerRequests();
    byte[] response =
        pending.request(
            PI2,
            Duration.ofSeconds(30),
            id -> {
              pending.complete(PI3, id, new byte[] {3});
              pending.complete(PI2, id + 1, new byte[] {4});
              pending.complete(PI2, id, new byte[] {2});
            });
    assertArrayEquals(new byte[] {2}, response);
  }

  @Test
  void timesOutWithoutResponse() {
    PendingPeerRequests pending = new PendingPeerRequests();
    IOException timeout =
        assertThrows(IOException.class, () -> pending.request(PI2, Duration.ofMillis(1), id -> {}));
    assertEquals("the manager on pi2 did not respond within 1 ms", timeout.getMessage());
  }
}
