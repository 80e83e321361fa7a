package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the error that is reported for a service with missing tasks. */
class TaskErrorsTest extends StackDaemonFixture {
  @Test
  void reportsNewestFailure() {
    String failed =
        "\"State\":\"failed\",\"Message\":\"started\",\"Err\":\"task: non-zero exit (1)\"";
    String rejected = "\"State\":\"rejected\",\"Err\":\"No such image: blog:1\"";
    assertEquals(
        Optional.of(
            "cannot pull image blog:1 (on pi2): check the image name, the registry login and the"
                + " node's network"),
        taskError(
            NO_UPDATE,
            task("blog:1", "2026-11-29T10:00:07Z", failed),
            task("blog:1", "2026-11-29T10:00:07.25Z", rejected),
            task("blog:1", "2026-11-29T10:00:08Z", "\"State\":\"preparing\"")));
    assertEquals(
        Optional.of("exited with code 1 (on pi2)"),
        taskError(NO_UPDATE, task("blog:1", "2026-11-29T10:00:07Z", failed)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "failed;task: non-zero exit (137): dockerexec: unhealthy container;exited with code 137:"
            + " health check failed (on pi2)",
        "failed;starting container failed: exec: \\\"x\\\": not found;starting container failed:"
            + " exec: \"x\": not found (on pi2)",
        "complete;;exited with code 0 (on pi2)",
        "failed;one\\nand another;one and another (on pi2)"
      })
  void simplifiesDockerErrors(String state, String error, String expected) {
    String status =
        "\"State\":\"%s\",\"Err\":\"%s\",\"ContainerStatus\":{\"ExitCode\":0}"
            .formatted(state, Objects.requireNonNullElse(error, ""));
    assertEquals(
        Optional.of(expected),
        taskError(NO_UPDATE, task("blog:1", "2026-11-29T10:00:07Z", status)));
  }

  @Test
  void taskThatEndedWithItsNodeIsNoErrorWhileItsSuccessorStarts() {
    String ended =
        task(
            "blog:1",
            "2026-11-29T10:00:07Z",
            "\"State\":\"failed\",\"Err\":\"task: non-zero exit (255)\",\"ContainerStatus\":{\"ExitCode\":255}");
    String next = task("blog:1", "2026-11-29T10:00:08Z", "\"State\":\"starting\"");

    assertEquals(Optional.empty(), taskError(NO_UPDATE, ended, next));
    assertEquals(Optional.of("exited with code 255 (on pi2)"), taskError(NO_UPDATE, ended));
  }

  @Test
  void reportsFailedPullOfTaskThatIsStillPreparing() {
    String status = "\"State\":\"preparing\",\"Err\":\"failed to resolve reference: dial tcp\"";

    Optional<String> error = taskError(NO_UPDATE, task("blog:1", "2026-11-29T10:00:07Z", status));

    assertEquals("cannot pull image blog:1 (on pi2)", error.orElseThrow().split(": ", 2)[0]);
  }

  @Test
  void unscheduledTaskHasNoNode() {
    String noSuitableNode = "no suitable node (scheduling constraints not satisfied on 3 nodes)";
    String pending = "\"State\":\"pending\",\"Message\":\"pending task scheduling\",\"Err\":\"%s\"";
    assertEquals(
        Optional.of(noSuitableNode),
        taskError(
            NO_UPDATE,
            task("blog:1", "2026-11-29T10:00:07Z", pending.formatted(noSuitableNode))
                .replace("\"NodeID\":\"node2\",", "")));
    assertEquals(
        Optional.empty(),
        taskError(NO_UPDATE, task("blog:1", "2026-11-29T10:00:07Z", pending.formatted(""))));
  }

  @Test
  void listsUnmetConstraints() {
    String noSuitableNode = "no suitable node (scheduling constraints not satisfied on 3 nodes)";
    String placement = "\"Placement\":{\"Constraints\":[\"node.labels.disk == ssd\"]}";
    assertEquals(
        Optional.of(noSuitableNode + ": node.labels.disk == ssd"),
        taskError(
            NO_UPDATE,
            task(
                    "blog:1",
                    "2026-11-29T10:00:07Z",
                    "\"State\":\"pending\",\"Err\":\"" + noSuitableNode + "\"")
                .replace("\"NodeID\":\"node2\",", "")
                .replace("\"Placement\":{}", placement)));
  }

  /** The pending task may only be waiting for its predecessor to stop. */
  @Test
  void prefersFailedTaskOverPendingTask() {
    String failed = "\"State\":\"failed\",\"Err\":\"task: non-zero exit (3)\"";
    String pending = "\"State\":\"pending\",\"Err\":\"host-mode port already in use on 1 node\"";
    assertEquals(
        Optional.of("exited with code 3 (on pi2)"),
        taskError(
            NO_UPDATE,
            task("blog:1", "2026-11-29T10:00:07Z", failed)
                + ","
                + task("blog:1", "2026-11-29T10:00:09Z", pending)));
  }

  @Test
  void ignoresFailuresOfPreviousSpec() {
    String rejected = "\"State\":\"rejected\",\"Err\":\"No such image: blog:0\"";
    assertEquals(
        Optional.empty(), taskError(NO_UPDATE, task("blog:0", "2026-11-29T10:00:07Z", rejected)));
  }

  @Test
  void forcedUpdateHasOnlyFailuresOfItsOwnTasks() {
    String forced = "\"ForceUpdate\":1";
    String updating = service(2, "{\"State\":\"updating\"}").replace("\"ForceUpdate\":0", forced);
    String failed = "\"State\":\"failed\",\"Err\":\"task: non-zero exit (255)\"";
    String task = task("blog:1", "2026-11-29T10:00:07Z", failed);

    stubTasks(task);
    assertEquals(Optional.empty(), web(updating).error());

    stubTasks(task.replace("\"Placement\":{}", forced));
    assertTrue(web(updating).error().isPresent());
  }

  @Test
  void ignoresOldFailures() {
    String failed = "\"State\":\"failed\",\"Err\":\"task: non-zero exit (1)\"";
    assertEquals(
        Optional.empty(),
        taskError(
            NO_UPDATE,
            task("blog:1", "2026-11-29T10:00:07Z", failed),
            task("blog:1", "2026-11-29T11:00:07Z", "\"State\":\"preparing\"")));
  }

  @Test
  void reportsFailureOfRolledBackSpec() {
    String rolledBack = "{\"State\":\"rollback_completed\",\"Message\":\"rollback completed\"}";
    String failed = "\"State\":\"failed\",\"Err\":\"task: non-zero exit (3)\"";
    assertEquals(
        Optional.of("exited with code 3 (on pi2)"),
        taskError(rolledBack, task("blog:2", "2026-11-29T10:00:07Z", failed)));
    assertEquals(Optional.of("rollback completed"), taskError(rolledBack));
  }

  @Test
  void reportsFailureOfRestoredSpecAfterRollback() {
    String rolledBack =
        "{\"State\":\"rollback_completed\",\"CompletedAt\":\"2026-11-29T10:00:10Z\"}";
    String failed = "\"State\":\"failed\",\"Err\":\"task: non-zero exit (%d)\"";
    assertEquals(
        Optional.of("exited with code 4 (on pi2)"),
        taskError(
            rolledBack,
            task("blog:2", "2026-11-29T10:00:07Z", failed.formatted(3)),
            task("blog:1", "2026-11-29T10:01:00Z", failed.formatted(4))));
  }

  @Test
  void truncatesToOneShortLine() {
    String status = "\"State\":\"failed\",\"Err\":\"" + "x y ".repeat(100) + "\"";
    String error =
        taskError(NO_UPDATE, task("blog:1", "2026-11-29T10:00:07Z", status)).orElseThrow();
    assertEquals(200, error.length());
    assertTrue(error.endsWith("… (on pi2)"), error);
  }
}
