package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.api.workload.StackTasks.TaskState;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

class StackTaskReaderTest extends StackDaemonFixture {
  private List<StackTasks.Task> read(String... tasks) throws IOException {
    daemon.stub(
        "GET /services?filters=" + encoded("{\"label\":[\"com.docker.stack.namespace=blog\"]}"),
        200,
        "[" + service(1, NO_UPDATE) + "]");
    stubTasks(tasks);
    return new StackTaskReader(daemon.client()).read(new StackName("blog")).tasks();
  }

  private static String created(String time, String status) {
    return task("blog:1@sha256:abc", time, status)
        .replace("\"Slot\":1", "\"Slot\":1,\"CreatedAt\":\"" + time + "\"");
  }

  @Test
  void listsNewestTaskFirstWithNodeContainerAndError() throws IOException {
    List<StackTasks.Task> tasks =
        read(
            created(
                "2026-11-29T10:00:00Z", "\"State\":\"failed\",\"Err\":\"task: non-zero exit (3)\""),
            created(
                "2026-11-29T10:00:05Z",
                "\"State\":\"running\",\"ContainerStatus\":{\"ContainerID\":\"c1\"}"));
    Instant time = Instant.parse("2026-11-29T10:00:05Z");
    assertEquals(
        new StackTasks.Task(
            "t",
            new ServiceName("web"),
            Optional.of(1),
            Optional.of(new NodeName("pi2")),
            "blog:1",
            TaskState.RUNNING,
            TaskState.SHUTDOWN,
            time,
            time,
            Optional.of("c1"),
            Optional.empty()),
        tasks.getFirst());
    assertEquals(Optional.of("exited with code 3"), tasks.getLast().error());
  }

  @Test
  void listsOnlyCurrentTasksOfNodeWithTheirStack() throws IOException {
    daemon.stub(
        "GET /services?filters=" + encoded("{\"label\":[\"com.docker.stack.namespace\"]}"),
        200,
        "[" + service(1, NO_UPDATE) + "]");
    daemon.stub(
        "GET /tasks?filters=" + encoded("{\"node\":[\"node2\"]}"),
        200,
        "[%s,%s]"
            .formatted(
                created("2026-11-29T10:00:00Z", "\"State\":\"failed\""),
                created("2026-11-29T10:00:05Z", "\"State\":\"running\"")));
    StackTaskReader reader = new StackTaskReader(daemon.client());

    assertEquals(
        List.of("blog RUNNING"),
        reader.read(new NodeName("pi2")).tasks().stream()
            .map(item -> item.stack() + " " + item.task().state())
            .toList());
    assertEquals(List.of(), reader.read(new NodeName("pi3")).tasks());
  }

  @Test
  void doesNotReportTaskOnDeadNodeAsRunning() throws IOException {
    stubNode("down");
    assertEquals(
        TaskState.UNKNOWN,
        read(created("2026-11-29T10:00:00Z", "\"State\":\"running\"")).getFirst().state());
  }

  @Test
  void observesReplicasOfReplicatedServicesOnly() {
    assertEquals(Optional.of(2), web(service(2, NO_UPDATE)).replicas());
    assertEquals(Optional.empty(), web(service("blog_web", JOB, 1, 1, 0, NO_UPDATE)).replicas());
  }
}
