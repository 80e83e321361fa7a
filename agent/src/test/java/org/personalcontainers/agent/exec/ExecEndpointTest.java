package org.personalcontainers.agent.exec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.workload.AgentExecRequest;
import org.personalcontainers.core.api.workload.ExecEvent;
import org.personalcontainers.core.api.workload.ExecInput;
import org.personalcontainers.core.api.workload.ExecRequest;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.StreamedResponse;

/** Uses a fake Docker daemon. Each test reads and writes the streams of the process itself. */
@Timeout(120)
class ExecEndpointTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String CONTAINER = "abcdef012345";
  private static final String EXITED = "{\"Running\":false,\"ExitCode\":7,\"Pid\":4711}";

  @TempDir Path directory;
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private final Map<String, String> dockerRequests = new ConcurrentHashMap<>();
  private final BlockingQueue<SocketChannel> processes = new LinkedBlockingQueue<>();
  private final BlockingQueue<Integer> hungUp = new LinkedBlockingQueue<>();
  private volatile String labels =
      "\"com.docker.swarm.task.id\":\"t1\",\"com.docker.stack.namespace\":\"blog\"";
  private volatile String execState = "{\"Running\":true,\"Pid\":4711}";

  @AfterEach
  void close() throws Exception {
    while (!resources.isEmpty()) {
      resources.pop().close();
    }
  }

  @Test
  void copiesBinaryStreamsAndReportsExitCode() throws Exception {
    BoundedHttpClient agent = agent(TIMEOUT, TIMEOUT);
    StreamedResponse events = start(agent, "s", false);
    assertEquals(new ExecEvent.Started("s"), next(events));
    SocketChannel process = processes.take();
    byte[] data = new byte[50_000];
    new Random(1).nextBytes(data);

    assertTrue(accepted(agent, ExecInput.Stdin.of(data)));
    assertTrue(accepted(agent, new ExecInput.Eof()));
    assertArrayEquals(data, Channels.newInputStream(process).readAllBytes());
    writeFrame(process, 1, data);
    writeFrame(process, 2, new byte[] {'!'});
    execState = EXITED;
    process.close();

    ByteArrayOutputStream stdout = new ByteArrayOutputStream();
    while (stdout.size() < data.length) {
      ExecEvent.Output output = assertInstanceOf(ExecEvent.Output.class, next(events));
      assertEquals(StackLogs.Stream.STDOUT, output.stream());
      stdout.writeBytes(output.bytes());
    }
    assertArrayEquals(data, stdout.toByteArray());
    assertEquals(ExecEvent.Output.of(StackLogs.Stream.STDERR, new byte[] {'!'}), next(events));
    assertEquals(new ExecEvent.Exited(7), next(events));
    assertEquals(List.of(), List.copyOf(hungUp));
    assertEquals(404, send(agent, new ExecInput.KeepAlive()).status());
  }

  @Test
  void passesOptionsAndSizesToTerminal() throws Exception {
    BoundedHttpClient agent = agent(TIMEOUT, TIMEOUT);
    StreamedResponse events = start(agent, "s", true);
    assertEquals(new ExecEvent.Started("s"), next(events));
    SocketChannel process = processes.take();
    resources.push(process);

    process.write(ByteBuffer.wrap(new byte[] {1}));
    assertEquals(ExecEvent.Output.of(StackLogs.Stream.STDOUT, new byte[] {1}), next(events));
    assertTrue(accepted(agent, new ExecInput.Resize(50, 132)));
    assertTrue(accepted(agent, new ExecInput.Eof()));

    assertEquals(4, Channels.newInputStream(process).read(), "Ctrl-D");
    assertTrue(dockerRequests.containsKey("/exec/e1/resize?h=50&w=132"), "" + dockerRequests);
    assertEquals(
        """
        {"AttachStdin":true,"AttachStdout":true,"AttachStderr":true,"Tty":true,"Cmd":["sh"],\
        "Env":["A=1"],"User":"www","WorkingDir":"/srv","ConsoleSize":[24,80]}\
        """,
        dockerRequests.get("/containers/" + CONTAINER + "/exec"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"com.docker.stack.namespace\":\"blog\"",
        "\"com.docker.swarm.task.id\":\"t1\",\"com.docker.stack.namespace\":\"core\""
      })
  void rejectsContainerThatIsNoTaskOfTheStack(String otherLabels) throws Exception {
    labels = otherLabels;
    ExecEvent event = next(start(agent(TIMEOUT, TIMEOUT), "s", false));

    assertEquals(
        "cannot start the command: the container is not a task of stack \"blog\"",
        assertInstanceOf(ExecEvent.Failed.class, event).error().message());
    assertEquals(1, dockerRequests.size());
  }

  @Test
  void hangsUpWhenClientDisconnects() throws Exception {
    StreamedResponse events = start(agent(TIMEOUT, TIMEOUT), "s", false);
    assertEquals(new ExecEvent.Started("s"), next(events));
    events.close();

    assertEquals(4711, hungUp.take());
  }

  @Test
  void hangsUpWhenClientSendsNoKeepAlive() throws Exception {
    StreamedResponse events = start(agent(TIMEOUT, Duration.ZERO), "s", false);
    assertEquals(new ExecEvent.Started("s"), next(events));

    assertEquals(ErrorCode.REQUEST_TIMEOUT, errorCode(next(events)));
    assertEquals(4711, hungUp.take());
  }

  @Test
  void stopsAcceptingInputThatTheCommandDoesNotRead() throws Exception {
    BoundedHttpClient agent = agent(Duration.ZERO, TIMEOUT);
    assertEquals(new ExecEvent.Started("s"), next(start(agent, "s", false)));
    ExecInput chunk = ExecInput.Stdin.of(new byte[ExecInput.Stdin.MAX_BYTES]);

    boolean accepted = true;
    for (int i = 0; i < 100 && accepted; i++) {
      accepted = accepted(agent, chunk);
    }

    assertFalse(accepted);
  }

  @Test
  void limitsSessionsAndFreesEndedOnes() throws Exception {
    BoundedHttpClient agent = agent(TIMEOUT, TIMEOUT);
    StreamedResponse first = start(agent, "first", false);
    assertInstanceOf(ExecEvent.Started.class, next(first));
    for (int i = 1; i < ExecEndpoint.MAX_SESSIONS; i++) {
      assertInstanceOf(ExecEvent.Started.class, next(start(agent, "s" + i, false)));
    }
    assertEquals(ErrorCode.RATE_LIMITED, errorCode(next(start(agent, "extra", false))));

    processes.take().close();
    assertEquals(ErrorCode.CONFLICT, errorCode(next(first)), "the process has no exit code");

    assertInstanceOf(ExecEvent.Started.class, next(start(agent, "extra", false)));
  }

  private static ErrorCode errorCode(ExecEvent event) {
    return assertInstanceOf(ExecEvent.Failed.class, event).error().code();
  }

  private BoundedHttpClient agent(Duration inputTimeout, Duration clientTimeout)
      throws IOException {
    Path dockerSocket = directory.resolve("docker.sock");
    ServerSocketChannel docker = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    resources.push(docker.bind(UnixDomainSocketAddress.of(dockerSocket)));
    Thread.startVirtualThread(() -> serveDocker(docker));
    ExecEndpoint endpoint =
        new ExecEndpoint(
            dockerSocket, new ExecEndpoint.Timeouts(inputTimeout, clientTimeout), hungUp::add);
    Path socket = directory.resolve("agent.sock");
    resources.push(
        BoundedHttpServer.unix(
            socket,
            PosixFilePermissions.fromString("rw-------"),
            ServerLimits.forDaemon(),
            request ->
                request.path().equals("/input")
                    ? AgentRoute.of(AgentEndpoints.SEND_EXEC_INPUT, endpoint::input).handle(request)
                    : new AgentRoute(AgentEndpoints.EXEC, endpoint::start).handle(request)));
    BoundedHttpClient client = BoundedHttpClient.unix(socket);
    resources.push(client);
    return client;
  }

  private StreamedResponse start(BoundedHttpClient agent, String session, boolean tty)
      throws IOException {
    ExecRequest.Command command =
        new ExecRequest.Command(
            List.of("sh"),
            true,
            tty,
            Optional.of(new ExecInput.Resize(24, 80)),
            Optional.of("www"),
            Optional.of("/srv"),
            List.of("A=1"));
    byte[] body =
        JsonCodec.of(AgentExecRequest.class)
            .write(new AgentExecRequest(session, new StackName("blog"), CONTAINER, command));
    StreamedResponse events = agent.stream("POST", "/start", Map.of(), body, TIMEOUT);
    resources.push(events);
    return events;
  }

  /** Skips keep-alive events. */
  private static ExecEvent next(StreamedResponse events) throws IOException {
    while (true) {
      String line = events.readLine(TIMEOUT).orElseThrow();
      if (line.startsWith("data: ") && !line.contains("\"keep-alive\"")) {
        return JsonCodec.of(ExecEvent.class).read(line.substring(6).getBytes(ISO_8859_1));
      }
    }
  }

  private static ClientResponse send(BoundedHttpClient agent, ExecInput input) throws IOException {
    return agent.call(
        "POST", "/input?session=s", JsonCodec.of(ExecInput.class).write(input), TIMEOUT);
  }

  private static boolean accepted(BoundedHttpClient agent, ExecInput input) throws IOException {
    return JsonCodec.of(ExecInput.Result.class).read(send(agent, input).body()).accepted();
  }

  private static void writeFrame(SocketChannel process, int type, byte[] data) throws IOException {
    process.write(
        ByteBuffer.allocate(8 + data.length)
            .putInt(type << 24)
            .putInt(data.length)
            .put(data)
            .flip());
  }

  private void serveDocker(ServerSocketChannel docker) {
    while (docker.isOpen()) {
      try {
        respond(docker.accept());
      } catch (IOException e) {
        // The test has ended.
      }
    }
  }

  private void respond(SocketChannel client) throws IOException {
    InputStream in = Channels.newInputStream(client);
    StringBuilder head = new StringBuilder();
    for (int next; head.indexOf("\r\n\r\n") < 0; head.append((char) next)) {
      if ((next = in.read()) < 0) {
        throw new IOException("incomplete request");
      }
    }
    String path = head.toString().split(" ", -1)[1].replaceFirst("/v[0-9.]+", "");
    int length = Integer.parseInt(head.toString().replaceAll("(?s).*Length: (\\d+).*", "$1"));
    dockerRequests.put(path, new String(in.readNBytes(length), ISO_8859_1));
    String body =
        switch (path) {
          case "/containers/" + CONTAINER + "/json" ->
              "{\"Id\":\"" + CONTAINER + "\",\"Config\":{\"Labels\":{" + labels + "}}}";
          case "/containers/" + CONTAINER + "/exec" -> "{\"Id\":\"e1\"}";
          case "/exec/e1/json" -> execState;
          default -> "";
        };
    client.write(ISO_8859_1.encode("HTTP/1.1 200 OK\r\n\r\n" + body));
    if (path.equals("/exec/e1/start")) {
      processes.add(client);
    } else {
      client.close();
    }
  }
}
