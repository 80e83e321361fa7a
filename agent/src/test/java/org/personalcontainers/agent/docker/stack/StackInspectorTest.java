package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.agent.docker.DockerEngine;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/** Tests reading the status of stacks. */
class StackInspectorTest extends StackDaemonFixture {
  @Test
  void healthyStacksNeedOneRequest() {
    ServiceStatus expected =
        ServiceStatus.builder("blog:1")
            .content(Optional.of(new ContentHash(CONTENT)))
            .desired(2)
            .running(2)
            .version(41)
            .replicas(Optional.of(2))
            .scheduling(new ServiceStatus.Scheduling(List.of(), 0, true))
            .build();
    assertEquals(expected, web(service(2, NO_UPDATE)));
    assertEquals(4, daemon.requests().size());
  }

  private static String activeTask(int number, String status) {
    return task("blog:1", "2026-11-29T10:00:07Z", status)
        .replace("\"NodeID\":\"node2\",\"Slot\":1", "\"Slot\":" + number)
        .replace("\"DesiredState\":\"shutdown\"", "\"DesiredState\":\"running\"");
  }

  /** Swarm counts the last reported tasks of that node for a day. */
  @Test
  void doesNotCountTasksOnDeadNode() {
    stubNode("down");
    stubTasks(
        task("blog:1", "2026-11-29T10:00:07Z", "\"State\":\"running\""),
        activeTask(1, "\"State\":\"pending\",\"Err\":\"no suitable node\""),
        activeTask(2, "\"State\":\"running\""));
    ServiceStatus web = web(service(2, NO_UPDATE));
    assertEquals(2, web.desired());
    assertEquals(1, web.running());
    assertEquals(Optional.of("no suitable node"), web.error().map(TaskError::message));
  }

  @Test
  void reportsNodeToWhichUnscheduledTaskIsPinned() {
    stubNode("down");
    stubTasks(
        activeTask(
                1,
                "\"State\":\"pending\",\"Err\":\"no suitable node (1 node not available for new tasks)\"")
            .replace(
                "\"Placement\":{}", "\"Placement\":{\"Constraints\":[\"node.hostname == pi3\"]}"));
    TaskError error = web(service(1, NO_UPDATE)).error().orElseThrow();
    assertEquals(TaskError.Cause.NODE_UNAVAILABLE, error.cause());
    assertEquals(Optional.of(new NodeName("pi3")), error.node());
  }

  /** Any of the services may have had a task on that node. */
  @Test
  void checksAllServicesWhileNodeIsDown() {
    stubNode("down");
    List<String> names = IntStream.range(0, 51).mapToObj(number -> "blog_web" + number).toList();
    String last = activeTask(1, "\"State\":\"pending\"").replace("id-blog_web", "id-blog_web50");
    daemon
        .stub(tasksOf(names.subList(0, 50)), 200, "[]")
        .stub(tasksOf(names.subList(50, 51)), 200, "[" + last + "]");
    StackStatus blog =
        observeStack(
            names.stream()
                .map(name -> service(name, REPLICATED, 1, 1, 0, NO_UPDATE))
                .toArray(String[]::new));
    assertEquals(51, blog.services().size());
    assertEquals(1, running(blog, "web49"));
    assertEquals(0, running(blog, "web50"));
  }

  private static String tasksOf(List<String> services) {
    return "GET /tasks?filters="
        + encoded("{\"service\":[\"id-" + String.join("\",\"id-", services) + "\"]}");
  }

  private static int running(StackStatus stack, String service) {
    return Objects.requireNonNull(stack.services().get(new ServiceName(service))).running();
  }

  @Test
  void usesSwarmCountsAfterTimeout() {
    daemon.stub(SERVICES, 200, "[" + service(1, NO_UPDATE) + "]");
    StackInspector noTimeLeft =
        new StackInspector(daemon.client(), Duration.ZERO, _ -> Optional.empty());
    SortedMap<StackName, StackStatus> status =
        noTimeLeft.inspect(JsonNodeFactory.instance.arrayNode()).ifKnown().orElseThrow();
    assertEquals(1, running(Objects.requireNonNull(status.get(new StackName("blog"))), "web"));
    assertEquals(List.of(SERVICES), daemon.requests());
  }

  /** After 4 s the probe times out, and the whole swarm status would be unknown. */
  @Test
  void busyLockMakesOnlyStacksUnknown() {
    AtomicLong waited = new AtomicLong();
    ReentrantLock busyLock =
        new ReentrantLock() {
          @Override
          public boolean tryLock(long time, TimeUnit unit) {
            waited.addAndGet(unit.toNanos(time));
            return false;
          }
        };
    docker =
        new DockerEngine(
            directory,
            directory.resolve("docker.sock"),
            (_, _, _) -> new CommandRunner.Aborted("commands are not available in this test"),
            busyLock);
    SwarmStatus status = docker.cluster().ifKnown().orElseThrow();
    assertEquals(Optional.empty(), status.stacks().ifKnown());
    assertTrue(waited.get() < Duration.ofSeconds(4).toNanos(), waited + " ns");
  }

