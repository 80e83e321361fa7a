package org.personalcontainers.agent.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.agent.jobs.FenceStore;
import org.personalcontainers.agent.jobs.FileFenceStore;
import org.personalcontainers.agent.jobs.JobScheduler;
import org.personalcontainers.agent.jobs.LockingJobScheduler;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.agent.jobs.PauseDetector;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.json.StepRequest;
import org.personalcontainers.core.json.SwarmJoinTokenMessage;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.UnixGroups;

class AgentRouterTest {
  private static final RemotePeer ROOT = new RemotePeer.LocalUser("root", "root");
  private static final Fence FENCE = new Fence(1, 2, 3);
  private static final NodeStep STEP =
      new HostStep.WriteHosts(new NodeName("pi1"), new TreeMap<>());

  @TempDir private Path directory;
  private final List<NodeStep> executed = new ArrayList<>();
  private final List<StepPayload> payloads = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private RevokedKeys revokedKeys = RevokedKeys.NONE;
  private AgentRouter router =
      new AgentRouter(new AgentAuthorizer(new UnixGroups(Path.of("/nowhere")), () -> revokedKeys));

  @BeforeEach
  void setUp() throws Exception {
    Path groups = directory.resolve("group");
    Files.writeString(groups, "pcctl:x:990:ann,bob\n");
    // The clock is fixed, so the pause detector needs no ticks.
    MonotonicClock clock = () -> Duration.ofHours(1);
    FenceStore fenceStore = FileFenceStore.open(directory.resolve("fence.json"));
    JobScheduler jobs =
        new LockingJobScheduler(
            fenceStore,
            this::execute,
            clock,
            new PauseDetector(clock),
            Runnable::run,
            new StepRecorder(log::add));
    router =
        new AgentRouter(new AgentAuthorizer(new UnixGroups(groups), () -> revokedKeys))
            .add(
                AgentAuthorizer.Permission.OBSERVE,
                new AgentRoute(
                    AgentEndpoints.GET_NODE, request -> ServerResponse.text(200, "a node")))
            .add(
                AgentAuthorizer.Permission.EXECUTE,
                new StepEndpoint(jobs, clock, Duration.ofSeconds(1)).route())
            .add(
                AgentAuthorizer.Permission.METRICS,
                new AgentRoute(
                    AgentEndpoints.GET_METRICS, request -> ServerResponse.text(200, "none")));
  }

  private StepResult execute(NodeStep step, StepPayload payload) {
    executed.add(step);
    payloads.add(payload);
    return new StepResult.Done();
  }

  private ServerResponse send(RemotePeer peer, String method, String path, byte[] body)
      throws Exception {
    return router.handle(new ServerRequest(method, path, new TreeMap<>(), body, peer));
  }

  private ServerResponse sendStep(RemotePeer peer, Fence fence) throws Exception {
    SwarmJoinTokenMessage secret = new SwarmJoinTokenMessage("SWMTKN-secret");
    byte[] body =
        AgentMessageCodec.write(new StepRequest.Known(fence, STEP), StepPayload.of(secret));
    return send(peer, "POST", "/v1/steps", body);
  }

  private static RemotePeer certified(CertificateRole role) {
    return new RemotePeer.Certified(role, "pi1", new KeyFingerprint("0".repeat(64)));
  }

  @Test
  void managerAndRootCanExecuteSteps() throws Exception {
    for (RemotePeer peer : List.of(certified(CertificateRole.MANAGER), ROOT)) {
      ServerResponse response = sendStep(peer, FENCE);
      assertEquals(200, response.status());
      assertEquals(new StepResult.Done(), AgentMessageCodec.readResult(response.body()));
    }
    assertEquals(List.of(STEP, STEP), executed);
  }

  @Test
  void rejectsRevokedManager() throws Exception {
    revokedKeys = new RevokedKeys(List.of("0".repeat(16)));
    assertEquals(403, sendStep(certified(CertificateRole.MANAGER), FENCE).status());
    assertEquals(
        403, send(certified(CertificateRole.MANAGER), "GET", "/v1/node", new byte[0]).status());
    assertEquals(200, sendStep(ROOT, FENCE).status());
  }

  @Test
  void otherClientsCannotExecuteSteps() throws Exception {
    List<RemotePeer> others =
        List.of(
            certified(CertificateRole.AGENT),
            certified(CertificateRole.USER),
            certified(CertificateRole.METRICS),
            new RemotePeer.Anonymous(),
            new RemotePeer.LocalUser("ann", "users"),
            new RemotePeer.LocalUser("eve", "users"));
    for (RemotePeer peer : others) {
      assertEquals(403, sendStep(peer, FENCE).status(), peer.toString());
    }
    assertEquals(List.of(), executed);
  }

  @Test
  void agentCanOnlyReadRoutes() throws Exception {
    router.add(
        AgentAuthorizer.Permission.ROUTES,
        new AgentRoute(AgentEndpoints.GET_ROUTES, request -> ServerResponse.text(200, "some")));
    byte[] none = new byte[0];
    assertEquals(200, send(certified(CertificateRole.AGENT), "GET", "/v1/routes", none).status());
    assertEquals(403, send(certified(CertificateRole.USER), "GET", "/v1/routes", none).status());
    for (String path : List.of("/v1/node", "/metrics")) {
      assertEquals(403, send(certified(CertificateRole.AGENT), "GET", path, none).status(), path);
    }
  }

  @Test
  void onlyOperatorGroupCanObserve() throws Exception {
    byte[] none = new byte[0];
    assertEquals(
        200, send(new RemotePeer.LocalUser("ann", "users"), "GET", "/v1/node", none).status());
    assertEquals(
        200, send(new RemotePeer.LocalUser("dan", "pcctl"), "GET", "/v1/node", none).status());
    assertEquals(
        403, send(new RemotePeer.LocalUser("eve", "users"), "GET", "/v1/node", none).status());
    assertEquals(403, send(new RemotePeer.Anonymous(), "GET", "/v1/nothing", none).status());
    assertEquals(404, send(ROOT, "GET", "/v1/nothing", none).status());
    assertEquals(404, send(ROOT, "PUT", "/v1/node", none).status());
  }

  @Test
  void metricsRoleCanOnlyReadMetrics() throws Exception {
    RemotePeer monitoring = certified(CertificateRole.METRICS);
    assertEquals(200, send(monitoring, "GET", "/metrics", new byte[0]).status());
    assertEquals(403, send(monitoring, "GET", "/v1/node", new byte[0]).status());
  }

  @Test
  void payloadReachesStepButNotLog() throws Exception {
    sendStep(ROOT, FENCE);
    assertEquals(List.of(StepPayload.of(new SwarmJoinTokenMessage("SWMTKN-secret"))), payloads);
    assertEquals(2, log.size());
    assertFalse(log.toString().contains("secret"), log.toString());
  }

  @Test
  void supersededFenceReturnsStale() throws Exception {
    sendStep(ROOT, new Fence(1, 9, 9));
    assertInstanceOf(
        StepResult.Stale.class, AgentMessageCodec.readResult(sendStep(ROOT, FENCE).body()));
    assertEquals(1, executed.size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "GET /", "{\"order\":{}}", "[[[["})
  void rejectsMalformedStepRequest(String body) throws Exception {
    ServerResponse response =
        send(ROOT, "POST", "/v1/steps", body.getBytes(StandardCharsets.UTF_8));
    assertEquals(400, response.status());
    assertEquals(ErrorCode.BAD_REQUEST, JsonCodec.of(ApiError.class).read(response.body()).code());
  }
}
