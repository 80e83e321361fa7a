package org.personalcontainers.agent.exec;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.IntConsumer;
import org.personalcontainers.agent.docker.DockerExec;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.workload.AgentExecRequest;
import org.personalcontainers.core.api.workload.ExecEvent;
import org.personalcontainers.core.api.workload.ExecInput;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.AgentErrorException;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Runs commands in containers. A session lasts as long as its stream. */
public final class ExecEndpoint {
  /** Each session takes two of the 16 connections that a manager can open to this agent. */
  static final int MAX_SESSIONS = 5;

  private static final Duration DOCKER_TIMEOUT = Duration.ofSeconds(10);

  private final Map<String, ExecSession> sessions = new ConcurrentHashMap<>();
  private final Semaphore slots = new Semaphore(MAX_SESSIONS);
  private final DockerApiClient docker;
  private final Timeouts timeouts;
  private final IntConsumer hangUp;

  /**
   * The timeouts of a session.
   *
   * @param input how long a message waits for the command to read earlier input
   * @param client how long a session stays open without a message from the client
   */
  public record Timeouts(Duration input, Duration client) {
    /** A browser runs the timers of a background tab only once a minute. */
    public static final Timeouts DEFAULT =
        new Timeouts(Duration.ofSeconds(5), Duration.ofMinutes(2));
  }

  public ExecEndpoint(Path dockerSocket) {
    this(dockerSocket, Timeouts.DEFAULT, ExecEndpoint::hangUp);
  }

  /**
   * Creates the endpoint.
   *
   * @param hangUp receives the ID of each process whose session has ended early
   */
  public ExecEndpoint(Path dockerSocket, Timeouts timeouts, IntConsumer hangUp) {
    this.docker = new DockerApiClient(dockerSocket, DOCKER_TIMEOUT);
    this.timeouts = timeouts;
    this.hangUp = hangUp;
  }

  /**
   * Sends SIGHUP to the command's process group. Docker has no API for this, and would leave an
   * abandoned shell running as long as its container.
   */
  private static void hangUp(int pid) {
    var _ =
        new ProcessCommandRunner(List.of())
            .run(DOCKER_TIMEOUT, List.of("sh", "-c", "kill -s HUP -- -" + pid));
  }

  /** Runs a command and streams its events. */
  public ServerResponse start(ServerRequest request) {
    AgentExecRequest parsed = request.body(AgentEndpoints.EXEC);
    return ServerResponse.stream(
        "text/event-stream", ExecEvent.MAX_STALL, out -> stream(parsed, out));
  }

  private void stream(AgentExecRequest request, OutputStream out)
      throws IOException, InterruptedException {
    ExecEvent.Writer writer = new ExecEvent.Writer(out);
    writer.write(run(request, writer));
  }

  /** Returns the last event. The session is free before the client receives it. */
  private ExecEvent run(AgentExecRequest request, ExecEvent.Writer out)
      throws IOException, InterruptedException {
    if (!slots.tryAcquire()) {
      return ExecEvent.Failed.of(
          ErrorCode.RATE_LIMITED,
          "too many exec sessions on this node (the limit is " + MAX_SESSIONS + ")",
          "close one and try again");
    }
    try {
      ExecSession session;
      try {
        session = new ExecSession(DockerExec.create(docker, request), timeouts);
      } catch (IOException e) {
        return ExecEvent.Failed.of(
            ErrorCode.CONFLICT,
            "cannot start the command: " + e.getMessage(),
            "to list the tasks, run: pcctl stack ps " + request.stack());
      }
      sessions.put(request.session(), session);
      return session.run(request.session(), out, hangUp);
    } finally {
      sessions.remove(request.session());
      slots.release();
    }
  }

  /** Passes a message to a session. */
  public ExecInput.Result input(ServerRequest request, ExecInput input)
      throws IOException, InterruptedException {
    ExecSession session = sessions.get(request.require(ApiParameters.EXEC_SESSION));
    if (session == null) {
      throw new AgentErrorException(ErrorCode.NOT_FOUND, "the exec session has ended");
    }
    return new ExecInput.Result(session.accept(input));
  }
}
