package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.personalcontainers.manager.api.UserApiFixture.ROOT;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.TokenList;
import org.personalcontainers.core.api.access.UserList;
import org.personalcontainers.core.api.workload.ExecEvent;
import org.personalcontainers.core.api.workload.ExecInput;
import org.personalcontainers.core.api.workload.ExecRequest;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.UserApiFixture.Client;
import org.personalcontainers.transport.http.ServerResponse;

@Timeout(120)
class ExecApiTest {
  private final StackApiFixture stacks = new StackApiFixture();
  private final UserApiFixture users = stacks.users();
  private final List<Thread> streams = new ArrayList<>();
  private FakeExecAgent agent;

  @BeforeEach
  void startAgent(@TempDir Path directory) throws IOException, InterruptedException {
    agent = new FakeExecAgent(users.fixture(), directory);
    assertEquals(200, stacks.setOwner("blog", "anna").status());
  }

  @AfterEach
  void close() throws IOException {
    streams.forEach(Thread::interrupt);
    agent.close();
  }

  @Test
  void recordsActorAndProgramButNoArguments() throws InterruptedException {
    Client anna = users.add("anna", UserRole.DEPLOYER);
    start(anna);

    ClusterEvent event =
        users.fixture().eventLog().list().pending().stream()
            .filter(each -> each.type() == EventType.EXEC_STARTED)
            .findFirst()
            .orElseThrow();
    assertEquals("anna", event.actor().orElseThrow().user());
    assertEquals("started mysql in task web.1 on pi1 of stack blog", event.message());
  }

  @Test
  void deployerCannotUseAdminsOrRemovedStack() throws InterruptedException {
    Client anna = users.add("anna", UserRole.DEPLOYER);
    stacks.deploy("tool", "services: {web: {image: nginx, volumes: ['/etc:/host']}}", Map.of());
    stacks.cluster().stopExecutingSteps();
    stacks.forceDesired("blog", new DesiredStack.Removed());

    for (String stack : List.of("tool", "blog")) {
      assertEquals(403, users.status(anna, exec(stack)), stack);
      assertEquals(200, users.status(ROOT, exec(stack)));
    }
  }

  @Test
  void onlyTheOwnerCanSendInput() throws InterruptedException {
    Client anna = users.add("anna", UserRole.DEPLOYER);
    // The input must not end the command: the request that ends a session can also return 404.
    ApiCall<?, ?> input =
        WorkloadApi.SEND_EXEC_INPUT
            .call(new ExecInput.KeepAlive())
            .with(ApiParameters.EXEC_SESSION, start(anna).id());

    assertEquals(404, users.status(users.add("bob", UserRole.ADMIN), input));
    assertEquals(404, users.status(Client.of(users.token(anna)), input));
    assertEquals(200, users.status(anna, input));
  }

  @Test
  void removingTheTokenEndsTheSession() throws InterruptedException {
    TokenList.Created token = users.token(users.add("anna", UserRole.DEPLOYER));
    Session session = start(Client.of(token));

    users.ok(ROOT, AccessApi.REMOVE_TOKEN.with(ApiParameters.TOKEN, token.token().id()));

    assertEquals(ErrorCode.UNAUTHENTICATED, errorCode(session.events().take()));
    agent.awaitEnd();
  }

  @Test
  void loweringTheRoleEndsTheSession() throws InterruptedException {
    Session session = start(users.add("anna", UserRole.ADMIN));

    users.ok(
        ROOT,
        UserApiFixture.forUser(AccessApi.SET_USER_ROLE, "anna")
            .withBody(new UserList.RoleChange(UserRole.DEPLOYER)));

    assertEquals(ErrorCode.FORBIDDEN, errorCode(session.events().take()));
  }

  @Test
  void managerWithoutLeaderEndsAndRejectsSessionsOfRemoteUsers() throws InterruptedException {
    Client anna = users.add("anna", UserRole.ADMIN);
    Session session = start(anna);
    ApiCall<?, ?> keepAlive =
        WorkloadApi.SEND_EXEC_INPUT
            .call(new ExecInput.KeepAlive())
            .with(ApiParameters.EXEC_SESSION, session.id());

    stacks.cluster().loseLeader();
    assertEquals(503, users.status(anna, exec("blog")));
    assertEquals(200, users.status(anna, keepAlive), "an election does not end the session");
    users.fixture().advanceClock(Duration.ofMinutes(1));

    assertEquals(ErrorCode.NO_LEADER, errorCode(session.events().take()));
  }

  @Test
  void limitsSessionsOfOneUser() throws InterruptedException {
    Client anna = users.add("anna", UserRole.DEPLOYER);
    for (int i = 0; i < 5; i++) {
      start(anna);
    }

    assertEquals(ErrorCode.RATE_LIMITED, errorCode(open(anna).take()));
    start(ROOT);
  }

  private static ErrorCode errorCode(ExecEvent event) {
    return assertInstanceOf(ExecEvent.Failed.class, event).error().code();
  }

  private static ApiCall<ExecRequest, ExecEvent> exec(String stack) {
    ExecRequest.Command command =
        new ExecRequest.Command(
            List.of("mysql", "-psecret"),
            true,
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of());
    return WorkloadApi.EXEC
        .call(
            new ExecRequest(
                Optional.of(new ServiceName("web")), Optional.empty(), Optional.empty(), command))
        .with(ApiParameters.STACK, new StackName(stack));
  }

  private record Session(String id, BlockingQueue<ExecEvent> events) {}

  private Session start(Client client) throws InterruptedException {
    BlockingQueue<ExecEvent> events = open(client);
    return new Session(assertInstanceOf(ExecEvent.Started.class, events.take()).session(), events);
  }

  /** Returns the events, except for the selected task and keep-alives. */
  private BlockingQueue<ExecEvent> open(Client client) throws InterruptedException {
    ServerResponse.StreamBody body = users.send(client, exec("blog")).streamBody().orElseThrow();
    BlockingQueue<ExecEvent> events = new LinkedBlockingQueue<>();
    ByteArrayOutputStream out =
        new ByteArrayOutputStream() {
          @Override
          public void flush() {
            byte[] json = Arrays.copyOfRange(buf, "data: ".length(), count);
            ExecEvent event = JsonCodec.of(ExecEvent.class).read(json);
            reset();
            if (!(event instanceof ExecEvent.Selected || event instanceof ExecEvent.KeepAlive)) {
              events.add(event);
            }
          }
        };
    streams.add(
        Thread.startVirtualThread(() -> {
          try {
            body.writeTo(out);
          } catch (IOException | InterruptedException e) {
            // The test has ended.
          }
        }));
    return events;
  }
}
