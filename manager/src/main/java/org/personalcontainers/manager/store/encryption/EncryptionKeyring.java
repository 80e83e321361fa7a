package org.personalcontainers.manager.store.encryption;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.transport.disk.DurableFile;

/**
 * This manager's encryption keys. They are in a separate file, so they never appear in the store's
 * log, snapshots, exports or backups. Thread-safe.
 */
public final class EncryptionKeyring {
  public static final JsonCodec<Keys> CODEC = JsonCodec.stored(Keys.class);
  private static final int MAX_KEYS = 64;

  private final DurableFile file;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile List<DataEncryptionKey> keys;

  /**
   * The format of the key file and of the key exchange between managers. The newest key is last.
   */
  public record Keys(List<DataEncryptionKey> keys) {
    public Keys {
      keys = List.copyOf(keys);
    }
  }

  /** The ids of a manager's keys. */
  public record KeyIds(SortedSet<EncryptionKeyId> keys) {
    public KeyIds {
      keys = SortedCopies.copy(keys);
    }

    /** Returns whether these ids include all keys of the keyring. */
    public boolean containsAll(EncryptionKeyring keyring) {
      return keys.containsAll(keyring.ids());
    }
  }

  private EncryptionKeyring(DurableFile file, List<DataEncryptionKey> keys) {
    this.file = file;
    this.keys = keys;
  }

  /** Loads the keys. A missing file gives an empty keyring. */
  public static EncryptionKeyring load(Path path) throws IOException {
    DurableFile file = new DurableFile(path);
    Optional<byte[]> stored = file.read();
    try {
      return new EncryptionKeyring(
          file, stored.map(CODEC::read).map(Keys::keys).orElseGet(List::of));
    } catch (DecodeException e) {
      throw new IOException(
          "cannot read the encryption keys in "
              + path
              + ": "
              + e.getMessage()
              + "; restore the file from a backup, or, if other managers are running, delete it to"
              + " fetch the keys from them",
          e);
    }
  }

  /** Registers a listener that runs after a key is added. It must not block. */
  void addListener(Runnable listener) {
    listeners.add(listener);
  }

  void removeListener(Runnable listener) {
    listeners.remove(listener);
  }

  /** Writes the keys from memory again if the file has been deleted. */
  public synchronized void persist() throws IOException {
    if (!keys.isEmpty() && file.read().isEmpty()) {
      persist(keys);
    }
  }

  Optional<DataEncryptionKey> find(EncryptionKeyId id) {
    return keys.stream().filter(key -> key.id().equals(id)).findFirst();
  }

  /** Returns all keys, newest last. */
  public List<DataEncryptionKey> all() {
    return keys;
  }

  public KeyIds keyIds() {
    return new KeyIds(ids());
  }

  public Keys export() {
    return new Keys(keys);
  }

  public SortedSet<EncryptionKeyId> ids() {
    SortedSet<EncryptionKeyId> ids = new TreeSet<>();
    keys.forEach(key -> ids.add(key.id()));
    return ids;
  }

  /** Adds the keys that are new and writes them to disk before returning. */
  public void add(Collection<DataEncryptionKey> newKeys) throws IOException {
    if (addAndPersist(newKeys)) {
      listeners.forEach(Runnable::run);
    }
  }

  private synchronized boolean addAndPersist(Collection<DataEncryptionKey> newKeys)
      throws IOException {
    List<DataEncryptionKey> all = new ArrayList<>(keys);
    newKeys.stream().filter(key -> !all.contains(key)).forEach(all::add);
    if (all.size() > MAX_KEYS) {
      throw new IOException("too many encryption keys (the limit is " + MAX_KEYS + ")");
    }
    boolean changed = all.size() > keys.size();
    if (changed) {
      persist(all);
    }
    return changed;
  }

  private void persist(List<DataEncryptionKey> all) throws IOException {
    file.write(CODEC.write(new Keys(all)));
    keys = List.copyOf(all);
  }

  /** Generates a key and writes it to disk before returning. */
  DataEncryptionKey generate() throws IOException {
    DataEncryptionKey created = DataEncryptionKey.generate(new SecureRandom());
    add(List.of(created));
    return created;
  }

  /** Deletes all keys permanently. A manager that has left the Raft group must not keep them. */
  public synchronized void deleteAll() throws IOException {
    if (!keys.isEmpty()) {
      file.remove();
      keys = List.of();
    }
  }

  @Override
  public String toString() {
    return "keys " + ids();
  }
}
