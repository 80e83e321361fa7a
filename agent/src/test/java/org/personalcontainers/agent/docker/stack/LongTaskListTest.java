package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.ingress.DockerSocketProxy;
import org.personalcontainers.agent.logs.LogEndpoint;
import org.personalcontainers.core.login.LoginRoute;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;

/** Checks that the agent's packaged heap size is enough for swarm's full task history. */
@Tag("slow")
class LongTaskListTest extends StackDaemonFixture {
  /** Four global services on 50 nodes. */
  private static final int SLOTS = 200;

  private static final int HISTORY_LIMIT = 5;

  /** The number of services in a large swarm. */
  private static final int SERVICE_COUNT = 400;

  /** The number of services whose tasks are requested at once. */
  private static final int BATCH_SIZE = 50;

  /** Simulates the rest of the agent's heap usage. */
  private static final int BASELINE_HEAP_BYTES = 13 * 1024 * 1024;

  private static final String RUNNING = "\"State\":\"running\"";
  private static final String FAILED = "\"State\":\"failed\",\"Err\":\"task error\"";

  private static final String CONTAINER =
      """
      {"Image":"registry.example.org/blog:2.4.1@sha256:%1$s",
       "Labels":{"com.docker.stack.namespace":"blog","org.example.team":"web"},
       "Env":["DATABASE_HOST=db","DATABASE_NAME=blog","DATABASE_USER=blog","LANG=C.UTF-8",
         "MAIL_HOST=mail.example.org","MAIL_PORT=587","PUBLIC_URL=https://blog.example.org",
         "TZ=Europe/Berlin","UPLOAD_LIMIT=64M","WORKERS=4"],
       "Privileges":{"CredentialSpec":null,"SELinuxContext":null},"StopGracePeriod":10000000000,
       "Mounts":[{"Type":"bind","Source":"/mnt/volume/blog/data","Target":"/var/lib/blog"},
         {"Type":"bind","Source":"/mnt/volume/blog/themes","Target":"/srv/themes","ReadOnly":true}],
       "Healthcheck":{"Test":["CMD-SHELL","wget -q --spider http://localhost:8080 || exit 1"],
         "Interval":10000000000,"Timeout":5000000000,"Retries":3},"DNSConfig":{},
       "Secrets":[{"File":{"Name":"password","UID":"0","GID":"0","Mode":292},
         "SecretID":"3pz0tx4xgzdq9frxq5dqfjyzc","SecretName":"blog_password-0a1b2c3d4e5f"}],
       "Configs":[{"File":{"Name":"/etc/blog.conf","UID":"0","GID":"0","Mode":292},
         "ConfigID":"8ug1v0r1kqk5lxkcvhsg4ok9q","ConfigName":"blog_settings-0a1b2c3d4e5f"}],
       "Isolation":"default"}
      """
          .formatted("0".repeat(64));

  private static final String REST_OF_SPEC =
      """
      "Resources":{"Limits":{"MemoryBytes":268435456},"Reservations":{"MemoryBytes":67108864}},
      "RestartPolicy":{"Condition":"any","Delay":0,"MaxAttempts":0},"ForceUpdate":0,
      "Networks":[{"Target":"q1c5o6xw1hhnv1a0zfc1ai7n2","Aliases":["web"]},
        {"Target":"w7ph3yn2xh5kz2xk2vgoj6mhe","Aliases":["web"]}],
      "Placement":{"Platforms":[{"Architecture":"amd64","OS":"linux"},
        {"Architecture":"arm64","OS":"linux"}]}
      """;

  private static final String ATTACHMENT =
      """
      {"Network":{"ID":"q1c5o6xw1hhnv1a0zfc1ai7n2","Version":{"Index":1342},
         "CreatedAt":"2026-11-02T10:00:00.123456789Z","UpdatedAt":"2026-11-02T10:00:00.123456789Z",
         "Spec":{"Name":"blog_default","Labels":{"com.docker.stack.namespace":"blog"},
           "DriverConfiguration":{"Name":"overlay"},"Scope":"swarm",
           "IPAMOptions":{"Driver":{"Name":"default"},"Configs":[{"Subnet":"10.0.3.0/24"}]}},
         "DriverState":{"Name":"overlay",
           "Options":{"com.docker.network.driver.overlay.vxlanid_list":"4099"}},
         "IPAMOptions":{"Driver":{"Name":"default"},
           "Configs":[{"Subnet":"10.0.3.0/24","Gateway":"10.0.3.1"}]}},
       "Addresses":["10.0.3.17/24"]}
      """;

