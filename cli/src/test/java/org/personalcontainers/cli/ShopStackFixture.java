package org.personalcontainers.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.state.FakeClusterAccess;

/** A cluster for deploying a stack named shop. Planned steps take effect while a command waits. */
abstract class ShopStackFixture {
  static final StackName SHOP = new StackName("shop");
  static final ServiceName WEB = new ServiceName("web");
  static final ContentHash OLD = new ContentHash("9".repeat(64));

  @TempDir Path directory;
  CliFixture fixture;
  FakeClusterAccess cluster;

  @BeforeEach
  void open() throws IOException {
    fixture = CliFixture.of("stack-runs", directory);
    cluster = fixture.apiFixture().cluster();
  }

  @AfterEach
  void close() throws IOException {
    fixture.close();
  }

  String file(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    return file.toString();
  }

  String shop() throws IOException {
    return file("shop.yml", "services: {web: {image: 'shop:${V:-1}'}}\n");
  }

  Optional<DesiredStack> desiredStack() {
    return Optional.ofNullable(cluster.state().orElseThrow().stacks().get(SHOP));
  }

  /** Makes swarm report this state for the service, regardless of the plan. */
  void reportService(Rollout rollout, int running, String error, long version) {
    ContentHash content = rollout == Rollout.STEADY ? desiredContent() : OLD;
    reportService(rollout, Optional.of(content), running, error, version);
  }

  void reportService(
      Rollout rollout, Optional<ContentHash> content, int running, String error, long version) {
    cluster.stopExecutingSteps();
    ServiceStatus web =
        ServiceStatus.builder("shop:1")
            .content(content)
            .running(running)
            .rollout(rollout)
            .error(Optional.of(error).filter(text -> !text.isEmpty()).map(TaskError::of))
            .version(version)
            .build();
    reportStack(WEB, web);
  }

  /** Makes swarm report a stack with only this service. */
  void reportStack(ServiceName service, ServiceStatus status) {
    StackStatus stack = new StackStatus(new TreeMap<>(Map.of(service, status)));
    for (String node : List.of("pi1", "pi2", "pi3")) {
      NodeName name = new NodeName(node);
      cluster.observe(name, withStack(stack, observation(name)));
    }
  }

  ContentHash desiredContent() {
    return desiredStack().orElseThrow() instanceof DesiredStack.Running run
        ? run.services().getOrDefault(WEB, OLD)
        : OLD;
  }

  Observation.Reachable observation(NodeName node) {
    if (cluster.lastPass().orElseThrow().input().observations().get(node)
        instanceof Observation.Reachable observed) {
      return observed;
    }
    throw new AssertionError(node + " has not been observed");
  }

  static Observation withStack(StackStatus stack, Observation.Reachable observed) {
    return new Observation.Reachable(
        observed
            .status()
            .withCluster(observed.status().cluster().map(c -> c.withStack(SHOP, stack))),
        List.of());
  }

  String documentText(String document) {
    return cluster.documents().entrySet().stream()
        .filter(entry -> entry.getKey().value().equals(document))
        .map(entry -> entry.getValue().content().text())
        .findFirst()
        .orElseThrow();
  }
}
