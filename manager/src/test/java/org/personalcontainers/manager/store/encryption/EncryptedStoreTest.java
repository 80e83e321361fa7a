package org.personalcontainers.manager.store.encryption;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentStoreContract;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;

/** An encrypted store satisfies the store contract. */
class EncryptedStoreTest implements DocumentStoreContract {
  private final InMemoryRaftGroup memory = new InMemoryRaftGroup();
  private final EncryptionKeyring keyring;

  /** All members share one keyring. */
  EncryptedStoreTest(@TempDir Path directory) throws IOException {
    keyring = EncryptionKeyring.load(directory.resolve("vault.json"));
  }

  @Override
  public Group group() {
    return new Group() {
      @Override
      public DocumentStore bootstrap(MemberId first) {
        return encrypted(memory.bootstrap(first, address(first)));
      }

      @Override
      public DocumentStore open(MemberId other) {
        return encrypted(memory.open(other));
      }

      @Override
      public MemberAddress address(MemberId member) {
        return new MemberAddress(member.node().value(), 7673);
      }

      @Override
      public void forceLeaderChange() {
        memory.elect(TWO);
      }

      @Override
      public void close() {}
    };
  }

  private DocumentStore encrypted(DocumentStore raw) {
    return new StoreEncryption(raw, keyring).store();
  }
}
