package org.personalcontainers.manager.control.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.json.StepEnvelope;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.json.StepRequest;
import org.personalcontainers.core.json.SwarmJoinTokenMessage;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ObserveResult;
import org.personalcontainers.manager.control.reconciler.ReconcilerThread;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RevokedKeys;

/** Tests the leader's side of the agent protocol against stub handlers. */
final class HttpAgentGatewayTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final Fence OWN_FENCE = new Fence(1, 7, 3);
  private static final Fence HIGHER = new Fence(1, 9, 1);
  private static final FenceSigner SIGNER = FenceSignerTest.signer();
  private static final RenderedStack STACK =
      new RenderedStack("", new TreeMap<>(), new TreeMap<>());
  private static final NodeStep HOSTS = new HostStep.WriteHosts(PI1, new TreeMap<>());
  private static final ContentHash REPLACED_HASH = ContentHash.of(new byte[1]);

  @TempDir private Path directory;

  private final BlockingQueue<Object> events = new ArrayBlockingQueue<>(100);
  private final ReconcilerThread loop = new ReconcilerThread(events::add);
  private final SortedMap<NodeName, NodeSpec> specNodes = new TreeMap<>(FreshNodes.spec(3).nodes());
  private final HttpAgentGateway gateway =
      new HttpAgentGateway(
          () -> new TreeMap<>(specNodes),
          () -> RevokedKeys.NONE,
          SIGNER,
          this::connect,
          step ->
              Optional.of(StepPayload.of(STACK)).filter(_ -> !step.equals(deploy(REPLACED_HASH))),
          loop,
          loop,
          Thread::startVirtualThread,
          () -> events.add("changed"));
  private final SortedMap<NodeName, BoundedHttpServer> servers = new TreeMap<>();

  private BoundedHttpClient connect(NodeSpec node) {
    return BoundedHttpClient.unix(directory.resolve(node.name().toString()));
  }

  @AfterEach
  void close() throws IOException {
    loop.execute(gateway::close);
    loop.close();
    for (BoundedHttpServer server : servers.values()) {
      server.close();
    }
  }

  private void startAgent(NodeName node, RequestHandler handler) throws IOException {
    servers.put(
        node,
        BoundedHttpServer.unix(
            directory.resolve(node.toString()),
            PosixFilePermissions.fromString("rw-------"),
            ServerLimits.forDaemon(),
            handler));
  }

  private Object next() throws InterruptedException {
    return Optional.ofNullable(events.poll(20, TimeUnit.SECONDS))
        .orElseThrow(() -> new AssertionError("no result received"));
  }

  private void observe(NodeName node) {
    loop.execute(() -> gateway.observe(node, OWN_FENCE, loop.now(), events::add));
  }

  private void dispatch(NodeStep step, long within) {
    loop.execute(() -> gateway.dispatch(OWN_FENCE, step, loop.now() + 60 * within, events::add));
  }

  private static ServerResponse observation(String hash, Fence fence) {
    return ServerResponse.json(
        AgentMessageCodec.write(
            new ObserveResponse(
                hash, Optional.of(fence), SIGNER.sign(fence), FreshNodes.observation(PI1))));
  }

  @Test
  void sendsLeaderFenceAndReturnsHighestFence() throws Exception {
    BlockingQueue<ServerRequest> requests = new ArrayBlockingQueue<>(10);
    startAgent(
        PI1,
        request ->
            request.query().containsKey("wait")
                ? blockForever()
                : recordRequest(requests, request));
    loop.execute(() -> gateway.skipHealCounts(true));
    loop.execute(() -> gateway.observe(PI1, OWN_FENCE, loop.now() - 400, events::add));
    assertEquals(new ObserveResult.Success(FreshNodes.observation(PI1), HIGHER), next());
    SortedMap<String, String> query = new TreeMap<>(requests.remove().query());
    long within = Long.parseLong(String.valueOf(query.remove("within")));
    assertTrue(within >= 400, "accepts an observation from the last " + within + " ms");
    assertTrue(SIGNER.verify(OWN_FENCE, Optional.ofNullable(query.remove("signature"))));
    assertEquals("{epoch=1, revision=3, revoked=, skipHealCounts=true, term=7}", query.toString());
  }

  private static ServerResponse recordRequest(
      BlockingQueue<ServerRequest> requests, ServerRequest request) {
    requests.add(request);
    return observation("a", HIGHER);
  }

  private static ServerResponse blockForever() throws InterruptedException {
    return new SynchronousQueue<ServerResponse>().take();
  }

  @Test
  void failsImmediatelyForUnreachableOrUnknownNode() throws Exception {
    observe(PI1);
    assertInstanceOf(ObserveResult.Failure.class, next());
    specNodes.remove(PI2);
    observe(PI2);
    assertEquals(new ObserveResult.Failure("node pi2 is not in cluster.yml"), next());
  }

  @Test
  void rejectsMalformedObservationAndWrongHostname() throws Exception {
    startAgent(PI1, request -> ServerResponse.json("{}".getBytes(StandardCharsets.UTF_8)));
    observe(PI1);
    assertInstanceOf(ObserveResult.Failure.class, next());
    startAgent(
        PI2,
        request ->
            request.query().containsKey("wait") ? blockForever() : observation("a", OWN_FENCE));
    observe(PI2);
    assertTrue(next().toString().contains("hostnamectl set-hostname pi2"));
  }

  @Test
  void reportsAgentErrorMessage() throws Exception {
    startAgent(PI1, request -> ServerResponse.text(403, "permission denied"));
    observe(PI1);
    assertEquals(
        new ObserveResult.Failure(
            "the agent returned status 403: permission denied",
            Optional.of(new Observation.IdentityProblem.ManagerRevoked())),
        next());
    dispatch(HOSTS, 1_000);
    assertEquals(new StepResult.Retry("the agent returned status 403: permission denied"), next());
  }

  @Test
  void wakesReconcilerWhenNodeChanges() throws Exception {
    BlockingQueue<String> hashes = new ArrayBlockingQueue<>(10);
    startAgent(
        PI1,
        request ->
            request.query().containsKey("wait")
                ? observation(hashes.take(), OWN_FENCE)
                : observation("a", OWN_FENCE));
    observe(PI1);
    assertInstanceOf(ObserveResult.Success.class, next());
    hashes.add("a");
    hashes.add("b");
    assertEquals("changed", next());
    assertTrue(events.isEmpty(), "the first hash is not a change");
  }

  @Test
  void dispatchesStepAndReturnsResult() throws Exception {
    startAgent(
        PI1,
        request -> {
          StepEnvelope envelope = AgentMessageCodec.readEnvelope(request.body());
          return envelope.request().equals(new StepRequest.Known(OWN_FENCE, HOSTS))
              ? ServerResponse.json(AgentMessageCodec.write(new StepResult.Done()))
              : ServerResponse.text(400, envelope.toString());
        });
    dispatch(HOSTS, 1_000);
    assertEquals(new StepResult.Done(), next());
  }

  @Test
  void sendsNothingAfterLeaseExpires() throws Exception {
    startAgent(PI1, this::recordUnexpected);
    dispatch(HOSTS, -1);
    assertEquals(
        new StepResult.Retry(
            "the leader could not confirm its leadership in time, so the step was not sent"),
        next());
    assertTrue(events.isEmpty());
  }

  @Test
  void retriesStepWithUnknownOutcome() throws Exception {
    startAgent(
        PI1,
        request -> {
          closeServer(PI1);
          return blockForever();
        });
    dispatch(HOSTS, 1_000);
    assertTrue(next().toString().startsWith("Retry[problem=the outcome of the step is unknown"));
  }

  private void closeServer(NodeName node) {
    try {
      Optional.ofNullable(servers.get(node)).orElseThrow().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void sendsJoinTokenFromSwarmManager() throws Exception {
    startAgent(
        PI2,
        request ->
            ServerResponse.json(
                JsonCodec.of(SwarmJoinTokenMessage.class)
                    .write(new SwarmJoinTokenMessage(request.query().toString()))));
    startAgent(PI1, this::recordPayload);
    dispatch(join(), 2_000);
    assertEquals(StepPayload.of(new SwarmJoinTokenMessage("{role=worker, swarm=s1}")), next());
    assertEquals(new StepResult.Done(), next());
  }

  @Test
  void doesNotDispatchJoinWithoutToken() throws Exception {
    startAgent(PI2, request -> ServerResponse.text(409, "no leader"));
    startAgent(PI1, this::recordUnexpected);
    dispatch(join(), 2_000);
    assertEquals(
        new StepResult.Retry(
            "cannot get a join token from pi2: the agent returned status 409: no leader"),
        next());
    assertTrue(events.isEmpty());
  }

  @Test
  void sendsStackAsPayload() throws Exception {
    startAgent(PI1, this::recordPayload);
    dispatch(deploy(STACK.content()), 2_000);
    assertEquals(StepPayload.of(STACK), next());
    assertEquals(new StepResult.Done(), next());
  }

  @Test
  void doesNotDeployReplacedStack() throws Exception {
    startAgent(PI1, this::recordUnexpected);
    dispatch(deploy(REPLACED_HASH), 2_000);
    assertTrue(String.valueOf(next()).contains("pcctl stack deploy FILE --name"));
    assertTrue(events.isEmpty());
  }

  private static SwarmStep.DeployStack deploy(ContentHash content) {
    return new SwarmStep.DeployStack(PI1, new SwarmId("s1"), new StackName("web"), content);
  }

  private ServerResponse recordPayload(ServerRequest request) {
    events.add(AgentMessageCodec.readEnvelope(request.body()).payload());
    return ServerResponse.json(AgentMessageCodec.write(new StepResult.Done()));
  }

  private ServerResponse recordUnexpected(ServerRequest request) {
    events.add("unexpected request: " + request);
    return ServerResponse.noContent();
  }

  private static IpAddress address(NodeName node) {
    return Optional.ofNullable(FreshNodes.spec(3).nodes().get(node)).orElseThrow().address();
  }

  private DaemonStep.JoinSwarm join() {
    return new DaemonStep.JoinSwarm(
        PI1, address(PI1), new SwarmId("s1"), SwarmRole.WORKER, PI2, address(PI2));
  }

  @Test
  void reconnectsAfterAddressChange() throws Exception {
    startAgent(
        PI1,
        request ->
            request.query().containsKey("wait") ? blockForever() : observation("a", OWN_FENCE));
    observe(PI1);
    assertInstanceOf(ObserveResult.Success.class, next());
    specNodes.put(PI1, NodeSpec.of(PI1, address(PI2)));
    observe(PI1);
    assertInstanceOf(ObserveResult.Success.class, next());
  }
}
