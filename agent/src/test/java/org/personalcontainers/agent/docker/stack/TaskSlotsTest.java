package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.core.status.TaskError;

/** Tests counting by slot, where swarm counts tasks. */
class TaskSlotsTest extends StackDaemonFixture {
  private static final String GLOBAL = "{\"Global\":{}}";
  private static final String ROLLING_BACK = "{\"State\":\"rollback_started\"}";
  private static final String RUNNING = "\"State\":\"running\"";
  private static final String WAITING =
      "\"State\":\"pending\",\"Err\":\"host-mode port already in use on 1 node\"";

  private static String taskOn(String node, String image, String desired, String status) {
    return task(image, "2026-11-29T10:00:07Z", status)
        .replace("\"node2\",\"Slot\":1", "\"" + node + "\"")
        .replace("\"DesiredState\":\"shutdown\"", "\"DesiredState\":\"" + desired + "\"");
  }

  private ServiceStatus global(int desired, int running, String update, String... tasks) {
    stubTasks(tasks);
    return web(service("blog_web", GLOBAL, desired, running, 0, update));
  }

  /** The state that swarm left after a crash during a rollback. */
  @Test
  void ignoresDuplicateTaskInSlot() {
    ServiceStatus status =
        global(
            3,
            2,
            NO_UPDATE,
            taskOn("node1", "blog:1", "running", RUNNING),
            taskOn("node1", "blog:1", "running", WAITING),
            taskOn("node2", "blog:1", "running", RUNNING));
    assertEquals(2, status.desired());
    assertEquals(2, status.running());
  }

  @Test
  void rollbackBlockedByDuplicateTaskIsComplete() {
    ServiceStatus status =
        global(
            2,
            1,
            ROLLING_BACK,
            taskOn("node1", "blog:1", "running", RUNNING),
            taskOn("node1", "blog:1", "running", WAITING));
    assertEquals(Rollout.ROLLED_BACK, status.rollout());
  }

  @Test
  void partialRollbackIsStillInProgress() {
    String[] partial = {
      taskOn("node1", "blog:1", "running", RUNNING), taskOn("node2", "blog:2", "running", RUNNING)
    };
    assertEquals(Rollout.ROLLING_BACK, global(2, 2, ROLLING_BACK, partial).rollout());
  }

  @Test
  void slotWithStoppingTaskIsDesiredButNotRunning() {
    ServiceStatus status =
        global(
            0,
            1,
            "{\"State\":\"updating\"}",
            taskOn("node1", "blog:1", "shutdown", RUNNING),
            taskOn("node1", "blog:1", "ready", "\"State\":\"ready\""));
    assertEquals(1, status.desired());
    assertEquals(0, status.running());
    assertEquals(Rollout.UPDATING, status.rollout());
  }

  /** Swarm reports 1/1, because it omits tasks that are waiting to restart. */
  @Test
  void slotWaitingForRestartIsDesired() {
    ServiceStatus status =
        global(
            1,
            1,
            NO_UPDATE,
            taskOn("node1", "blog:1", "running", RUNNING),
            taskOn("node2", "blog:1", "shutdown", "\"State\":\"failed\",\"Err\":\"task error\""),
            taskOn("node2", "blog:1", "ready", "\"State\":\"ready\""));
    assertEquals(2, status.desired());
    assertEquals(1, status.running());
    assertEquals(Optional.of("task error (on pi2)"), status.error().map(TaskError::message));
  }

  @Test
  void slotWithExhaustedRestartsIsDesired() {
    String first =
        taskOn("node1", "blog:1", "shutdown", "\"State\":\"failed\",\"Err\":\"task error\"");
    String second =
        taskOn("node1", "blog:1", "running", RUNNING).replace("\"node1\"", "\"n\",\"Slot\":2");
    stubTasks(first, second);
    ServiceStatus status = web(service(1, NO_UPDATE));
    assertEquals(2, status.desired());
    assertEquals(1, status.running());
    assertEquals(Optional.of("task error"), status.error().map(TaskError::message));
  }

  @Test
  void completedTaskIsHealthyIfRestartPolicyAllows() {
    stubTasks(taskOn("node1", "blog:1", "shutdown", "\"State\":\"complete\""));
    String oneShot = service("blog_web", REPLICATED, 1, 0, 0, NO_UPDATE);
    assertTrue(web(oneShot.replace("\"any\"", "\"on-failure\"")).isHealthy());
    assertFalse(web(oneShot).isHealthy());
  }

  @Test
  void countsReplicaSlots() {
    String first =
        taskOn("node1", "blog:1", "running", RUNNING).replace("\"node1\"", "\"n\",\"Slot\":1");
    String second =
        taskOn("node1", "blog:1", "running", WAITING).replace("\"node1\"", "\"n\",\"Slot\":2");
    stubTasks(first, second);
    ServiceStatus status = web(service(1, NO_UPDATE));
    assertEquals(2, status.desired());
    assertEquals(1, status.running());
  }
}
