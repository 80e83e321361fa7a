package org.personalcontainers.manager.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.preview.MachineFixtures;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.manager.store.encryption.StoreEncryption;

/** Tests three Raft members whose addresses have changed in cluster.yml. */
class MemberAddressUpdaterTest {
  private static final MemberId FIRST = new MemberId(new NodeName("pi1"), "0123456789abcdef");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final NodeName PI3 = new NodeName("pi3");

  private final InMemoryRaftGroup group = new InMemoryRaftGroup();
  private final DocumentStore store =
      group.bootstrap(FIRST, new MemberAddress("192.168.1.11", 7673));
  private final FakeManagers managers = new FakeManagers(group);
  private final StoreEncryption encryption;
  private PlanningInput input = moved();

  MemberAddressUpdaterTest(@TempDir Path directory) throws IOException {
    encryption =
        new StoreEncryption(store, EncryptionKeyring.load(directory.resolve("vault.json")));
    join(PI2, "192.168.1.12");
    join(PI3, "192.168.1.13");
  }

  private void join(NodeName node, String host) {
    managers.joinWithoutKeys(node);
    store.add(managers.statusOf(node).member(), new MemberAddress(host, 7673));
  }

  private void runPass() throws InterruptedException {
    TestMembershipControllers.create(
            encryption, FIRST, managers, () -> Optional.of(pass()), new ArrayList<>())
        .runPass();
  }

  private ReconcilePass pass() {
    ClusterState state = ClusterState.initial(input.spec(), input.ledger());
    return new ReconcilePass(store.role().term(), state, input, new Plan(List.of(), List.of()), 0);
  }

  /** Moves 192.168.1.11 to 192.168.1.31, and so on. */
  private static PlanningInput moved() {
    PlanningInput before = FreshNodes.input(3);
    var nodes = new TreeMap<>(before.spec().nodes());
    nodes.replaceAll(
        (name, _) -> NodeSpec.of(name, new IpAddress("192.168.1.3" + name.value().charAt(2))));
    return new PlanningInput(
        before.spec().withNodes(nodes), before.observations(), before.ledger());
  }

  private Set<String> hosts() {
    Set<String> hosts = new TreeSet<>();
    store.members().values().forEach(address -> hosts.add(address.host()));
    return hosts;
  }

  /** The leader moves too, because invited managers receive its address. */
  @Test
  void movesRespondingMembersOneAtATime() throws InterruptedException {
    managers.offline.add(PI3);
    runPass();
    assertEquals(Set.of("192.168.1.11", "192.168.1.32", "192.168.1.13"), hosts());
    runPass();
    assertEquals(Set.of("192.168.1.31", "192.168.1.32", "192.168.1.13"), hosts());
    managers.offline.clear();
    runPass();
    assertEquals(Set.of("192.168.1.31", "192.168.1.32", "192.168.1.33"), hosts());
  }

  /** The leader's machine no longer has its old address, and one of the three members is down. */
  @Test
  void movesMemberThatLostOldAddressImmediately() throws InterruptedException {
    group.isolate(managers.statusOf(PI3).member());
    managers.offline.add(PI3);
    runPass();
    assertEquals(Set.of("192.168.1.11", "192.168.1.12", "192.168.1.13"), hosts());
    input = withAddress(FIRST.node(), "192.168.1.31");
    runPass();
    assertEquals(Set.of("192.168.1.31", "192.168.1.12", "192.168.1.13"), hosts());
  }

  private PlanningInput withAddress(NodeName node, String address) {
    MachineStatus machine =
        MachineFixtures.machine(
            new TreeMap<>(Map.of(new IpAddress(address), "eth0")), Optional.empty());
    TreeMap<NodeName, Observation> observations = new TreeMap<>(input.observations());
    NodeStatus status = input.status(node).orElseThrow();
    observations.put(
        node, new Observation.Reachable(MachineFixtures.withMachine(machine, status), List.of()));
    return new PlanningInput(input.spec(), observations, input.ledger());
  }

  /**
   * The agent is reachable at the new address but the Raft port is not. Moving another member would
   * lose quorum.
   */
  @Test
  void stopsWhenMovedMemberIsUnreachable() throws InterruptedException {
    runPass();
    assertEquals(Set.of("192.168.1.11", "192.168.1.32", "192.168.1.13"), hosts());
    group.isolate(managers.statusOf(PI2).member());
    runPass();
    assertEquals(Set.of("192.168.1.11", "192.168.1.32", "192.168.1.13"), hosts());
  }
}
