package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.StackName;

/**
 * The stack behavior that the simulated and the real Docker daemon share. No service has to run,
 * because no node has the images.
 */
abstract class StackContract extends PortContract {
  private static final Duration MAX_JITTER = Duration.ofSeconds(4);
  static final StackName BLOG = new StackName("blog");
  static final ServiceName WEB = new ServiceName("web");
  private static final ServiceName DB = new ServiceName("db");

  static final String WEB_ONLY =
      """
      services:
        web:
          image: example.org/nothing:1
          environment:
            PRICE: "costs $$5"
      """;

  static String webAndDb(String settings) {
    return """
    services:
      web:
        image: example.org/nothing:1
        configs: [settings]
        secrets: [password]
      db:
        image: example.org/nothing:2
    configs:
      settings:
        content: "%s"
    secrets:
      password:
        file: ./password
    """
        .formatted(settings);
  }

  /** Renders a compose file as a deployment would. */
  static RenderResult.Ready render(String compose) {
    return render(compose, VariableValues.NONE);
  }

  static RenderResult.Ready render(String compose, VariableValues values) {
    Map<LocalFilePath, byte[]> files =
        Map.of(LocalFilePath.of("./password"), "hunter2".getBytes(StandardCharsets.UTF_8));
    ComposeParseResult parseResult = ComposeYaml.parse("compose.yml", compose, values);
    return parseResult instanceof ComposeParseResult.Parsed(var file, var notices)
            && ComposeYaml.render(file, BLOG, files) instanceof RenderResult.Ready ready
        ? ready
        : fail(parseResult.toString());
  }

  NodePorts manager() {
    NodePorts node = nodes().fresh(1).getFirst();
    initSwarm(node);
    return node;
  }

  /** Deploys a stack and waits until it is observed. */
  RenderResult.Ready deployAndAwait(NodePorts node, String compose) {
    return deployAndAwait(node, render(compose));
  }

  RenderResult.Ready deployAndAwait(NodePorts node, RenderResult.Ready ready) {
    deploy(node, ready);
    eventually(() -> contents(node).equals(ready.services()));
    return ready;
  }

