package org.personalcontainers.manager.cluster.peer;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.manager.store.encryption.EncryptionKeyHolder;
import org.personalcontainers.manager.store.encryption.EncryptionKeyId;
import org.personalcontainers.manager.store.events.EventLog;

/**
 * Fetches a missing encryption key from the other managers. A manager cannot lead without the key.
 */
final class EncryptionKeyRecovery {
  private final EncryptionKeyHolder keyHolder;
  private final EventLog eventLog;
  private final Consumer<String> log;
  private final AtomicBoolean fetching = new AtomicBoolean();
  private Optional<EncryptionKeyId> reportedKey = Optional.empty();

  EncryptionKeyRecovery(EncryptionKeyHolder keyHolder, EventLog eventLog, Consumer<String> log) {
    this.keyHolder = keyHolder;
    this.eventLog = eventLog;
    this.log = log;
  }

  /**
   * Must be called periodically. Never blocks.
   *
   * @param peers the connected peers
   */
  void reconcile(List<PeerClient> peers) {
    persistKeys();
    Optional<EncryptionKeyId> missing = keyHolder.missing();
    missing.ifPresent(key -> reportMissing(key, peers));
    if (missing.isPresent() && !peers.isEmpty() && fetching.compareAndSet(false, true)) {
      Thread.startVirtualThread(() -> fetch(peers));
    }
    reportedKey = missing;
  }

  private void persistKeys() {
    try {
      keyHolder.persist();
    } catch (IOException e) {
      log.accept("cannot save the encryption keys: " + e.getMessage());
    }
  }

  private void reportMissing(EncryptionKeyId key, List<PeerClient> peers) {
    if (!reportedKey.equals(Optional.of(key))) {
      String remedy =
          peers.isEmpty()
              ? "no other manager is reachable; start another manager or restore"
                  + " /var/lib/personal-containers/manager/vault.json from a backup"
              : "requesting it from the other managers";
      eventLog.recordLocal(
          EventType.ENCRYPTION_KEY_MISSING,
          "manager is missing encryption key %s and cannot lead without it; %s"
              .formatted(key, remedy));
    }
  }

  private void fetch(List<PeerClient> peers) {
    try {
      for (PeerClient peer : peers) {
        if (keyHolder.missing().isPresent()) {
          fetch(peer);
        }
      }
    } finally {
      fetching.set(false);
    }
  }

  private void fetch(PeerClient peer) {
    try {
      keyHolder.addKeys(peer.fetchKeys().keys());
      if (keyHolder.missing().isEmpty()) {
        eventLog.recordLocal(
            EventType.ENCRYPTION_KEY_RECOVERED,
            "manager recovered the encryption key from " + peer.peer());
      }
    } catch (IOException | DecodeException e) {
      log.accept("cannot fetch the encryption key from " + peer.peer() + ": " + e.getMessage());
    }
  }
}
