package org.personalcontainers.manager.api;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.personalcontainers.core.acme.AddressUpdate;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.api.workload.AgentUploadRequest;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.api.workload.UploadResult;
import org.personalcontainers.core.compose.ExternalResource;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.core.spec.JoinKeyId;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.agents.FakeAgents;
import org.personalcontainers.manager.control.reconciler.ReconcileTracer;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.FakeIngressClient;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.control.state.ReconcileRecorder;
import org.personalcontainers.manager.monitoring.health.HealthMonitor;
import org.personalcontainers.manager.monitoring.usage.FakeUsageSource;
import org.personalcontainers.manager.monitoring.usage.UsageMonitor;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.manager.workload.gate.HealthGateController;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.TlsIdentity;

/** The real API over an in-memory cluster. */
public final class ApiFixture implements Admissions, JoinKeyService {
  public static final NodeName PI1 = new NodeName("pi1");

  private static final JoinKeyId KEY = new JoinKeyId("4f7a09c1deadbeef");

  private Function<AddressUpdate, AddressUpdate.Result> dns =
      _ -> new AddressUpdate.Result(new TreeMap<>(), Optional.of("no provider"));
  private final FakeClusterAccess cluster;
  private final List<NodeName> admitted = new ArrayList<>();
  private final List<KeyFingerprint> confirmed = new ArrayList<>();
  private final List<JoinKeyId> revoked = new ArrayList<>();
  private final ClusterCa ca = ClusterCa.create(new ClusterId("c1"));
  private final UsageMonitor usage;
  private final HealthMonitor health;
  private final FakeIngressClient probedIngress = new FakeIngressClient();
  private final Map<NodeName, FakeUsageSource> usageSources = new ConcurrentHashMap<>();
  private volatile Instant now = Instant.now();
  private final EventLog eventLog = new EventLog(PI1, () -> now);
  private final FakeAgents agents = new FakeAgents();
  private volatile HealthGateController.Prober ingress = (_, _, _) -> OptionalInt.of(200);
  private volatile HealthGateController.Prober internalIngress = ingress;

  /** The response of an agent to the body or the main parameter of a request. */
  @FunctionalInterface
  public interface AgentStub<T, R> {
    R respond(NodeSpec node, T request) throws IOException;
  }

  public ApiFixture(FakeClusterAccess cluster) {
    this.cluster = cluster;
    setUploadSink(
        (_, request) -> new UploadResult(request.path(), UploadResult.UploadState.PENDING));
    setTaskSource((_, _) -> new StackTasks(List.of()));
    setVolumeSource((_, _) -> new DockerVolumes(List.of()));
    setResourceSource((_, _) -> List.of());
    setRegistryGateway((_, _) -> new RegistryResponse.Done());
    this.usage =
        new UsageMonitor(
            () -> cluster.state().map(state -> state.spec().nodes().values()).orElse(List.of()),
            node -> usageSource(node.name()),
            Duration.ZERO,
            () -> now);
    this.health =
        new HealthMonitor(
            context(), PI1, node -> () -> nodeHealth(node.name()), probedIngress, () -> {});
    HealthGateController gate =
        healthGate(
            new HealthGateController.Timing(
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO));
    cluster.setController(() -> gate.runPass(Duration.ZERO));
  }

  /** Returns a new controller. By default, the cluster runs one that decides without delay. */
  public HealthGateController healthGate(HealthGateController.Timing timing) {
    return new HealthGateController(
        new ApiContext(cluster, () -> now, eventLog, agents),
        timing,
        (node, host, path) -> ingress.status(node, host, path),
        (node, host, path) -> internalIngress.status(node, host, path),
        Runnable::run);
  }

  /** By default, the ingress returns 200. */
  public void setIngress(HealthGateController.Prober prober) {
    ingress = prober;
  }

  public void setInternalIngress(HealthGateController.Prober prober) {
    internalIngress = prober;
  }

  /** Loads a golden plan folder. The path also works from sibling modules. */
  public static ApiFixture of(String folder) {
    return new ApiFixture(
        FakeClusterAccess.of(Path.of("../manager/src/test/resources/plans").resolve(folder)));
  }

  public FakeClusterAccess cluster() {
    return cluster;
  }

  public List<NodeName> admitted() {
    return admitted;
  }

  /** Returns the key fingerprints that operators confirmed when admitting nodes. */
  public List<KeyFingerprint> confirmed() {
    return confirmed;
  }

  public List<JoinKeyId> revoked() {
    return revoked;
  }

  /** Returns a new manager identity for this cluster. */
  public TlsIdentity identity() {
    TlsIdentity selfSigned = TlsIdentity.selfSigned("pi1");
    return selfSigned.withCertificate(
        ca.issue(selfSigned.publicKey(), CertificateRole.MANAGER, "pi1", ClusterCa.NO_EXPIRY),
        ca.certificate());
  }

  public FakeAgents agents() {
    return agents;
  }

