package org.personalcontainers.manager.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.manager.store.encryption.StoreEncryption;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.RevokedKeys;

/** Tests two desired managers that have the same key. */
class ClonedManagerKeyTest {
  private static final MemberId FIRST = new MemberId(new NodeName("pi1"), "0123456789abcdef");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final NodeName PI3 = new NodeName("pi3");

  private final InMemoryRaftGroup group = new InMemoryRaftGroup();
  private final DocumentStore store =
      group.bootstrap(FIRST, new MemberAddress("192.168.1.11", 7673));
  private final FakeManagers managers = new FakeManagers(group);
  private final StoreEncryption encryption;
  private ManagerClient client = managers;

  ClonedManagerKeyTest(@TempDir Path directory) throws IOException {
    encryption =
        new StoreEncryption(store, EncryptionKeyring.load(directory.resolve("vault.json")));
  }

  @BeforeEach
  void cloneDisk() {
    ClusterCa ca = ClusterCa.create(new ClusterId("test"));
    store.commit(
        1,
        List.of(
            new DocumentWrite.Put(
                new DocumentName("authority"),
                DocumentWrite.ABSENT,
                DocumentContent.of(ca.pem()))));
    managers.cloneDisk(PI2, PI3);
  }

  private void runPass() throws InterruptedException {
    TestMembershipControllers.create(
            encryption, FIRST, client, () -> Optional.of(pass()), new ArrayList<>())
        .runPass();
  }

  private ReconcilePass pass() {
    PlanningInput input = FreshNodes.input(3);
    ClusterState state = ClusterState.initial(input.spec(), input.ledger());
    return new ReconcilePass(store.role().term(), state, input, new Plan(List.of(), List.of()), 0);
  }

  private Set<String> keys() {
    return store.members().keySet().stream().map(MemberId::fingerprint).collect(Collectors.toSet());
  }

  @Test
  void secondManagerGetsNewKey() throws InterruptedException {
    runPass();
    assertEquals(3, store.members().size());
    assertEquals(3, keys().size(), "all keys are distinct");
  }

  /** Lets each manager join only after the other has been invited too. */
  private record BarrierClient(ManagerClient client, CountDownLatch invited)
      implements ManagerClient {
    @Override
    public ManagerStatus send(NodeSpec node, Fence fence, MemberCommand command)
        throws IOException {
      if (command.action() instanceof MemberCommand.Join) {
        invited.countDown();
        awaitAll();
      }
      return client.send(node, fence, command);
    }

    private void awaitAll() throws IOException {
      try {
        if (!invited.await(10, TimeUnit.SECONDS)) {
          throw new IOException("the other manager was not invited in parallel");
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      }
    }

    @Override
    public void stop(NodeSpec node, Fence fence) throws IOException {
      client.stop(node, fence);
    }
  }

  @Test
  void invitesBothInParallel() throws InterruptedException {
    client = new BarrierClient(managers, new CountDownLatch(2));
    runPass();
    assertEquals(3, keys().size());
  }

  @Test
  void replacesRevokedKeyBeforeJoin() throws InterruptedException {
    String clonedKey = managers.statusOf(PI2).member().fingerprint();
    store.commit(1, List.of(RevocationList.with(store.all(), clonedKey)));
    runPass();
    assertEquals(3, store.members().size());
    assertFalse(keys().contains(clonedKey), "the other members would reject this key");
  }

  /** Both were admitted by a version that did not check for duplicate keys. */
  @Test
  void doesNotRevokeKeyUsedByAnotherMember() throws InterruptedException {
    for (NodeName node : List.of(PI2, PI3)) {
      managers.joinWithoutKeys(node);
      store.add(managers.statusOf(node).member(), new MemberAddress("192.168.1.12", 7673));
    }
    MemberId former = managers.statusOf(PI3).member();
    managers.loseDisk(PI3);
    runPass();
    assertFalse(store.members().containsKey(former));
    assertEquals(RevokedKeys.NONE, RevocationList.of(store.all()));
  }
}
