package org.personalcontainers.manager.store.encryption;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A manager's encryption keys, as the key exchange between managers sees them. Thread-safe. */
public interface EncryptionKeyHolder {
  /** Returns all keys, newest last. */
  List<DataEncryptionKey> keys();

  /**
   * Returns the id of the store's key if this manager does not have it and therefore cannot be
   * leader.
   */
  Optional<EncryptionKeyId> missing();

  /** Adds keys and writes them to disk before returning. */
  void addKeys(List<DataEncryptionKey> newKeys) throws IOException;

  /** Writes the keys to disk again if the file has been deleted. */
  void persist() throws IOException;

  /** Returns the holder for a manager without a store. */
  static EncryptionKeyHolder none() {
    return new EncryptionKeyHolder() {
      @Override
      public List<DataEncryptionKey> keys() {
        return List.of();
      }

      @Override
      public Optional<EncryptionKeyId> missing() {
        return Optional.empty();
      }

      @Override
      public void persist() {}

      @Override
      public void addKeys(List<DataEncryptionKey> newKeys) {
        throw new IllegalStateException("a manager without a store does not request keys");
      }
    };
  }
}
