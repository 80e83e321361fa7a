package org.personalcontainers.agent.docker.stack;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.StackName;

/** Tests which node a service with node-local data is pinned to. */
class LocalDataPlacementTest extends StackDaemonFixture {
  private static final String FILTER =
      "?filters=" + encoded("{\"label\":[\"com.docker.stack.namespace=blog\"]}");
  private static final ServiceName WEB = new ServiceName("web");
  private static final String ANYWHERE = "{mode: replicated}";
  private static final String ON_PI1 = "node.hostname == pi1";
  private static final String ON_OLDEST = "node.hostname == server.lan";
  private static final String PINNED = "\"Placement\":{\"Constraints\":[\"" + ON_PI1 + "\"]}";

  /** The oldest node is not the first by name, as in a cluster that has grown. */
  @BeforeEach
  void stubTwoNodes() {
    stubOldestNode("manager", "active", "ready");
  }

  private void stubOldestNode(String role, String availability, String state) {
    daemon.stub(
        "GET /nodes",
        200,
        """
        [{"ID":"n1","CreatedAt":"2026-11-29T12:00:00Z","Description":{"Hostname":"pi1"},
          "Spec":{"Role":"manager","Availability":"active"},"Status":{"State":"ready"}},
         {"ID":"n2","CreatedAt":"2026-11-29T10:00:00.5Z","Description":{"Hostname":"server.lan"},
          "Spec":{"Role":"%s","Availability":"%s"},"Status":{"State":"%s"}}]
        """
            .formatted(role, availability, state));
  }

  private static String runningTask(String node, String desiredState) {
    return """
    {"ServiceID":"id-blog_web","NodeID":"%s","DesiredState":"%s","Status":{"State":"running"}}
    """
        .formatted(node, desiredState);
  }

  private static String failedTask(String node, String time, String container) {
    return """
    {"ServiceID":"id-blog_web","NodeID":"%s","CreatedAt":"%s","DesiredState":"shutdown",
     "Status":{"State":"failed","ContainerStatus":{"ContainerID":"%s"}}}
    """
        .formatted(node, time, container);
  }

  /** Returns the constraints that the service is deployed with. */
  private List<String> constraints(String deploy, String services, String... tasks) {
    daemon
        .stub("GET /services" + FILTER, 200, "[" + services + "]")
        .stub("GET /tasks" + FILTER, 200, "[" + String.join(",", tasks) + "]");
    String compose = "services: {web: {image: blog, deploy: " + deploy + "}}";
    RenderedStack stack = new RenderedStack(compose, new TreeMap<>(), new TreeMap<>());
    RenderedStack pinned =
        docker.pinToLocalData(new StackName("blog"), stack, Set.of(WEB)).ifKnown().orElseThrow();
    ComposeParseResult.Parsed parsed =
        assertInstanceOf(
            ComposeParseResult.Parsed.class,
            ComposeYaml.parse("-", pinned.compose(), VariableValues.NONE));
    return requireNonNull(parsed.file().services().get(WEB)).metadata().constraints();
  }

  @Test
  void pinsNewServiceToOldestNode() {
    assertEquals(List.of(ON_OLDEST), constraints(ANYWHERE, ""));
  }

  /** On another node its directories would be missing, or it would never start. */
  @Test
  void pinsNewServiceToSchedulableManager() {
    stubOldestNode("worker", "active", "ready");
    assertEquals(List.of(ON_PI1), constraints(ANYWHERE, ""));
    stubOldestNode("manager", "drain", "ready");
    assertEquals(List.of(ON_PI1), constraints(ANYWHERE, ""));
    stubOldestNode("manager", "active", "down");
    assertEquals(List.of(ON_PI1), constraints(ANYWHERE, ""));
  }

  @Test
  void addsNoConstraintOnSingleNode() {
    stubNode("ready");
    assertEquals(List.of(), constraints(ANYWHERE, ""));
  }

  @Test
  void pinsRunningServiceToItsNode() {
    String service = service(1, NO_UPDATE);
    assertEquals(
        List.of(ON_PI1),
        constraints(
            ANYWHERE, service, runningTask("n1", "running"), runningTask("n2", "shutdown")));
    assertEquals(List.of(ON_PI1), constraints(ANYWHERE, service, runningTask("n1", "shutdown")));
  }

