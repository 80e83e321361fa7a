package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.StackName;

/** Only changed services are sent to swarm, because it treats every update as a change. */
class PartialStackDeployTest extends StackDaemonFixture {
  private static final String FILTER =
      "?filters=" + encoded("{\"label\":[\"com.docker.stack.namespace=blog\"]}");
  private static final String REMOVE_OLD = "DELETE /services/id-blog_old";
  private static final String COMPOSE =
      """
      services:
        seed:
          image: "seed:1"
          deploy:
            mode: replicated-job
            labels:
              org.personalcontainers.content: "%1$s"
        web:
          image: "blog:1"
          deploy:
            labels:
              org.personalcontainers.content: "%1$s"
      """
          .formatted(CONTENT);

  private final String web = service(2, NO_UPDATE);
  private final String old = service("blog_old", REPLICATED, 1, 1, 0, NO_UPDATE);

  /** A job that has completed successfully. */
  private final String seed = service("blog_seed", JOB, 1, 0, 1, "null");

  private final List<String> commands = new CopyOnWriteArrayList<>();
  private StackOperations operations;
  private Set<ServiceName> deferred = Set.of();

  @BeforeEach
  void createOperations() {
    operations =
        StackDaemonFixture.operations(
            daemon,
            directory,
            (timeout, argv, input) -> {
              commands.add(String.join(" ", argv) + "\n" + input);
              return new CommandRunner.Exited(0, "", "");
            },
            StackOperations.REMOVAL_TIMEOUT);
  }

  private DaemonResult deploy(String compose, String... services) {
    daemon.stub("GET /services" + FILTER, 200, "[" + String.join(",", services) + "]");
    return operations.deploy(
        new StackName("blog"),
        new RenderedStack(compose, new TreeMap<>(), new TreeMap<>()),
        List.of(),
        deferred);
  }

  @Test
  void neitherUpdatesNorRemovesDeferredService() {
    deferred = Set.of(new ServiceName("web"));

    assertEquals(
        new DaemonResult.Done(), deploy(COMPOSE.replace(CONTENT, "b".repeat(64)), seed, web));

    assertDeployedOnly("seed", "blog");
    assertTrue(daemon.requests().stream().noneMatch(it -> it.startsWith("DELETE /services")));
  }

  private void assertDeployedOnly(String included, String excluded) {
    assertEquals(1, commands.size(), commands::toString);
    assertTrue(commands.getFirst().contains("image: \"" + included), commands::toString);
    assertFalse(commands.getFirst().contains("image: \"" + excluded), commands::toString);
    assertFalse(commands.getFirst().contains("--prune"), commands::toString);
  }

  private List<String> removed() {
    return daemon.requests().stream().filter(request -> request.startsWith("DELETE")).toList();
  }

  /** The job may have seeded a database that users have changed since. */
  @Test
  void completedJobDoesNotRerunWhenOtherServiceChanges() {
    assertEquals(
        new DaemonResult.Done(), deploy(COMPOSE, seed, web.replace(CONTENT, "6".repeat(64))));
    assertDeployedOnly("blog:1", "seed:1");
  }

  @Test
  void completedJobDoesNotRerunWhenOtherServiceIsRecreated() {
    assertEquals(new DaemonResult.Done(), deploy(COMPOSE, seed));
    assertDeployedOnly("blog:1", "seed:1");
  }

  @Test
  void updatingServiceKeepsRollbackTarget() {
    assertEquals(new DaemonResult.Done(), deploy(COMPOSE, service(1, "{\"State\":\"updating\"}")));
    assertDeployedOnly("seed:1", "blog:1");
  }

  @Test
  void removesOnlyObsoleteService() {
    daemon.stub(REMOVE_OLD, 200, "");
    assertEquals(new DaemonResult.Done(), deploy(COMPOSE, seed, web, old));
    assertEquals(List.of(REMOVE_OLD), removed());
    assertEquals(List.of(), commands);
  }

  /** A new service may need the port of the obsolete one. */
  @Test
  void deploysNothingUntilObsoleteServiceIsRemoved() {
    daemon.stub(REMOVE_OLD, 500, "{\"message\":\"no leader\"}");
    assertInstanceOf(DaemonResult.Indeterminate.class, deploy(COMPOSE, seed, old));
    assertEquals(List.of(), commands);
  }

  @Test
  void rejectsUnparsableFile() {
    assertInstanceOf(
        DaemonResult.Rejected.class,
        deploy(COMPOSE.replace("image:", "picture: x\n    image:"), seed, web, old));
    assertEquals(List.of(), removed());
    assertEquals(List.of(), commands);
  }
}
