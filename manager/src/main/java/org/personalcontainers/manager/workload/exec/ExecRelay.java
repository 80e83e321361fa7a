package org.personalcontainers.manager.workload.exec;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.workload.AgentExecRequest;
import org.personalcontainers.core.api.workload.ExecEvent;
import org.personalcontainers.core.api.workload.ExecInput;
import org.personalcontainers.core.api.workload.ExecRequest;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.access.UserRequestException;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.workload.stack.StackTaskLookup;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.AgentErrorException;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.http.StreamedResponse;

/**
 * Relays exec sessions between clients and agents. A session exists only on the manager that serves
 * its stream, and ends with that stream. Thread-safe.
 */
public final class ExecRelay {
  /** Leaves some of the server's 16 streams for events. */
  static final int MAX_SESSIONS = 10;

  /** Each session takes two of the 16 connections that one address can open. */
  static final int MAX_SESSIONS_PER_USER = 5;

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** Longer than the agent waits for Docker. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);
  private static final int MAX_ERROR_BYTES = 4096;

  private final Map<String, Session> sessions = new ConcurrentHashMap<>();
  private final ApiContext context;
  private final StackTaskLookup tasks;

  private final UnaryOperator<Caller> refresh;

  private record Session(
      String user, ExecAccessCheck access, NodeName node, BoundedHttpClient agent) {}

  /**
   * Creates a relay.
   *
   * @param refresh returns a caller with its current role, or throws if it has been removed
   */
  public ExecRelay(ApiContext context, StackTaskLookup tasks, UnaryOperator<Caller> refresh) {

    this.context = context;
    this.tasks = tasks;

    this.refresh = refresh;
  }

  /** Authorizes the request and selects a task. The command starts when the body is written. */
  public ServerResponse.StreamBody prepare(
      RequestContext request, StackName stack, ExecRequest exec) {
    ExecAccessCheck access = new ExecAccessCheck(context, refresh, request.caller());
    StackTasks found = tasks.list(stack);
    ExecEvent.Selected task =
        new ExecTaskSelector(stack, services(request, stack, found), found).select(exec);
    NodeSpec node =
        Optional.ofNullable(context.state().spec().nodes().get(task.node()))
            .orElseThrow(() ->
                ApiException.conflict(
                    "task " + task.describe() + " runs on a node that is not in cluster.yml",
                    "select a task on another node"));
    AgentExecRequest start =
        new AgentExecRequest(UUID.randomUUID().toString(), stack, task.container(), exec.command());
    return out -> {
      ExecEvent.Writer writer = new ExecEvent.Writer(out);
      writer.write(task);
      if (request.isDryRun()) {
        return;
      }
      try (BoundedHttpClient agent = context.agents().connect(node)) {
        Session session = new Session(request.actor(), access, node.name(), agent);
        register(start.session(), session);
        try (StreamedResponse events = open(session, start)) {
          recordStart(request, start, task);
          relay(session, events, writer);
        } finally {
          sessions.remove(start.session());
        }
      } catch (ApiException e) {
        writer.write(new ExecEvent.Failed(e.error()));
      } catch (UserRequestException e) {
        writer.write(new ExecEvent.Failed(e.error()));
      }
    };
  }

  /** The privileges of a stack are unknown if it was deployed with docker or is being removed. */
  private Collection<ServiceName> services(
      RequestContext request, StackName stack, StackTasks found) {
    DesiredStack desired = context.state().stacks().get(stack);
    if (desired instanceof DesiredStack.Running running) {
      return running.services().keySet();
    }
    if (desired instanceof DesiredStack.Stopped) {
      throw ApiException.conflict(
          "stack \"" + stack + "\" is stopped", "to start it, run: pcctl stack start " + stack);
    }
    request.caller().require(UserRole.ADMIN, "running a command in an unmanaged stack");
    return found.tasks().stream().map(StackTasks.Task::service).distinct().toList();
  }

  private synchronized void register(String id, Session session) {
    long ofUser =
        sessions.values().stream().filter(other -> other.user().equals(session.user())).count();
    if (ofUser >= MAX_SESSIONS_PER_USER || sessions.size() >= MAX_SESSIONS) {
      throw new ApiException(
          ErrorCode.RATE_LIMITED,
          "too many exec sessions on this manager (the limit is %d, and %d for each user)"
              .formatted(MAX_SESSIONS, MAX_SESSIONS_PER_USER),
          "close one and try again");
    }
    sessions.put(id, session);
  }

  private StreamedResponse open(Session session, AgentExecRequest start) {
    try {
      StreamedResponse response =
          session.agent().stream(AgentEndpoints.EXEC.call(start), CONNECT_TIMEOUT);
      if (response.status() == 200) {
        return response;
      }
      try (response) {
        throw new IOException(response.readAll(MAX_ERROR_BYTES, TIMEOUT).errorMessage());
      }
    } catch (IOException e) {
      throw agentFailed(session, e);
    }
  }

  /** Names only the program, because viewers read events and arguments can contain secrets. */
  private void recordStart(
      RequestContext request, AgentExecRequest start, ExecEvent.Selected task) {
    List<String> args = start.command().args();
    String program = args.getFirst().matches("[\\w./-]{1,100}") ? args.getFirst() : "a command";
    context.recordEvent(
        request,
        EventType.EXEC_STARTED,
        EventSubject.Kind.STACK.named(start.stack()),
        "started %s in task %s of stack %s".formatted(program, task.describe(), start.stack()));
  }

  /** The agent sends an event at least once a second. Events are not decoded, to save CPU time. */
  private static void relay(Session session, StreamedResponse events, ExecEvent.Writer out)
      throws IOException {
    long nextCheck = System.nanoTime();
    for (Optional<String> line; (line = readLine(session, events)).isPresent(); ) {
      if (System.nanoTime() - nextCheck >= 0) {
        session.access().verify();
        nextCheck = System.nanoTime() + CHECK_INTERVAL.toNanos();
      }
      if (!line.get().isEmpty()) {
        out.writeLine(line.get());
      }
    }
  }

  private static Optional<String> readLine(Session session, StreamedResponse events) {
    try {
      return events.readLine(TIMEOUT);
    } catch (IOException e) {
      throw agentFailed(session, e);
    }
  }

  /** Passes a message to the agent. Only the session's own user can send it. */
  public ExecInput.Result send(Caller caller, String id, ExecInput input) {
    Session session = sessions.get(id);
    if (session == null || !session.access().isOwner(caller)) {
      throw noSession();
    }
    session.access().verify();
    var call = AgentEndpoints.SEND_EXEC_INPUT.call(input).with(ApiParameters.EXEC_SESSION, id);
    try {
      return session.agent().send(call, TIMEOUT);
    } catch (AgentErrorException e) {
      throw switch (e.error().code()) {
        case BAD_REQUEST -> ApiException.badRequest(e.error().message(), "fix the message");
        case NOT_FOUND -> noSession();
        default -> agentFailed(session, e);
      };
    } catch (IOException e) {
      throw sessions.containsKey(id) ? agentFailed(session, e) : noSession();
    }
  }

  private static ApiException noSession() {
    return ApiException.notFound(
        "exec session not found: it has ended, or it belongs to another client or manager",
        "run the command again");
  }

  private static ApiException agentFailed(Session session, Exception cause) {
    return ApiException.unavailable(
        "the exec connection to the agent on %s failed: %s"
            .formatted(session.node(), cause.getMessage()),
        "to check the node, run: pcctl node show " + session.node());
  }

  /** Selects the task that runs a command. */
  private record ExecTaskSelector(
      StackName stack, Collection<ServiceName> services, StackTasks tasks) {
    ExecEvent.Selected select(ExecRequest request) {
      ServiceName service = service(request.service());
      List<ExecEvent.Selected> running =
          tasks.tasks().stream()
              .filter(task -> task.service().equals(service) && task.isRunning())
              .filter(task -> task.node().isPresent() && task.containerId().isPresent())
              .map(task ->
                  new ExecEvent.Selected(
                      service, task.slot(), task.node().get(), task.containerId().get()))
              .toList();
      if (running.isEmpty()) {
        throw ApiException.conflict(
            "service \"%s\" of stack \"%s\" has no running task".formatted(service, stack),
            "to see why, run: pcctl stack ps " + stack);
      }
      return running.stream()
          .filter(task -> request.replica().isEmpty() || task.replica().equals(request.replica()))
          .filter(task -> request.node().map(task.node()::equals).orElse(true))
          .findFirst()
          .orElseThrow(() -> noMatch(service, request, running));
    }

    private ServiceName service(Optional<ServiceName> requested) {
      return requested
          .or(() -> services.stream().findFirst().filter(_ -> services.size() == 1))
          .filter(services::contains)
          .orElseThrow(() ->
              ApiException.notFound(
                  "stack \"%s\" has %s; available services: %s"
                      .formatted(
                          stack,
                          requested
                              .map(name -> "no service \"" + name + "\"")
                              .orElse("several services"),
                          NameListFormatter.format(List.copyOf(services))),
                  "to select one, run: pcctl stack exec " + stack + " SERVICE COMMAND"));
    }

    private static ApiException noMatch(
        ServiceName service, ExecRequest request, List<ExecEvent.Selected> running) {
      return ApiException.notFound(
          "service \"%s\" has no running %s%s"
              .formatted(
                  service,
                  request.replica().map(slot -> "replica " + slot).orElse("task"),
                  request.node().map(node -> " on node " + node).orElse("")),
          running.stream()
              .map(ExecEvent.Selected::describe)
              .collect(Collectors.joining(", ", "select one of its running tasks: ", "")));
    }
  }

  /**
   * Checks that the user of a session still has the role that the session started with. A manager
   * without a leader does not learn of removals, so it serves only local users. Thread-safe.
   */
  private static final class ExecAccessCheck {
    /** An open session survives an election. */
    static final Duration MAX_TIME_WITHOUT_LEADER = Duration.ofSeconds(30);

    private final ApiContext context;
    private final UnaryOperator<Caller> refresh;
    private final Caller caller;
    private volatile Instant lastConfirmed;

    /** Throws if this manager cannot confirm the caller now. */
    ExecAccessCheck(ApiContext context, UnaryOperator<Caller> refresh, Caller caller) {
      this.context = context;
      this.refresh = refresh;
      this.caller = caller;
      this.lastConfirmed = context.clock().instant();
      if (!canConfirm()) {
        throw noLeader();
      }
    }

    /** Returns whether another request has the same credentials. */
    boolean isOwner(Caller other) {
      return other.name().equals(caller.name())
          && other.method() == caller.method()
          && other.credential().equals(caller.credential());
    }

    /** Throws if the session must end. */
    void verify() {
      refresh.apply(caller).require(caller.role(), "this exec session");
      Instant now = context.clock().instant();
      if (canConfirm()) {
        lastConfirmed = now;
      } else if (now.isAfter(lastConfirmed.plus(MAX_TIME_WITHOUT_LEADER))) {
        throw noLeader();
      }
    }

    private boolean canConfirm() {
      return caller.method() == CallerIdentity.Method.LOCAL
          || !(context.cluster().raftRole() instanceof RaftRole.NoLeader);
    }

    private static ApiException noLeader() {
      return ApiException.noLeader(
          "this manager cannot confirm your access while it has no leader",
          "try again, or run pcctl on a manager node");
    }
  }
}