  public void setLogSource(AgentStub<RequestTarget, StackLogs> source) {
    agents.on(
        AgentEndpoints.GET_LOGS, (node, call) -> source.respond(node, RequestTarget.of(call)));
  }

  public void setUploadSink(AgentStub<AgentUploadRequest, UploadResult> sink) {
    agents.on(AgentEndpoints.UPLOAD, (node, call) -> sink.respond(node, call.body().orElseThrow()));
  }

  public void setResourceSource(AgentStub<ExternalResource.Kind, List<String>> source) {
    agents.on(
        AgentEndpoints.LIST_RESOURCES,
        (node, call) ->
            new ExternalResource.Names(
                source.respond(node, FakeAgents.parameter(call, AgentEndpoints.KIND))));
  }

  public void setTaskSource(AgentStub<StackName, StackTasks> source) {
    agents.on(
        AgentEndpoints.LIST_STACK_TASKS,
        (node, call) -> source.respond(node, FakeAgents.parameter(call, ApiParameters.STACK)));
  }

  private NodeHealth nodeHealth(NodeName node) throws IOException {
    if (cluster.lastPass().filter(pass -> pass.input().status(node).isEmpty()).isPresent()) {
      throw new IOException("connection refused");
    }
    return new NodeHealth(
        now,
        BuildVersion.NUMBER,
        Optional.empty(),
        Fact.unknown("not measured yet"),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns the ingress that the health monitor sends its probes to. */
  public FakeIngressClient probedIngress() {
    return probedIngress;
  }

  public HealthMonitor health() {
    return health;
  }

  public UsageMonitor usage() {
    return usage;
  }

  public FakeUsageSource usageSource(NodeName node) {
    return usageSources.computeIfAbsent(node, _ -> new FakeUsageSource());
  }

  public void setVolumeSource(AgentStub<Boolean, DockerVolumes> source) {
    agents.on(
        AgentEndpoints.LIST_DOCKER_VOLUMES,
        (node, call) -> source.respond(node, FakeAgents.parameter(call, AgentEndpoints.SIZES)));
  }

  /** Sends the exec sessions of all nodes to the agent on this socket. */
  public void setAgentSocket(Path socket) {
    agents.setSocket(socket);
  }

  public void setRegistryGateway(AgentStub<RegistryRequest, RegistryResponse> registry) {
    agents.on(
        AgentEndpoints.QUERY_REGISTRY,
        (node, call) -> registry.respond(node, call.body().orElseThrow()));
  }

  public ApiContext context() {
    return new ApiContext(cluster, () -> now, eventLog, agents);
  }

  public void advanceClock(Duration duration) {
    now = now.plus(duration);
  }

  public EventLog eventLog() {
    return eventLog;
  }

  public void setDnsProvider(Function<AddressUpdate, AddressUpdate.Result> provider) {
    dns = provider;
  }

  public ManagerApi api() {
    InstantSource clock = () -> now;
    ReconcileTracer tracer = new ReconcileTracer(clock, new ReconcileRecorder(eventLog));
    return new ManagerApi(
        new ManagerApi.Dependencies(
            PI1,
            cluster,
            this,
            this,
            () -> Optional.of(ca),
            agents,
            eventLog,
            usage,
            () -> Optional.of(health),
            tracer,
            request -> dns.apply(request),
            clock));
  }

  @Override
  public List<NodeList.PendingNode> pending() {
    return List.of(
        new NodeList.PendingNode(
            new NodeName("pi9"),
            new IpAddress("192.0.2.19"),
            "ab".repeat(32),
            NodeList.Cause.JOIN_KEY_EXPIRED,
            "the join key has expired",
            180));
  }

  @Override
  public Result admit(NodeName node, Optional<KeyFingerprint> expectedKey, String actor) {
    if (!node.equals(new NodeName("pi9"))) {
      return new Result.NoJoinRequest();
    }
    admitted.add(node);
    expectedKey.ifPresent(confirmed::add);
    return new Result.Admitted();
  }

  /** No pending node has the name of a member. */
  @Override
  public Result replace(NodeName node, Optional<KeyFingerprint> expectedKey, String actor) {
    return new Result.NoJoinRequest();
  }

  @Override
  public JoinKeyList list() {
    return new JoinKeyList(
        List.of(
            new JoinKeyList.Key(
                KEY,
                JoinKeyList.State.ACTIVE,
                Optional.of(Duration.ofHours(23).toSeconds()),
                Optional.of(2))));
  }

  @Override
  public CreateResult create(JoinKeyList.CreateRequest request, String actor) {
    JoinKeyList.Key key =
        new JoinKeyList.Key(KEY, JoinKeyList.State.ACTIVE, request.ttlSeconds(), request.uses());
    return new CreateResult.Created(new JoinKeyList.Created(key, "pc-made-for-" + actor));
  }

  @Override
  public RevokeResult revoke(JoinKeyId key, String actor) {
    if (!key.equals(KEY)) {
      return new RevokeResult.NoSuchKey();
    }
    revoked.add(key);
    return new RevokeResult.Done();
  }
}