  /** Sends the requests one after the other. */
  static final class SequentialProbe {
    public static void main(String[] socket) throws InterruptedException {
      byte[] baseline = new byte[BASELINE_HEAP_BYTES];
      try {
        Path docker = Path.of(socket[0]);
        Duration timeout = Duration.ofMinutes(1);
        StackInspector inspector =
            new StackInspector(
                new DockerApiClient(docker, timeout), timeout, _ -> Optional.empty());
        System.out.print(inspector.inspect(JsonNodeFactory.instance.arrayNode()));
        System.out.print(failedTaskLogs(docker));
      } finally {
        Reference.reachabilityFence(baseline);
      }
    }

    private static String failedTaskLogs(Path docker) throws InterruptedException {
      Map<String, String> query = Map.of("stack", "blog", "services", "web", "failed", "true");
      RemotePeer operator = new RemotePeer.LocalUser("root", "root");
      ServerResponse response =
          new LogEndpoint(docker, new ReentrantLock())
              .route()
              .handle(
                  new ServerRequest(
                      "GET", "/v1/logs", new TreeMap<>(query), new byte[0], operator));
      return new String(response.body(), StandardCharsets.UTF_8);
    }
  }

  /** Sends all requests concurrently that occur during a deployment while a node is down. */
  static final class ConcurrentProbe {
    private static final int ROUNDS = 5;

    public static void main(String[] socket) throws Exception {
      byte[] baseline = new byte[BASELINE_HEAP_BYTES];
      List<Callable<String>> readers = readers(Path.of(socket[0]));
      try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
        for (int round = 0; round < ROUNDS; round++) {
          List<String> output = new ArrayList<>();
          for (Future<String> response : executor.invokeAll(readers)) {
            output.add(response.get());
          }
          System.out.println(output);
        }
      } finally {
        Reference.reachabilityFence(baseline);
      }
    }

    private static List<Callable<String>> readers(Path docker) {
      Lock largeResponseLock = new ReentrantLock(true);
      Duration timeout = Duration.ofMinutes(1);
      StackInspector inspector =
          new StackInspector(
              new DockerApiClient(docker, timeout, largeResponseLock),
              timeout,
              _ -> Optional.empty());
      return List.of(
          () -> "inspected " + serviceCount(inspector),
          () -> "counted " + inspector.taskCounts().ifKnown().orElseThrow().size(),
          () -> "proxy returned " + routes(docker, largeResponseLock).status());
    }

    private static int serviceCount(StackInspector inspector) {
      ArrayNode notReadyNodes = JsonNodeFactory.instance.arrayNode();
      notReadyNodes.addObject();
      StackStatus blog =
          inspector.inspect(notReadyNodes).ifKnown().orElseThrow().get(new StackName("blog"));
      return Objects.requireNonNull(blog).services().size();
    }

