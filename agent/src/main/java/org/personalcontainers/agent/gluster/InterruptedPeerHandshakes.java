package org.personalcontainers.agent.gluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.agent.system.NodeFileSystem;

/**
 * Detects Gluster peer files with a null UUID. glusterd briefly has such a peer during the first
 * handshake. If the other node loses power at that moment, the entry remains. glusterd then cannot
 * list its pool and rejects further handshakes until it is restarted.
 */
record InterruptedPeerHandshakes(NodeFileSystem files) {
  private static final String PEERS = "/var/lib/glusterd/peers";
  private static final String NULL_UUID = "uuid=00000000-0000-0000-0000-000000000000";

  /** A handshake normally takes one or two seconds. */
  private static final Duration MAX_HANDSHAKE_DURATION = Duration.ofSeconds(20);

  boolean exists() throws IOException {
    for (String peer : nullUuidPeerFiles()) {
      if (files.age(peer).compareTo(MAX_HANDSHAKE_DURATION) > 0) {
        return true;
      }
    }
    return false;
  }

  /** Deletes the peer files. Call this after restarting glusterd, which ignores them at startup. */
  void removeAll() throws IOException {
    for (String peer : nullUuidPeerFiles()) {
      files.remove(peer);
    }
  }

  private List<String> nullUuidPeerFiles() throws IOException {
    List<String> peerFiles = new ArrayList<>();
    for (String name : files.list(PEERS)) {
      String peer = PEERS + "/" + name;
      if (files.read(peer).filter(text -> text.lines().anyMatch(NULL_UUID::equals)).isPresent()) {
        peerFiles.add(peer);
      }
    }
    return peerFiles;
  }
}