  /** The stack may be being redeployed precisely because the service fails. */
  @Test
  void pinsFailingServiceToNodeOfLastContainer() {
    assertEquals(
        List.of(ON_PI1),
        constraints(
            ANYWHERE,
            service(0, NO_UPDATE),
            failedTask("n2", "2026-11-29T13:00:00Z", "c1"),
            failedTask("n1", "2026-11-29T13:00:00.5Z", "c2"),
            failedTask("n2", "2026-11-29T14:00:00Z", "")));
  }

  @Test
  void keepsExistingPinWithoutTasks() {
    assertEquals(
        List.of(ON_PI1),
        constraints(ANYWHERE, service(0, NO_UPDATE).replace("\"ForceUpdate\":0", PINNED)));
  }

  /** Otherwise a failed update would roll back to a spec that can start on any node. */
  @Test
  void pinsRunningServiceBeforeUpdate() {
    constraints(ANYWHERE, service(1, NO_UPDATE), runningTask("n1", "running"));
    String spec = daemon.body("POST /services/id-blog_web/update?version=41");
    assertTrue(spec.contains(PINNED), spec);
    assertTrue(spec.contains("\"Image\":\"blog:1\""), spec);
  }

  @Test
  void unpinsOnlyServiceThatItPinned() {
    String update = "POST /services/id-blog_web/update?version=41";
    constraints(ANYWHERE, service(1, NO_UPDATE), runningTask("n1", "running"));
    String pinned = daemon.body(update);
    String service = "{\"ID\":\"id-blog_web\",\"Version\":{\"Index\":41},\"Spec\":%s}";

    daemon.stub(
        "GET /services/blog_web",
        200,
        service.formatted(pinned.replace("pinned-to-files", "other")));
    docker.unpin(new StackName("blog"), WEB);
    assertEquals(pinned, daemon.body(update));

    daemon.stub("GET /services/blog_web", 200, service.formatted(pinned));
    docker.unpin(new StackName("blog"), WEB);
    assertEquals(
        pinned
            .replace("\"" + ON_PI1 + "\"", "")
            .replace(",\"org.personalcontainers.pinned-to-files\":\"true\"", ""),
        daemon.body(update));
  }

  @Test
  void doesNotUpdatePinnedUpdatingOrJobService() {
    String running = runningTask("n1", "running");
    constraints(ANYWHERE, service(1, NO_UPDATE).replace("\"ForceUpdate\":0", PINNED), running);
    constraints(ANYWHERE, service(1, "{\"State\":\"updating\"}"), running);
    constraints(ANYWHERE, service("blog_web", JOB, 1, 1, 0, NO_UPDATE), running);
    assertTrue(daemon.requests().stream().noneMatch(request -> request.startsWith("POST")));
  }

  @Test
  void doesNotPinServiceRunningOnSeveralNodes() {
    assertEquals(
        List.of(),
        constraints(
            ANYWHERE,
            service(2, NO_UPDATE),
            runningTask("n1", "running"),
            runningTask("n2", "running")));
  }

  @Test
  void doesNotPinServiceThatNeedsSeveralNodes() {
    String port = ", ports: [{target: 80, published: 80, mode: host}]";
    assertEquals(List.of(), constraints("{mode: global}", ""));
    assertEquals(List.of(), constraints("{replicas: 2}" + port, ""));
    assertEquals(
        List.of(), constraints("{replicas: 2, placement: {max_replicas_per_node: 1}}", ""));
    assertEquals(List.of(ON_OLDEST), constraints("{replicas: 1}" + port, ""));
    assertEquals(List.of(ON_OLDEST), constraints("{replicas: 2}", ""));
  }

  @Test
  void respectsNodeConstraintAndExtendsRoleConstraint() {
    String template = "{placement: {constraints: [%s]}}";
    assertEquals(List.of(ON_PI1), constraints(template.formatted(ON_PI1), ""));
    assertEquals(
        List.of("node.role == manager", ON_OLDEST),
        constraints(template.formatted("node.role == manager"), ""));
    assertEquals(
        List.of("node.role == worker"), constraints(template.formatted("node.role == worker"), ""));
  }
}