  /**
   * Retries like a leader if Swarm updated a service concurrently. The delay is random, because
   * Swarm writes after each attempt.
   */
  private void deploy(NodePorts node, RenderResult.Ready ready) {
    AtomicReference<DaemonResult> result =
        new AtomicReference<>(new DaemonResult.Indeterminate("not attempted"));
    eventually(() -> {
      result.set(node.docker().deploy(BLOG, ready.stack()));
      boolean finished =
          result.get() instanceof DaemonResult.Done
              || result.get() instanceof DaemonResult.Rejected;
      if (!finished) {
        System.out.println("deploy: " + result.get());
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(MAX_JITTER.toNanos()));
      }
      return finished;
    });
    assertDone(result::get);
  }

  SortedMap<StackName, StackStatus> stacks(NodePorts node) {
    return awaitKnown(() -> node.docker().cluster().flatMap(SwarmStatus::stacks));
  }

  private SortedMap<ServiceName, ContentHash> contents(NodePorts node) {
    SortedMap<ServiceName, ContentHash> contents = new TreeMap<>();
    Optional.ofNullable(stacks(node).get(BLOG))
        .map(StackStatus::services)
        .orElseGet(TreeMap::new)
        .forEach((name, service) -> contents.put(name, service.content().orElseThrow()));
    return contents;
  }

  ServiceStatus service(NodePorts node, ServiceName name) {
    return require(require(stacks(node), BLOG).services(), name);
  }

  @Test
  void freshSwarmHasNoStacks() {
    assertEquals(new TreeMap<>(), stacks(manager()));
  }

  @Test
  void observesDeployedStack() {
    NodePorts node = manager();
    deployAndAwait(node, WEB_ONLY);
    ServiceStatus web = service(node, WEB);
    assertEquals("example.org/nothing:1", web.image());
    assertEquals(1, web.desired());
    assertEquals(Rollout.STEADY, web.rollout());
  }

  /** Swarm briefly updates a new service with its addresses. */
  @Test
  void redeployingUnchangedStackChangesNothing() {
    NodePorts node = manager();
    RenderResult.Ready ready = deployAndAwait(node, webAndDb("a"));
    Set<ServiceName> before = require(stacks(node), BLOG).services().keySet();
    eventually(() -> isUnchangedByDeploy(ready, node));
    assertEquals(before, require(stacks(node), BLOG).services().keySet());
  }

  private boolean isUnchangedByDeploy(RenderResult.Ready ready, NodePorts node) {
    long before = require(stacks(node), BLOG).asOf();
    deploy(node, ready);
    return require(stacks(node), BLOG).asOf() == before;
  }

  @Test
  void updatesChangedService() {
    NodePorts node = manager();
    deployAndAwait(node, WEB_ONLY);
    long before = service(node, WEB).version();
    deployAndAwait(node, WEB_ONLY.replace("nothing:1", "nothing:3"));
    assertEquals("example.org/nothing:3", service(node, WEB).image());
    assertTrue(service(node, WEB).version() > before);
  }

  @Test
  void updatesServiceWhenItsConfigChanges() {
    NodePorts node = manager();
    deployAndAwait(node, webAndDb("a"));
    ServiceStatus web = service(node, WEB);
    ServiceStatus db = service(node, DB);
    deployAndAwait(node, webAndDb("b"));
    assertTrue(service(node, WEB).version() > web.version());
    assertEquals(db.content(), service(node, DB).content());
  }

  /** Swarm treats every submitted service as changed, so a completed job would run again. */
  @Test
  void leavesUnchangedServicesUntouched() {
    NodePorts node = manager();
    deployAndAwait(node, webAndDb("0"));
    AtomicInteger settings = new AtomicInteger();
    eventually(() -> {
      long before = service(node, DB).version();
      deployAndAwait(node, webAndDb(String.valueOf(settings.incrementAndGet())));
      return service(node, DB).version() == before;
    });
  }

  @Test
  void removesOmittedService() {
    NodePorts node = manager();
    deployAndAwait(node, webAndDb("a"));
    deployAndAwait(node, WEB_ONLY);
    eventually(() -> !require(stacks(node), BLOG).services().containsKey(DB));
  }

  @Test
  void removesStackIdempotentlyAndRedeploys() {
    NodePorts node = manager();
    deployAndAwait(node, webAndDb("a"));
    assertDone(() -> node.docker().remove(BLOG));
    eventually(() -> stacks(node).isEmpty());
    assertDone(() -> node.docker().remove(BLOG));
    deployAndAwait(node, webAndDb("a"));
  }

  @Test
  void rejectsMissingExternalNetwork() {
    NodePorts node = manager();
    String compose = WEB_ONLY + "networks:\n  default:\n    name: proxy\n    external: true\n";
    assertRejected(() -> node.docker().deploy(BLOG, render(compose).stack()));
    assertEquals(new TreeMap<>(), stacks(node));
  }

  @Test
  void allManagersReportTheSameStacks() {
    List<NodePorts> nodes = nodes().fresh(2);
    NodePorts first = nodes.getFirst();
    NodePorts second = nodes.getLast();
    initSwarm(first);
    var swarm = awaitKnown(first.docker()::cluster).id();
    var token = awaitKnown(() -> first.docker().joinToken(swarm, SwarmRole.MANAGER));
    enterSwarm(second, () -> second.docker().join(second.address(), first.address(), token));
    RenderResult.Ready ready = deployAndAwait(second, WEB_ONLY);
    eventually(() -> contents(first).equals(ready.services()));
    assertDone(() -> first.docker().remove(BLOG));
    eventually(() -> stacks(second).isEmpty());
  }
}
