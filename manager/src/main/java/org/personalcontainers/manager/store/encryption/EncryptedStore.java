package org.personalcontainers.manager.store.encryption;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * A store that encrypts confidential documents on write and decrypts them on read. A manager
 * without the key does not act as leader, even if it was elected.
 */
record EncryptedStore(StoreEncryption encryption, List<Runnable> listeners)
    implements DocumentStore {
  EncryptedStore(StoreEncryption encryption) {
    this(encryption, new CopyOnWriteArrayList<>());
  }

  private DocumentStore raw() {
    return encryption.raw();
  }

  @Override
  public RaftRole role() {
    RaftRole role = raw().role();
    return role instanceof RaftRole.Leader(long term) && encryption.missing().isPresent()
        ? new RaftRole.NoLeader(term)
        : role;
  }

  @Override
  public void onChange(Runnable listener) {
    raw().onChange(listener);
    listeners.add(listener);
    encryption.keyring().addListener(listener);
  }

  @Override
  public SortedMap<DocumentName, StoredDocument> all() {
    return encryption.documents();
  }

  @Override
  public StoreResult commit(long term, List<DocumentWrite> writes) {
    try {
      Optional<List<DocumentWrite>> encrypted = encryption.encrypt(writes);
      return encrypted.isPresent()
          ? raw().commit(term, encrypted.get())
          : new StoreResult.NotLeader(Optional.empty());
    } catch (IOException e) {
      return new StoreResult.Unknown("cannot save the encryption key: " + e.getMessage());
    }
  }

  @Override
  public StoreResult confirmLeadership(long term) {
    return raw().confirmLeadership(term);
  }

  @Override
  public SortedMap<MemberId, MemberAddress> members() {
    return raw().members();
  }

  @Override
  public SortedMap<MemberId, FollowerProgress> followers() {
    return raw().followers();
  }

  @Override
  public StoreResult add(MemberId member, MemberAddress address) {
    return raw().add(member, address);
  }

  @Override
  public StoreResult remove(MemberId member) {
    return raw().remove(member);
  }

  @Override
  public void close() {
    listeners.forEach(encryption.keyring()::removeListener);
    raw().close();
  }
}
