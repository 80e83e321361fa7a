package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.TaskError;

/** Tests the detection of crash loops in the task history of a service with one replica. */
class CrashLoopTest extends StackDaemonFixture {
  private ServiceStatus observe(
      int exits, int lifetimeSeconds, int secondsSinceExit, boolean runs) {
    Instant last = Instant.now().minusSeconds(secondsSinceExit);
    List<String> tasks = new ArrayList<>();
    for (int i = 0; i < exits; i++) {
      Instant end = last.minusSeconds((long) i * lifetimeSeconds);
      String status =
          "\"State\":\"failed\",\"Err\":\"task: non-zero exit (3)\",\"ContainerStatus\":{\"ContainerID\":\"c"
              + i
              + "\"}";
      tasks.add(
          task("blog:1", end.toString(), status)
              .replace(
                  "\"Slot\"",
                  "\"CreatedAt\":\"" + end.minusSeconds(lifetimeSeconds) + "\",\"Slot\""));
    }
    tasks.add(
        task("blog:1", last.toString(), "\"State\":\"" + (runs ? "running" : "ready") + "\"")
            .replace("shutdown", "running"));
    stubTasks(tasks.toArray(String[]::new));
    return web(service("blog_web", REPLICATED, 1, runs ? 1 : 0, 0, NO_UPDATE));
  }

  @ParameterizedTest
  @CsvSource({
    "3,6,1,true",
    "3,120,100,true",
    "2,6,1,false",
    "3,6,25,false",
    "3,120,140,false",
    "4,3600,1,false"
  })
  void needsThreeEarlyAndRecentExits(int exits, int lifetime, int sinceExit, boolean expected) {
    assertEquals(expected, observe(exits, lifetime, sinceExit, false).isCrashLooping());
  }

  @Test
  void keepsWatchingServiceWhileItsContainerRuns() {
    observe(1, 6, 1, false);
    ServiceStatus running = observe(3, 6, 5, true);
    assertTrue(running.isCrashLooping());
    assertEquals(
        Optional.of("exited with code 3 (on pi2)"), running.error().map(TaskError::message));
    assertEquals(Optional.of("c0"), running.lastExit().flatMap(ServiceStatus.Exit::container));
    assertFalse(observe(3, 6, 60, true).lastExit().isPresent());
  }

  @Test
  void stopsListingTasksOfRecoveredService() {
    observe(3, 6, 1, false);
    observe(3, 6, 3600, true);
    long before = taskRequests();
    observe(3, 6, 3600, true);
    assertEquals(before, taskRequests());
  }

  private long taskRequests() {
    return daemon.requests().stream().filter(request -> request.startsWith("GET /tasks")).count();
  }
}
