package org.personalcontainers.manager.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.encryption.EncryptionKeyId;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.manager.store.encryption.StoreEncryption;
import org.personalcontainers.transport.identity.ClusterCa;

/** Tests that all Raft members of a three-node cluster get the encryption key. */
class EncryptionKeyDistributorTest {
  private static final MemberId FIRST = new MemberId(new NodeName("pi1"), "0123456789abcdef");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final NodeName PI3 = new NodeName("pi3");

  private final InMemoryRaftGroup group = new InMemoryRaftGroup();
  private final DocumentStore raw = group.bootstrap(FIRST, new MemberAddress("192.168.1.11", 7673));
  private final FakeManagers managers = new FakeManagers(group);
  private final PlanningInput input = FreshNodes.input(3);
  private final List<String> events = new ArrayList<>();
  private final StoreEncryption encryption;

  EncryptionKeyDistributorTest(@TempDir Path directory) throws IOException {
    encryption = new StoreEncryption(raw, EncryptionKeyring.load(directory.resolve("vault.json")));
  }

  @BeforeEach
  void bootstrap() {
    ClusterCa ca = ClusterCa.create(new ClusterId("test"));
    encryption
        .store()
        .commit(
            1,
            List.of(
                ClusterStateDocument.write(state(), DocumentWrite.ABSENT),
                new DocumentWrite.Put(
                    new DocumentName("authority"),
                    DocumentWrite.ABSENT,
                    DocumentContent.of(ca.pem()))));
  }

  private ClusterState state() {
    return ClusterState.initial(input.spec(), Ledger.empty(new ClusterId("test")));
  }

  private ReconcilePass pass() {
    return new ReconcilePass(raw.role().term(), state(), input, new Plan(List.of(), List.of()), 0);
  }

  private void runPass() throws InterruptedException {
    TestMembershipControllers.create(encryption, FIRST, managers, () -> Optional.of(pass()), events)
        .runPass();
  }

  @Test
  void sendsKeyBeforeAddingMember() throws InterruptedException {
    managers.droppingKeys.add(PI3);
    runPass();
    SortedSet<EncryptionKeyId> keys = encryption.keyring().ids();
    assertEquals(1, keys.size());
    assertEquals(keys, managers.keys(PI2));
    assertFalse(
        raw.members().containsKey(managers.statusOf(PI3).member()),
        "it could not decrypt anything");
    managers.droppingKeys.clear();
    runPass();
    assertEquals(keys, managers.keys(PI3));
    assertEquals(3, raw.members().size());
  }

  @Test
  void resendsLostKeys() throws InterruptedException {
    runPass();
    managers.loseKeys(PI2);
    runPass();
    assertEquals(encryption.keyring().ids(), managers.keys(PI2));
  }
}
