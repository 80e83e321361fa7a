package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;

/** Shared retry and assertion methods of the contract tests. */
abstract class PortContract {
  static final Subnet POOL = Subnet.parse("172.28.0.0/14");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  abstract ContractNodes nodes();

  @BeforeEach
  void releaseNodes() {
    nodes().release();
  }

  /** Waits until a fact is known and returns its value. */
  <T> T awaitKnown(Supplier<Fact<T>> fact) {
    AtomicReference<T> value = new AtomicReference<>();
    nodes()
        .eventually(
            TIMEOUT,
            () -> {
              fact.get().ifKnown().ifPresent(value::set);
              return value.get() != null;
            });
    return Objects.requireNonNull(value.get());
  }

  /** Retries an action while the daemon is busy. */
  DaemonResult awaitResult(Supplier<DaemonResult> action) {
    return awaitResult(action, result -> !(result instanceof DaemonResult.Busy));
  }

  private DaemonResult awaitResult(Supplier<DaemonResult> action, Predicate<DaemonResult> isFinal) {
    AtomicReference<DaemonResult> last = new AtomicReference<>();
    nodes()
        .eventually(
            TIMEOUT,
            () -> {
              DaemonResult result = action.get();
              last.set(result);
              return isFinal.test(result);
            });
    return Objects.requireNonNull(last.get());
  }

  /**
   * Also retries when the outcome is unknown, as a leader does, because a busy machine can time
   * out.
   */
  DaemonResult awaitDefiniteResult(Supplier<DaemonResult> action) {
    return awaitResult(action, PortContract::isDefinite);
  }

  void assertDone(Supplier<DaemonResult> action) {
    DaemonResult result = awaitDefiniteResult(action);
    assertInstanceOf(DaemonResult.Done.class, result, result::toString);
  }

  private static boolean isDefinite(DaemonResult result) {
    if (result instanceof DaemonResult.Indeterminate) {
      System.out.println("retrying: " + result);
    }
    return !(result instanceof DaemonResult.Busy || result instanceof DaemonResult.Indeterminate);
  }

  void assertRejected(Supplier<DaemonResult> action) {
    DaemonResult result = awaitDefiniteResult(action);
    assertInstanceOf(DaemonResult.Rejected.class, result, result::toString);
  }

  void initSwarm(NodePorts node) {
    enterSwarm(node, () -> node.docker().init(node.address(), POOL));
  }

  /**
   * Runs an init or join only while the node is outside a swarm. Docker can report a failure
   * although it succeeded, and would then reject a retry.
   */
  void enterSwarm(NodePorts node, Supplier<DaemonResult> action) {
    assertDone(() -> enterIfOutside(awaitKnown(node.docker()::membership), action));
  }

  private static DaemonResult enterIfOutside(
      SwarmMembership membership, Supplier<DaemonResult> action) {
    DaemonResult current =
        membership instanceof SwarmMembership.Member
            ? new DaemonResult.Done()
            : new DaemonResult.Indeterminate("swarm membership is " + membership);
    return membership instanceof SwarmMembership.Inactive ? action.get() : current;
  }

  void eventually(BooleanSupplier condition) {
    nodes().eventually(TIMEOUT, condition);
  }

  static <K, V> V require(Map<K, V> map, K key) {
    return Objects.requireNonNull(map.get(key), () -> "no " + key + " in " + map);
  }

  /** Writes all node names into every node's hosts file. */
  void writeHosts(List<NodePorts> nodes) {
    TreeMap<NodeName, IpAddress> hosts = new TreeMap<>();
    nodes.forEach(node -> hosts.put(node.name(), node.address()));
    nodes.forEach(node -> assertDone(() -> node.host().writeHosts(hosts)));
  }
}
