package org.personalcontainers.agent.docker.stack;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.DockerEngine;
import org.personalcontainers.agent.docker.FakeDockerDaemon;
import org.personalcontainers.agent.docker.registry.DockerRegistryApi;
import org.personalcontainers.agent.docker.swarm.UnderlayInterface;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.value.StackName;

/** A fixture with a fake daemon that reports one stack in the format of a real daemon. */
public abstract class StackDaemonFixture {
  static final String SERVICES =
      "GET /services?status=true&filters="
          + encoded("{\"label\":[\"com.docker.stack.namespace\"]}");
  static final String CONTENT = "5".repeat(64);
  static final String REPLICATED = "{\"Replicated\":{\"Replicas\":2}}";
  static final String JOB = "{\"ReplicatedJob\":{\"MaxConcurrent\":1,\"TotalCompletions\":1}}";
  static final String GLOBAL_JOB = "{\"GlobalJob\":{}}";
  static final String NO_UPDATE = "{}";

  @TempDir Path directory;
  public FakeDockerDaemon daemon;
  public DockerEngine docker;

  @BeforeEach
  void setUp() throws IOException {
    daemon = new FakeDockerDaemon(directory.resolve("docker.sock"));
    docker =
        daemon.docker(
            directory,
            (_, _, _) -> new CommandRunner.Aborted("commands are not available in this test"));
    daemon
        .stub("GET /networks", 200, "[]")
        .stub("GET /swarm", 200, "{\"ID\":\"swarm\",\"Version\":{\"Index\":7}}");
    stubNode("ready");
  }

  void stubNode(String state) {
    daemon.stub(
        "GET /nodes",
        200,
        """
        [{"ID":"node2","Version":{"Index":21},"Spec":{"Role":"manager","Availability":"active"},
          "Description":{"Hostname":"pi2","Platform":{"Architecture":"aarch64"}},
          "Status":{"State":"%s","Addr":"10.0.0.2"}}]
        """
            .formatted(state));
  }

  @AfterEach
  void tearDown() throws IOException {
    daemon.close();
  }

  static StackOperations operations(
      FakeDockerDaemon daemon, Path runDirectory, CommandRunner runner, Duration removalTimeout) {
    return new StackOperations(
        daemon.client(),
        new DockerStackDeployCommand(runner, runDirectory, () -> Fact.unknown("not observed")),
        new DockerRegistryApi(daemon.client()),
        () -> Fact.known(UnderlayInterface.DEFAULT_MTU),
        removalTimeout);
  }

  public static String encoded(String filters) {
    return URLEncoder.encode(filters, StandardCharsets.UTF_8);
  }

  static String container(String image) {
    return "{\"Image\":\"" + image + "\",\"Env\":[\"A=1\"],\"Isolation\":\"default\"}";
  }

  /** Returns a service as Docker reports it, without the fields that the agent ignores. */
  static String service(
      String name, String mode, int desired, int running, int completed, String update) {
    return """
    {"ID":"id-%1$s","Version":{"Index":41},"CreatedAt":"2026-11-29T10:00:00.5Z",
     "Spec":{"Name":"%1$s","Labels":{"com.docker.stack.image":"blog:1",
       "com.docker.stack.namespace":"blog","org.personalcontainers.content":"%2$s"},
       "TaskTemplate":{"ContainerSpec":%3$s,"RestartPolicy":{"Condition":"any"},"ForceUpdate":0},
       "Mode":%4$s},
     "UpdateStatus":%5$s,
     "ServiceStatus":{"RunningTasks":%6$d,"DesiredTasks":%7$d,"CompletedTasks":%8$d}}
    """
        .formatted(name, CONTENT, container("blog:1"), mode, update, running, desired, completed);
  }

  static String service(int running, String update) {
    return service("blog_web", REPLICATED, 2, running, 0, update);
  }

  static String task(String image, String time, String status) {
    return """
    {"ID":"t","Version":{"Index":50},"ServiceID":"id-blog_web","NodeID":"node2","Slot":1,
     "Spec":{"ContainerSpec":%s,"Placement":{}},"DesiredState":"shutdown",
     "Status":{"Timestamp":"%s",%s}}
    """
        .formatted(container(image), time, status);
  }

  void stubTasks(String... tasks) {
    daemon.stub(
        "GET /tasks?filters=" + encoded("{\"service\":[\"id-blog_web\"]}"),
        200,
        "[" + String.join(",", tasks) + "]");
  }

  StackStatus observeStack(String... services) {
    daemon.stub(SERVICES, 200, "[" + String.join(",", services) + "]");
    SwarmStatus swarm = docker.cluster().ifKnown().orElseThrow();
    return Objects.requireNonNull(
        swarm.stacks().ifKnown().orElseThrow().get(new StackName("blog")));
  }

  ServiceStatus web(String service) {
    return Objects.requireNonNull(observeStack(service).services().get(new ServiceName("web")));
  }

  Optional<String> taskError(String update, String... tasks) {
    stubTasks(tasks);
    return web(service(1, update)).error().map(TaskError::message);
  }
}
