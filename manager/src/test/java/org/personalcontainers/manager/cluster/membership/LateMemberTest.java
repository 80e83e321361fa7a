package org.personalcontainers.manager.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.manager.store.encryption.StoreEncryption;

/** On a busy machine, a manager can join the Raft group after the wait for it has timed out. */
class LateMemberTest {
  private static final MemberId FIRST = new MemberId(new NodeName("pi1"), "0123456789abcdef");

  private final InMemoryRaftGroup group = new InMemoryRaftGroup();
  private final DocumentStore store =
      group.bootstrap(FIRST, new MemberAddress("192.168.1.11", 7673));
  private final FakeManagers managers = new FakeManagers(group);
  private final PlanningInput input = FreshNodes.input(1);

  private Optional<ReconcilePass> pass() {
    ClusterState state = ClusterState.initial(input.spec(), input.ledger());
    Plan emptyPlan = new Plan(List.of(), List.of());
    return Optional.of(new ReconcilePass(store.role().term(), state, input, emptyPlan, 0));
  }

  @Test
  void recordsJoinBetweenPassesOnce(@TempDir Path directory) throws Exception {
    List<String> events = new ArrayList<>();
    StoreEncryption encryption =
        new StoreEncryption(store, EncryptionKeyring.load(directory.resolve("vault.json")));
    RaftMembershipController controller =
        TestMembershipControllers.create(encryption, FIRST, managers, this::pass, events);
    controller.runPass();
    NodeName late = new NodeName("pi2");
    managers.joinWithoutKeys(late);
    store.add(managers.statusOf(late).member(), new MemberAddress("192.168.1.12", 7673));
    controller.runPass();
    controller.runPass();
    assertEquals(
        List.of("pi2 manager joined the Raft group"),
        events.stream().filter(line -> line.contains("Raft")).toList());
  }
}
