package org.personalcontainers.manager.api;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.workload.AgentExecRequest;
import org.personalcontainers.core.api.workload.ExecEvent;
import org.personalcontainers.core.api.workload.ExecInput;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.api.workload.StackTasks.TaskState;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * An agent whose commands copy their input to standard output, and then write "!" to standard error
 * and exit with 42. It accepts only every second message, as if the command were slow. Each stack
 * has the tasks web.1 on pi1, web.2 on pi2, and a failed task of db.
 */
public final class FakeExecAgent implements AutoCloseable {
  private final List<AgentExecRequest> requests = new CopyOnWriteArrayList<>();
  private final Map<String, BlockingQueue<ExecInput>> sessions = new ConcurrentHashMap<>();
  private final AtomicInteger messages = new AtomicInteger();
  private final Semaphore ended = new Semaphore(0);
  private final BoundedHttpServer server;

  public FakeExecAgent(ApiFixture manager, Path directory) throws IOException {
    Path socket = directory.resolve("exec.sock");
    this.server =
        BoundedHttpServer.unix(
            socket,
            PosixFilePermissions.fromString("rw-------"),
            ServerLimits.forDaemon(),
            this::handle);
    manager.setAgentSocket(socket);
    manager.setTaskSource((_, _) ->
        new StackTasks(
            List.of(
                task("db", 1, TaskState.FAILED),
                task("web", 1, TaskState.RUNNING),
                task("web", 2, TaskState.RUNNING))));
  }

  private static StackTasks.Task task(String service, int slot, TaskState state) {
    return new StackTasks.Task(
        service + slot,
        new ServiceName(service),
        Optional.of(slot),
        Optional.of(new NodeName("pi" + slot)),
        "image",
        state,
        TaskState.RUNNING,
        Instant.EPOCH,
        Instant.EPOCH,
        Optional.of(String.valueOf(slot).repeat(12)),
        Optional.empty());
  }

  public List<AgentExecRequest> requests() {
    return requests;
  }

  /** Blocks until one more session has ended. */
  void awaitEnd() throws InterruptedException {
    ended.acquire();
  }

  private ServerResponse handle(ServerRequest request) {
    if (request.path().equals("/v1/exec")) {
      AgentExecRequest start = JsonCodec.of(AgentExecRequest.class).read(request.body());
      requests.add(start);
      return ServerResponse.stream("text/event-stream", out -> run(start.session(), out));
    }
    BlockingQueue<ExecInput> input = sessions.get(request.query().getOrDefault("session", ""));
    if (input == null) {
      return ServerResponse.error(ErrorCode.NOT_FOUND, "the exec session has ended");
    }
    boolean accepted =
        messages.getAndIncrement() % 2 == 0
            && input.add(JsonCodec.of(ExecInput.class).read(request.body()));
    return ServerResponse.json(
        JsonCodec.of(ExecInput.Result.class).write(new ExecInput.Result(accepted)));
  }

  private void run(String session, OutputStream out) throws IOException, InterruptedException {
    BlockingQueue<ExecInput> input = new LinkedBlockingQueue<>();
    ExecEvent.Writer events = new ExecEvent.Writer(out);
    sessions.put(session, input);
    try {
      events.write(new ExecEvent.Started(session));
      for (ExecInput next;
          !((next = input.poll(50, TimeUnit.MILLISECONDS)) instanceof ExecInput.Eof); ) {
        events.write(
            next instanceof ExecInput.Stdin stdin
                ? ExecEvent.Output.of(StackLogs.Stream.STDOUT, stdin.bytes())
                : new ExecEvent.KeepAlive());
      }
      events.write(ExecEvent.Output.of(StackLogs.Stream.STDERR, new byte[] {'!'}));
      events.write(new ExecEvent.Exited(42));
    } finally {
      sessions.remove(session);
      ended.release();
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
