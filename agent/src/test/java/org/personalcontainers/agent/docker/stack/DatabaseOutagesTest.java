package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;

/** Observes a web service that has exited three times, beside its database. */
class DatabaseOutagesTest extends StackDaemonFixture {
  private static final String FAILED = "\"State\":\"failed\",\"Err\":\"task: non-zero exit (1)\"";

  private StackStatus observe(String databaseState, int databaseAgeSeconds, String webPolicy) {
    List<String> tasks = new ArrayList<>();
    for (int age = 1; age <= 3; age++) {
      tasks.add(task("web", FAILED, age, "shutdown"));
    }
    tasks.add(task("web", "\"State\":\"ready\"", 1, "ready"));
    tasks.add(task("db", FAILED, 200, "shutdown"));
    tasks.add(task("db", "\"State\":\"" + databaseState + "\"", databaseAgeSeconds, "running"));
    daemon.stub(
        "GET /tasks?filters=" + encoded("{\"service\":[\"id-blog_web\",\"id-blog_db\"]}"),
        200,
        "[" + String.join(",", tasks) + "]");
    int running = databaseState.equals("running") ? 1 : 0;
    return observeStack(
        service("blog_web", REPLICATED, 1, 0, 0, NO_UPDATE).replace("\"any\"", webPolicy),
        service("blog_db", REPLICATED, 1, running, 0, NO_UPDATE)
            .replace(
                "\"Labels\":{", "\"Labels\":{\"" + DatabaseEngine.LABEL + "\":\"postgresql\","));
  }

  private static String task(String service, String status, int ageSeconds, String desired) {
    Instant time = Instant.now().minusSeconds(ageSeconds);
    return task("blog:1", time.toString(), status)
        .replace("blog_web", "blog_" + service)
        .replace("shutdown", desired)
        .replace("\"Slot\"", "\"CreatedAt\":\"" + time.minusSeconds(1) + "\",\"Slot\"");
  }

  private static ServiceStatus of(StackStatus stack, String service) {
    return Objects.requireNonNull(stack.services().get(new ServiceName(service)));
  }

  @Test
  void blamesNeitherServiceWhileTheDatabaseRecovers() {
    StackStatus stack = observe("starting", 100, "\"any\"");

    assertEquals(List.of(new ServiceName("db")), stack.startingDatabases());
    assertEquals(Optional.empty(), of(stack, "db").error());
    assertEquals(Optional.empty(), of(stack, "web").error());
    assertFalse(of(stack, "web").isCrashLooping());
  }

  @Test
  void forgetsTheExitsWhenTheDatabaseIsBack() {
    assertFalse(of(observe("running", 0, "\"any\""), "web").isCrashLooping());
  }

  @Test
  void reportsExitsAfterTheOutage() {
    assertTrue(of(observe("running", 100, "\"any\""), "web").isCrashLooping());
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"none\"", "\"any\",\"MaxAttempts\":3"})
  void reportsExitsOfServiceThatMayNotRestart(String policy) {
    assertTrue(of(observe("starting", 100, policy), "web").error().isPresent());
  }
}
