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
import java.util.concurrent.ConcurrentHashMap;
import org.personalcontainers.core.api.JoinKeyList;
import org.personalcontainers.core.api.NodeList;
import org.personalcontainers.core.api.StackTasks;
import org.personalcontainers.core.api.UploadResult;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.JoinKeyId;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.manager.cluster.ApiContext;
import org.personalcontainers.manager.cluster.DockerVolumeSource;
import org.personalcontainers.manager.cluster.FakeClusterAccess;
import org.personalcontainers.manager.cluster.ReconcileRecorder;
import org.personalcontainers.manager.events.EventLog;
import org.personalcontainers.manager.health.HealthMonitor;
import org.personalcontainers.manager.reconciler.ReconcileTracer;
import org.personalcontainers.manager.registry.RegistryGateway;
import org.personalcontainers.manager.stack.BindSourceUploads;
import org.personalcontainers.manager.stack.ExternalResourceCheck;
import org.personalcontainers.manager.stack.HealthGateController;
import org.personalcontainers.manager.stack.StackTaskLookup;
import org.personalcontainers.manager.usage.FakeUsageSource;
import org.personalcontainers.manager.usage.UsageMonitor;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.TlsIdentity;

/** The real API over an in-memory cluster. */
public final class ApiFixture implements Admissions, JoinKeyService {
  public static final NodeName PI1 = new NodeName("pi1");

  private static final JoinKeyId KEY = new JoinKeyId("4f7a09c1deadbeef");

  private final FakeClusterAccess cluster;
  private final List<NodeName> admitted = new ArrayList<>();
  private final List<KeyFingerprint> confirmed = new ArrayList<>();
  private final List<JoinKeyId> revoked = new ArrayList<>();
  private final ClusterCa ca = ClusterCa.create(new ClusterId("c1"));
  private final UsageMonitor usage;
  private final HealthMonitor health;
  private final Map<NodeName, FakeUsageSource> usageSources = new ConcurrentHashMap<>();
  private volatile Instant now = Instant.now();
  private final EventLog eventLog = new EventLog(PI1, () -> now);
  private volatile BindSourceUploads.Sink uploads =
      (_, request) -> new UploadResult(request.path(), UploadResult.UploadState.PENDING);
  private volatile StackTaskLookup.Source tasks = (_, _) -> new StackTasks(List.of());
  private volatile DockerVolumeSource volumes = (_, _) -> new DockerVolumes(List.of());
  private volatile ExternalResourceCheck.Source resources = (_, _) -> List.of();
  private volatile HealthGateController.Prober ingress = (_, _, _) -> OptionalInt.of(200);
  private volatile HealthGateController.Prober internalIngress = ingress;
  private volatile StackLogSource logs =
      (node, target) -> {
        throw new IOException("no log source configured");
      };

  private volatile Path agentSocket = Path.of("/nonexistent/agent.sock");
  private volatile RegistryGateway registries = (_, _) -> new RegistryResponse.Done();

  public ApiFixture(FakeClusterAccess cluster) {
    this.cluster = cluster;
    this.usage =
        new UsageMonitor(
            () -> cluster.state().map(state -> state.spec().nodes().values()).orElse(List.of()),
            node -> usageSource(node.name()),
            Duration.ZERO,
            () -> now);
    this.health =
        new HealthMonitor(context(), PI1, node -> () -> nodeHealth(node.name()), () -> {});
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
        new ApiContext(cluster, () -> now, eventLog),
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

  public void setLogSource(StackLogSource source) {
    logs = source;
  }

  public void setUploadSink(BindSourceUploads.Sink sink) {
    uploads = sink;
  }

  public void setResourceSource(ExternalResourceCheck.Source source) {
    resources = source;
  }

  public void setTaskSource(StackTaskLookup.Source source) {
    tasks = source;
  }

  private NodeHealth nodeHealth(NodeName node) throws IOException {
    if (cluster.lastPass().filter(pass -> pass.input().status(node).isEmpty()).isPresent()) {
      throw new IOException("connection refused");
    }
    return new NodeHealth(
        now,
        BuildVersion.NUMBER,
        Fact.unknown(NodeHealth.NOT_MEASURED_YET),
        Fact.unknown(NodeHealth.NOT_MEASURED_YET),
        Fact.unknown(NodeHealth.NOT_MEASURED_YET));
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

  public void setVolumeSource(DockerVolumeSource source) {
    volumes = source;
  }

  /** Sends the exec sessions of all nodes to the agent on this socket. */
  public void setAgentSocket(Path socket) {
    agentSocket = socket;
  }

  public void setRegistryGateway(RegistryGateway gateway) {
    registries = gateway;
  }

  public ApiContext context() {
    return new ApiContext(cluster, () -> now, eventLog);
  }

  public void advanceClock(Duration duration) {
    now = now.plus(duration);
  }

  public EventLog eventLog() {
    return eventLog;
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
            (node, target) -> logs.read(node, target),
            (node, stack) -> tasks.read(node, stack),
            (node, withSizes) -> volumes.read(node, withSizes),
            _ -> BoundedHttpClient.unix(agentSocket),
            (node, request) -> registries.send(node, request),
            (node, request) -> uploads.send(node, request),
            (node, kind) -> resources.names(node, kind),
            eventLog,
            usage,
            () -> Optional.of(health),
            tracer,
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
