package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.personalcontainers.core.api.cluster.ClusterInfo;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/** Follows operations while nodes restart. */
public record MaintainedCluster(RealLab lab) {
  static final Duration TIMEOUT = Duration.ofMinutes(15);

  String pcctl(String arguments) {
    String output = LabStack.pcctl(lab, arguments);
    System.out.println("$ pcctl " + arguments + "\n" + output);
    return output;
  }

  /** Returns the response of the first node that has one. */
  <T> Optional<T> read(String path, Class<T> type) {
    for (RealNode node : lab.nodes()) {
      try {
        Optional<T> response = DaemonSocket.MANAGER.get(node, path, JsonCodec.large(type));
        if (response.isPresent()) {
          return response;
        }
      } catch (LabException | DecodeException e) {
        // The node is restarting.
      }
    }
    return Optional.empty();
  }

  static void await(String event, BooleanSupplier condition) {
    Await.until(TIMEOUT, Duration.ofSeconds(2), event, condition);
  }

  void awaitHealthy() {
    await(
        "a healthy cluster",
        () ->
            read("/v1/status", ClusterStatus.class)
                .filter(it -> it.health().health() == HealthState.HEALTHY)
                .isPresent());
  }

  void awaitFinding(FindingCode code) {
    Await.until(
        Duration.ofMinutes(1),
        code.name(),
        () ->
            read("/v1/status", ClusterStatus.class).stream()
                .flatMap(it -> it.health().findings().stream())
                .anyMatch(it -> it.code() == code));
  }

  RealNode leader() {
    awaitHealthy();
    return lab.node(
        read("/v1/cluster", ClusterInfo.class).flatMap(ClusterInfo::leader).orElseThrow());
  }

  public void start(String command) {
    awaitHealthy();
    pcctl(command + " --yes --no-wait");
  }

  /** Follows the newest maintenance until it has ended or the condition holds. */
  OperationList.Item follow(Predicate<OperationList.Item> until) {
    List<OperationList.Item> seen = new ArrayList<>();
    await(
        "the operation",
        () -> {
          read("/v1/operations", OperationList.class)
              .flatMap(list ->
                  list.operations().reversed().stream()
                      .filter(it -> it.kind() == OperationList.Kind.MAINTAIN_NODES)
                      .findFirst())
              .filter(item -> seen.isEmpty() || !seen.getLast().equals(item))
              .ifPresent(item -> {
                seen.add(item);
                System.out.println(
                    Instant.now()
                        + " "
                        + item.message().orElse(item.phase())
                        + " "
                        + item.waiting().stream().map(PlanResponse.Wait::text).toList());
              });
          return !seen.isEmpty()
              && (seen.getLast().state() != Operation.State.RUNNING || until.test(seen.getLast()));
        });
    return seen.getLast();
  }

  public OperationList.Item awaitEnd(Operation.State expected) {
    OperationList.Item last = follow(_ -> false);
    assertEquals(expected, last.state(), last.toString());
    return last;
  }

  public static String bootId(RealNode node) {
    return node.output("cat", "/proc/sys/kernel/random/boot_id");
  }

  List<String> bootIds() {
    return lab.nodes().stream().map(MaintainedCluster::bootId).toList();
  }
}
