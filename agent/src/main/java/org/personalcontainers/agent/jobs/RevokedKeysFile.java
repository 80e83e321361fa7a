package org.personalcontainers.agent.jobs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.personalcontainers.transport.disk.DurableFile;
import org.personalcontainers.transport.disk.IoErrorText;
import org.personalcontainers.transport.identity.RevokedKeys;

/**
 * Stores the revoked keys in a small file, so that this node still rejects them after a reboot.
 * Only the current leader can remove a key from the list, after the operator has admitted that
 * machine again.
 */
public final class RevokedKeysFile {
  private final DurableFile file;
  private final Consumer<String> log;
  private RevokedKeys keys = RevokedKeys.NONE;

  private RevokedKeysFile(DurableFile file, Consumer<String> log) {
    this.file = file;
    this.log = log;
  }

  /**
   * Loads the file. An unreadable file is logged, and the leader's next observation request
   * replaces it.
   */
  public static RevokedKeysFile open(Path path, Consumer<String> log) {
    RevokedKeysFile store = new RevokedKeysFile(new DurableFile(path), log);
    try {
      store.keys =
          store
              .file
              .read()
              .map(bytes -> RevokedKeys.parse(new String(bytes, StandardCharsets.US_ASCII)))
              .orElse(RevokedKeys.NONE);
    } catch (IOException | IllegalArgumentException e) {
      log.accept(
          "cannot read %s; no key is treated as revoked until the leader sends the list: %s"
              .formatted(path, IoErrorText.of(e)));
    }
    return store;
  }

  /**
   * Replaces the list. The new list takes effect even if the file cannot be written.
   *
   * @param leaderKeys the current leader's complete list
   */
  public synchronized void update(RevokedKeys leaderKeys) {
    if (!leaderKeys.equals(keys)) {
      keys = leaderKeys;
      try {
        file.write(leaderKeys.toString().getBytes(StandardCharsets.US_ASCII));
      } catch (IOException e) {
        log.accept("cannot write " + file.path() + ": " + IoErrorText.of(e));
      }
    }
  }

  public synchronized RevokedKeys keys() {
    return keys;
  }
}