  @Test
  void reportsNoErrorOnceTasksAreRescheduled() {
    stubNode("down");
    stubTasks(
        task("blog:1", "2026-11-29T10:00:07Z", "\"State\":\"running\""),
        task("blog:1", "2026-11-29T10:00:07Z", "\"State\":\"failed\",\"Err\":\"task error\""),
        activeTask(1, "\"State\":\"running\""),
        activeTask(2, "\"State\":\"running\""));
    ServiceStatus web = web(service(3, NO_UPDATE));
    assertEquals(2, web.running());
    assertEquals(Optional.empty(), web.error());
  }

  @Test
  void taskCountTakesOneRequestAndReflectsChanges() {
    daemon.stub(SERVICES, 200, "[" + service(1, NO_UPDATE) + "]");
    Fact<?> previous = docker.taskCounts();
    assertEquals(previous, docker.taskCounts());
    daemon.stub(SERVICES, 200, "[" + service(2, NO_UPDATE) + "]");
    assertNotEquals(previous, docker.taskCounts());
    assertEquals(3, daemon.requests().size());
  }

  private Rollout rolloutAfterChange(String previous, String update) {
    String spec =
        """
        "PreviousSpec":{"TaskTemplate":{"ContainerSpec":%s,"RestartPolicy":{"Condition":"any"},
          "ForceUpdate":0,"Placement":{"Constraints":["node.role==manager"]}}},"ServiceStatus":
        """
            .formatted(container(previous));
    return web(service(2, update).replace("\"ServiceStatus\":", spec)).rollout();
  }

  /** Until swarm reports the update, all old tasks are still running. */
  @Test
  void detectsUpdateBeforeSwarmReportsIt() {
    assertEquals(Rollout.UPDATING, rolloutAfterChange("blog:0", "null"));
    assertEquals(Rollout.STEADY, rolloutAfterChange("blog:0", "{\"State\":\"completed\"}"));
    assertEquals(Rollout.STEADY, rolloutAfterChange("blog:1", "null"));
  }

  @Test
  void swarmVersionIncludesServiceVersions() {
    daemon.stub(SERVICES, 200, "[" + service(2, NO_UPDATE) + "]");
    assertEquals(41, docker.cluster().ifKnown().orElseThrow().asOf());
  }

  @Test
  void omitsDigestFromImageName() {
    String pinned = "blog:1@sha256:" + "0".repeat(64);
    assertEquals("blog:1", web(service(2, NO_UPDATE).replace("blog:1\"", pinned + "\"")).image());
  }

  @Test
  void ignoresInvalidContentLabel() {
    String foreign = service(2, NO_UPDATE).replace(CONTENT, "v1");
    assertEquals(Optional.empty(), web(foreign).content());
  }

  @ParameterizedTest
  @CsvSource({
    "updating, UPDATING",
    "paused, PAUSED",
    "completed, STEADY",
    "rollback_started, ROLLING_BACK",
    "rollback_paused, PAUSED",
    "rollback_completed, ROLLED_BACK"
  })
  void mapsUpdateStatusToRollout(String state, Rollout rollout) {
    assertEquals(rollout, web(service(2, "{\"State\":\"" + state + "\"}")).rollout());
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 1", "0, 1, 1", "1, 0, 0"})
  void jobDesiresOnlyRemainingRuns(int completed, int running, int desired) {
    ServiceStatus job = web(service("blog_web", JOB, 1, running, completed, NO_UPDATE));
    assertEquals(desired, job.desired());
    assertEquals(running, job.running());
    assertEquals(desired == running, job.isHealthy());
  }

  /** For a global job, swarm itself reports only the remaining runs as desired. */
  @Test
  void completedGlobalJobIsHealthy() {
    assertTrue(web(service("blog_web", GLOBAL_JOB, 0, 0, 3, NO_UPDATE)).isHealthy());
    assertFalse(web(service("blog_web", GLOBAL_JOB, 1, 0, 2, NO_UPDATE)).isHealthy());
  }

  @Test
  void omitsServicesWithInvalidNames() {
    String otherStack = service("other_web", REPLICATED, 2, 2, 0, NO_UPDATE);
    String nameless = service("blog_", REPLICATED, 2, 2, 0, NO_UPDATE);
    StackStatus status = observeStack(service(2, NO_UPDATE), otherStack, nameless, "{}", "7");
    assertEquals(Set.of(new ServiceName("web")), status.services().keySet());
  }

  @Test
  void failedServiceListMakesOnlyStacksUnknown() {
    daemon.stub(SERVICES, 500, "{\"message\":\"rpc error: code = DeadlineExceeded\"}");
    SwarmStatus status = docker.cluster().ifKnown().orElseThrow();
    assertInstanceOf(Fact.Unknown.class, status.stacks());
    assertEquals(1, status.nodes().size());
  }

  @Test
  void reportsCountsWhenTasksCannotBeListed() {
    ServiceStatus web = web(service(1, NO_UPDATE));
    assertEquals(1, web.running());
    assertEquals(Optional.empty(), web.error());
  }

  @Test
  void reportsHostNameOfServiceThatAnotherToolDeployed() throws IOException {
    JsonNode service =
        DockerApiClient.JSON.readTree(
            """
            {"Spec": {"Name": "old_web", "Labels": {"com.docker.stack.namespace": "old",
              "traefik.http.routers.a.rule": "Host(`old.example.org`)"}}}
            """);

    assertEquals(
        Optional.of(
            TraefikLabels.names(
                "old_web", Map.of("traefik.http.routers.a.rule", "Host(`old.example.org`)"))),
        StackServiceJson.parse(service).orElseThrow().status().ingressNames());
  }
}