    private static ServerResponse routes(Path docker, Lock largeResponseLock)
        throws InterruptedException {
      DockerSocketProxy proxy =
          DockerSocketProxy.forDaemon(
              docker,
              largeResponseLock,
              () -> {
                throw new IllegalStateException("no other agent should be contacted");
              },
              () -> RevokedKeys.NONE,
              () -> LoginRoute.PLACEHOLDER);
      RemotePeer traefik = new RemotePeer.LocalUser("root", "root");
      return proxy.handle(
          new ServerRequest("GET", "/services", new TreeMap<>(), new byte[0], traefik));
    }
  }

  private static String fullTask(int slot, String desired, String status) {
    return task("blog:1", "2026-11-29T10:00:07.123456789Z", status)
        .replace(container("blog:1"), CONTAINER)
        .replace("\"Placement\":{}", REST_OF_SPEC)
        .replace("\"node2\",\"Slot\":1", "\"node" + slot + "\"")
        .replace(
            "\"DesiredState\":\"shutdown\"",
            "\"DesiredState\":\"%s\",\"NetworksAttachments\":[%s,%s],\"Volumes\":null"
                .formatted(desired, ATTACHMENT, ATTACHMENT));
  }

  /** The task in the first slot is waiting to restart, so swarm does not count it. */
  private static String tasksAt(int slot) {
    String newest =
        slot == 0
            ? fullTask(slot, "ready", "\"State\":\"ready\"")
            : fullTask(slot, "running", RUNNING);
    return newest + ("," + fullTask(slot, "shutdown", FAILED)).repeat(HISTORY_LIMIT);
  }

  private static String tasks(int slots) {
    return IntStream.range(0, slots)
        .mapToObj(LongTaskListTest::tasksAt)
        .collect(Collectors.joining(",", "[", "]"));
  }

  /** Sends one chunk without Content-Length, as Docker does. */
  private void stubChunked(String request, String json) {
    String head = "HTTP/1.1 200 OK\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n";
    daemon.stubRaw(request, head + "%x\r\n%s\r\n0\r\n\r\n".formatted(json.length(), json));
  }

  @Test
  void parsesTaskHistoryWithinAgentHeap() throws Exception {
    int counted = SLOTS - 1;
    String service = service("blog_web", "{\"Global\":{}}", counted, counted, 0, NO_UPDATE);
    daemon.stub(SERVICES, 200, "[" + service.replace(container("blog:1"), CONTAINER) + "]");
    String tasks = tasks(SLOTS);
    for (String filter : List.of("id-blog_web", "blog_web")) {
      stubChunked("GET /tasks?filters=" + encoded("{\"service\":[\"" + filter + "\"]}"), tasks);
    }
    String output = runInSmallHeap(SequentialProbe.class);
    assertTrue(output.contains("desired=" + SLOTS + ", running=" + counted), output);
    assertTrue(output.contains("task error"), output);
    assertTrue(daemon.requests().getLast().startsWith("GET /tasks/t/logs?"), output);
  }

  /** Includes a previous spec, as after any update. */
  private static String fullService(String id) {
    String task = "\"TaskTemplate\":{\"ContainerSpec\":" + CONTAINER + "," + REST_OF_SPEC + "}";
    return service("blog_" + id, REPLICATED, 2, 2, 0, NO_UPDATE)
        .replace("id-blog_" + id, id)
        .replace("\"com.docker.stack.image\":\"blog:1\"", "\"traefik.enable\":\"true\"")
        .replace(container("blog:1"), CONTAINER)
        .replace("\"RestartPolicy\":{\"Condition\":\"any\"},\"ForceUpdate\":0", REST_OF_SPEC)
        .replace("\"UpdateStatus\":", "\"PreviousSpec\":{" + task + "},\"UpdateStatus\":");
  }

  private static String fullServices(List<String> ids) {
    return ids.stream()
        .map(LongTaskListTest::fullService)
        .collect(Collectors.joining(",", "[", "]"));
  }

  private void stubTaskBatch(String extraFilter, List<String> services) {
    String ids = String.join("\",\"", services);
    stubChunked(
        "GET /tasks?filters=" + encoded("{" + extraFilter + "\"service\":[\"" + ids + "\"]}"),
        tasks(BATCH_SIZE));
  }

  /**
   * Each reader limits its own response, and together they must fit. Only the proxy has a deadline
   * of a few seconds, which a slow machine does not meet in every round.
   */
  @Test
  void concurrentReadersFitInAgentHeap() throws Exception {
    List<String> ids =
        IntStream.range(0, SERVICE_COUNT).mapToObj(number -> "web" + number).toList();
    stubChunked(SERVICES, fullServices(ids));
    ids.stream()
        .gather(Gatherers.windowFixed(BATCH_SIZE))
        .forEach(batch -> stubTaskBatch("", batch));
    List<String> exposed = ids.subList(0, BATCH_SIZE);
    stubChunked(
        "GET /services?filters=" + encoded("{\"label\":[\"traefik.enable\"]}"),
        fullServices(exposed));
    stubChunked("GET /networks?filters=" + encoded("{\"scope\":[\"swarm\"]}"), "[]");
    stubTaskBatch("\"desired-state\":[\"running\"],", exposed);
    String output = runInSmallHeap(ConcurrentProbe.class);
    String expectedPrefix = "[inspected 400, counted 400, proxy returned ";
    assertEquals(
        ConcurrentProbe.ROUNDS,
        output.lines().filter(line -> line.startsWith(expectedPrefix)).count(),
        output);
    assertTrue(output.contains(expectedPrefix + "200]"), output);
  }

  private String runInSmallHeap(Class<?> mainClass) throws IOException, InterruptedException {
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmn3m",
                "-Xmx32m",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                mainClass.getName(),
                directory.resolve("docker.sock").toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertTrue(process.waitFor(1, TimeUnit.MINUTES));
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }
}
