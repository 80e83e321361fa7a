package org.personalcontainers.agent.gluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.gluster.GlusterdUnitConfigurer.InterruptedPeerHandshakes;
import org.personalcontainers.agent.system.NodeFileSystem;

/** Uses the peer files of a real daemon whose peer was killed during the handshake. */
class InterruptedPeerHandshakesTest {
  private static final String NULL_UUID_PEER =
      """
      uuid=00000000-0000-0000-0000-000000000000
      state=9
      hostname1=pi1
      """;
  private static final String NORMAL_PEER =
      """
      uuid=8a753bb8-3168-41d4-a4e8-2a28743d61f0
      state=3
      hostname1=pi1
      """;

  @TempDir Path root;
  private long clockOffset;

  private NodeFileSystem files() {
    return new NodeFileSystem(root, () -> System.currentTimeMillis() + clockOffset);
  }

  private Path peers;

  @BeforeEach
  void createPeersDirectory() throws IOException {
    peers = Files.createDirectories(root.resolve("var/lib/glusterd/peers"));
  }

  @Test
  void findsNoneWithoutGluster() throws IOException {
    Files.delete(peers);
    assertFalse(new InterruptedPeerHandshakes(files()).exists());
  }

  @Test
  void recentHandshakeIsNotInterrupted() throws IOException {
    Files.writeString(peers.resolve("pi1"), NULL_UUID_PEER);
    assertFalse(new InterruptedPeerHandshakes(files()).exists());
    clockOffset = 60_000;
    assertTrue(new InterruptedPeerHandshakes(files()).exists());
  }

  @Test
  void removesOnlyNullUuidPeers() throws IOException {
    Files.writeString(peers.resolve("pi1"), NULL_UUID_PEER);
    Files.writeString(peers.resolve("8a753bb8-3168-41d4-a4e8-2a28743d61f0"), NORMAL_PEER);
    clockOffset = 60_000;
    new InterruptedPeerHandshakes(files()).removeAll();
    assertFalse(new InterruptedPeerHandshakes(files()).exists());
    assertEquals(
        List.of("8a753bb8-3168-41d4-a4e8-2a28743d61f0"), files().list("/var/lib/glusterd/peers"));
  }
}
