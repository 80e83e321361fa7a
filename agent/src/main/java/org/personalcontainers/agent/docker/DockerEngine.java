package org.personalcontainers.agent.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.dockerjava.api.DockerClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerInfoCache;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.agent.docker.registry.DockerRegistryApi;
import org.personalcontainers.agent.docker.registry.ImagePruner;
import org.personalcontainers.agent.docker.registry.RegistryClient;
import org.personalcontainers.agent.docker.stack.DockerStackDeployCommand;
import org.personalcontainers.agent.docker.stack.LocalDataPlacement;
import org.personalcontainers.agent.docker.stack.ServiceCredentials;
import org.personalcontainers.agent.docker.stack.StackInspector;
import org.personalcontainers.agent.docker.stack.StackOperations;
import org.personalcontainers.agent.docker.swarm.CertificateValidityError;
import org.personalcontainers.agent.docker.swarm.DockerNetworkMapper;
import org.personalcontainers.agent.docker.swarm.DockerNetworkOperations;
import org.personalcontainers.agent.docker.swarm.IncompleteSwarmInitDetector;
import org.personalcontainers.agent.docker.swarm.JoiningNodeTracker;
import org.personalcontainers.agent.docker.swarm.SwarmMembershipParser;
import org.personalcontainers.agent.docker.swarm.SwarmNodeMapper;
import org.personalcontainers.agent.docker.swarm.SwarmNodeRemoval;
import org.personalcontainers.agent.docker.swarm.SwarmRaftPanicDetector;
import org.personalcontainers.agent.docker.swarm.SwarmSettingsUpdater;
import org.personalcontainers.agent.docker.swarm.UnderlayInterface;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.JoinToken;
import org.personalcontainers.core.port.SwarmNodeUpdate;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.Subnet;

/** Implements the Docker port with the Engine API on a Unix socket. */
public final class DockerEngine implements DockerDaemon {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * A shorter timeout for observations. It leaves time for the other requests, or for finding out
   * why the daemon does not respond.
   */
  private static final Duration OBSERVE_TIMEOUT = Duration.ofSeconds(3);

  /** Docker itself waits up to 20 s for a join before it responds. */
  private static final Duration MEMBERSHIP_TIMEOUT = Duration.ofSeconds(25);

  /** Docker itself waits 15 s for a registry. */
  private static final Duration REGISTRY_TIMEOUT = Duration.ofSeconds(20);

  private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(90);
  private static final String LISTEN_ADDRESS = "0.0.0.0:2377";

  /**
   * The prefix length of each network that is allocated from the address pool. This is Docker's
   * default.
   */
  private static final int SUBNET_SIZE = 24;

  private static final int PORT = 2377;

  private final Path root;
  private final DockerApiClient api;
  private final CommandRunner runner;
  private final InstantSource clock;
  private final SwarmRaftPanicDetector raftPanicDetector;
  private final SwarmSettingsUpdater settings;
  private final IncompleteSwarmInitDetector initTracker;
  private final DockerInfoCache infoCache;
  private final DockerNetworkOperations networks;
  private final DockerRegistryApi registry;
  private final StackOperations stacks;
  private final StackInspector stackInspector;
  private final JoiningNodeTracker joiningNodes = new JoiningNodeTracker(System::nanoTime);
  private volatile Optional<String> engineVersion = Optional.empty();

  /**
   * Creates a client.
   *
   * @param root the node's root directory, as this process sees it
   */
  public DockerEngine(Path root, Path socket, CommandRunner runner) {
    this(
        root,
        new DockerApiClient(socket, TIMEOUT),
        OBSERVE_TIMEOUT,
        runner,
        InstantSource.system());
  }

  /**
   * Creates a client that shares a lock with other readers of the Docker API.
   *
   * @param largeResponseLock held while a large response is read
   */
  public DockerEngine(Path root, Path socket, CommandRunner runner, Lock largeResponseLock) {
    this(
        root,
        new DockerApiClient(socket, TIMEOUT, largeResponseLock),
        OBSERVE_TIMEOUT,
        runner,
        InstantSource.system());
  }

  DockerEngine(
      Path root,
      DockerApiClient api,
      Duration observeTimeout,
      CommandRunner runner,
      InstantSource clock) {
    this.root = root;
    this.api = api;
    this.runner = runner;
    this.clock = clock;
    this.raftPanicDetector = new SwarmRaftPanicDetector(root, runner);
    this.settings = new SwarmSettingsUpdater(api);
    this.initTracker = new IncompleteSwarmInitDetector(root, settings::applyDefaults);
    this.infoCache = new DockerInfoCache(api.withTimeout(observeTimeout), System::nanoTime);
    UnderlayInterface underlay = new UnderlayInterface(api, runner);
    this.networks = new DockerNetworkOperations(api, this::cluster, underlay);
    this.registry = new DockerRegistryApi(api);
    this.stacks =
        new StackOperations(
            api,
            new DockerStackDeployCommand(runner, root.resolve("run"), this::cluster),
            registry,
            underlay::mtu,
            StackOperations.REMOVAL_TIMEOUT);
    this.stackInspector =
        new StackInspector(api.withTimeout(observeTimeout), observeTimeout, registry::lastResult);
  }

  @Override
  public Fact<SwarmMembership> membership() {
    return infoCache.unlessChanging(() ->
        raftPanicDetector.orDetectPanic(
            DockerResults.toFact(infoCache.get(), "/info", this::readInfo)));
  }

  private Fact<SwarmMembership> readInfo(JsonNode info) {
    engineVersion = Optional.ofNullable(info.path("ServerVersion").textValue());
    return initTracker.verify(info, SwarmMembershipParser.parse(info, root));
  }

  @Override
  public Optional<String> version() {
    return engineVersion;
  }

  /**
   * Lists the networks between the other two requests. Without a swarm leader, that list silently
   * omits the swarm's networks, whereas the other two requests fail. The stacks are a separate fact
   * that can be unknown on its own.
   */
  @Override
  public Fact<SwarmStatus> cluster() {
    return infoCache.unlessChanging(this::readSwarm);
  }

  private Fact<SwarmStatus> readSwarm() {
    return getAndParse(
        "/nodes",
        nodes ->
            getAndParse(
                "/networks",
                networks ->
                    getAndParse(
                        "/swarm", swarm -> Fact.known(toSwarmStatus(nodes, networks, swarm)))));
  }

  private SwarmStatus toSwarmStatus(JsonNode nodes, JsonNode networks, JsonNode swarm) {
    return SwarmNodeMapper.toSwarmStatus(
        joiningNodes.adjustStates(nodes), networks, swarm, stackInspector.inspect(nodes));
  }

  /**
   * Returns the task counts of all services. This is the cheapest way to detect that containers
   * started or stopped.
   */
  public Fact<List<ServiceStatus>> taskCounts() {
    return stackInspector.taskCounts();
  }

  @Override
  public Fact<SortedMap<NetworkName, MacvlanNodeConfig>> ranges() {
    return infoCache.unlessChanging(() ->
        getAndParse("/networks", networks -> Fact.known(DockerNetworkMapper.ranges(networks))));
  }

  @Override
  public Fact<JoinToken> joinToken(SwarmId swarm, SwarmRole role) {
    return getAndParse("/swarm", actual -> token(actual, swarm, role));
  }

  private static Fact<JoinToken> token(JsonNode actual, SwarmId swarm, SwarmRole role) {
    String id = actual.path("ID").asText();
    String field =
        switch (role) {
          case MANAGER -> "Manager";
          case WORKER -> "Worker";
        };
    return id.equals(swarm.value())
        ? Fact.known(new JoinToken(actual.path("JoinTokens").path(field).asText()))
        : Fact.unknown("this swarm manager is in swarm " + id + ", expected " + swarm);
  }

  private <T> Fact<T> getAndParse(String path, Function<JsonNode, Fact<T>> parser) {
    return DockerResults.toFact(api.get(path), path, parser);
  }

  @Override
  public DaemonResult init(IpAddress advertise, Subnet pool) {
    ObjectNode request =
        JsonNodeFactory.instance
            .objectNode()
            .put("ListenAddr", LISTEN_ADDRESS)
            .put("AdvertiseAddr", advertise.value())
            .put("SubnetSize", SUBNET_SIZE);
    request.putArray("DefaultAddrPool").add(pool.toString());
    SwarmSettingsUpdater.setCertificateLifetime(request.withObject("/Spec"));
    return infoCache.runChange(() ->
        initTracker.init(() ->
            DockerResults.from(api.withTimeout(MEMBERSHIP_TIMEOUT).post("/swarm/init", request))));
  }

  @Override
  public DaemonResult join(IpAddress advertise, IpAddress remote, JoinToken token) {
    Consumer<DockerClient> join =
        docker ->
            docker
                .joinSwarmCmd()
                .withListenAddr(LISTEN_ADDRESS)
                .withAdvertiseAddr(advertise.value())
                .withRemoteAddrs(List.of(withPort(remote)))
                .withJoinToken(token.value())
                .exec();
    return infoCache.runChange(() -> {
      DaemonResult result =
          initTracker.join(() -> DockerResults.from(api.withTimeout(MEMBERSHIP_TIMEOUT).run(join)));
      if (result instanceof DaemonResult.Done) {
        // A new swarm manager needs a second for its first response. No observation should wait
        // for that.
        api.get("/swarm");
      }
      return result;
    });
  }

  private static String withPort(IpAddress address) {
    return (address.isIpv4() ? address.value() : "[" + address + "]") + ":" + PORT;
  }

  @Override
  public DaemonResult forceNewCluster(IpAddress advertise) {
    return infoCache.runChange(() ->
        new SwarmQuorumRecovery(api.withTimeout(MEMBERSHIP_TIMEOUT))
            .force(LISTEN_ADDRESS, advertise));
  }

  @Override
  public DaemonResult leave() {
    return infoCache.runChange(() -> leave(true));
  }

  /** A partly initialized swarm has a swarm manager, which can only leave with force. */
  @Override
  public DaemonResult abortJoin() {
    boolean force = initTracker.isUnfinished();
    return infoCache.runChange(() -> leave(force));
  }

  private DaemonResult leave(boolean force) {
    DockerApiResponse response =
        api.withTimeout(MEMBERSHIP_TIMEOUT)
            .run(docker -> docker.leaveSwarmCmd().withForceEnabled(force).exec());
    return response instanceof DockerApiResponse.Failed(int status, String message)
            && message.contains("not part of a swarm")
        ? new DaemonResult.Done()
        : DockerResults.from(response);
  }

  /**
   * Does not restart while the clock is wrong: a restart would not help, and systemd would soon
   * reach its start limit.
   */
  @Override
  public DaemonResult restart() {
    Instant now = clock.instant();
    return membership().ifKnown().filter(actual -> isClockWrong(actual, now)).isPresent()
        ? new DaemonResult.Busy(
            "waiting for the system clock to be corrected: a swarm certificate is not valid at the"
                + " current time")
        : restartNow();
  }

  private static boolean isClockWrong(SwarmMembership actual, Instant now) {
    return actual instanceof SwarmMembership.ClockSkew(String reason)
        && CertificateValidityError.parse(reason).filter(error -> error.appliesAt(now)).isPresent();
  }

  private DaemonResult restartNow() {
    return runner
        .run(RESTART_TIMEOUT, List.of("systemctl", "restart", "docker.service"))
        .error()
        .<DaemonResult>map(
            cause -> new DaemonResult.Indeterminate("systemctl restart docker failed: " + cause))
        .orElse(new DaemonResult.Done());
  }

  @Override
  public DaemonResult setHeartbeat(Duration heartbeat, long version) {
    return settings.setHeartbeat(heartbeat, version);
  }

  @Override
  public DaemonResult update(SwarmNodeId member, SwarmNodeUpdate change, long version) {
    return api.getAndApply(
        "/nodes/" + member,
        node -> update(member, node, SwarmNodeMapper.updatedSpec(node, change), version));
  }

  @Override
  public DaemonResult relabel(
      SwarmNodeId member,
      SortedMap<LabelName, String> expected,
      SortedMap<LabelName, String> labels) {
    return api.getAndApply(
        "/nodes",
        nodes -> {
          for (JsonNode node : nodes) {
            if (node.path("ID").asText().equals(member.value())) {
              return relabel(member, node, expected, labels);
            }
          }
          return new DaemonResult.Outdated("the swarm has no node " + member);
        });
  }

  private DaemonResult relabel(
      SwarmNodeId member,
      JsonNode node,
      SortedMap<LabelName, String> expected,
      SortedMap<LabelName, String> labels) {
    var actual = SwarmNodeMapper.labels(node.path("Spec"));
    if (actual.equals(labels)) {
      return new DaemonResult.Done();
    }
    return actual.equals(expected)
        ? update(
            member,
            node,
            SwarmNodeMapper.relabeledSpec(node, labels),
            SwarmNodeMapper.version(node))
        : new DaemonResult.Outdated("the labels of the swarm node have changed");
  }

  private DaemonResult update(SwarmNodeId member, JsonNode node, ObjectNode spec, long version) {
    return spec.equals(node.path("Spec"))
        ? new DaemonResult.Done()
        : SwarmSettingsUpdater.writeIfVersionMatches(
            node, version, () -> api.post("/nodes/" + member + "/update?version=" + version, spec));
  }

  @Override
  public DaemonResult remove(SwarmNodeId member) {
    return new SwarmNodeRemoval(api, member).remove();
  }

  @Override
  public DaemonResult createRange(MacvlanNodeConfig range) {
    return networks.createRange(range);
  }

  @Override
  public DaemonResult create(SwarmNetwork network) {
    return networks.create(network);
  }

  @Override
  public DaemonResult replaceTasks(
      StackName stack, ServiceName name, long version, boolean spreads) {
    return api.getAndApply(
        "/services/" + stack + "_" + name,
        service -> {
          if (SwarmNodeMapper.version(service) != version) {
            return new DaemonResult.Outdated("service " + name + " has changed");
          }
          ObjectNode spec = service.path("Spec").deepCopy();
          spec.withObject("/TaskTemplate")
              .put("ForceUpdate", spec.at("/TaskTemplate/ForceUpdate").asLong() + 1);
          if (spreads) {
            // With start-first, the scheduler would still count the task that it replaces.
            // The next deployment restores the service's own settings.
            long delay =
                Math.max(spec.at("/UpdateConfig/Delay").asLong(), Duration.ofSeconds(10).toNanos());
            spec.withObject("/UpdateConfig")
                .put("Order", "stop-first")
                .put("Parallelism", 1)
                .put("Delay", delay);
          }
          return DockerResults.from(
              api.post(
                  "/services/%s/update?version=%d".formatted(service.path("ID").asText(), version),
                  spec));
        });
  }

  @Override
  public DaemonResult unpin(StackName stack, ServiceName service) {
    return LocalDataPlacement.unpin(api, stack, service);
  }

  @Override
  public Fact<RenderedStack> pinToLocalData(
      StackName name, RenderedStack stack, Set<ServiceName> services) {
    String self =
        infoCache.get() instanceof DockerApiResponse.Ok(JsonNode actual)
            ? actual.at("/Swarm/NodeID").asText()
            : "";
    return LocalDataPlacement.load(api, name, self)
        .map(placement -> placement.apply(api, stack, services));
  }

  @Override
  public DaemonResult deploy(
      StackName name,
      RenderedStack stack,
      List<RegistryCredential> registries,
      Set<ServiceName> deferred) {
    return switch (LocalDataPlacement.pinToVolumes(api, stack)) {
      case Fact.Known<RenderedStack>(RenderedStack pinned) ->
          stacks.deploy(name, pinned, registries, deferred);
      case Fact.Unknown<RenderedStack>(String reason) -> new DaemonResult.Busy(reason);
    };
  }

  /** Records the platform of an image that no registry has. */
  public void rememberPlatform(ImageReference image, String platform) {
    registry.remember(image.value(), new RegistryResponse.Manifest("", List.of(platform)));
  }

  /** Executes a registry request of the leader. */
  public RegistryResponse execute(RegistryRequest request) {
    return switch (request) {
      case RegistryRequest.Login(var credential) -> registry.login(credential, REGISTRY_TIMEOUT);
      case RegistryRequest.ApplyCredentials(var all) -> new ServiceCredentials(all).apply(api);
      case RegistryRequest.FindLatest find -> RegistryClient.findLatest(find, root, info());
      case RegistryRequest.Describe describe -> registry.describe(describe, root, info());
      case RegistryRequest.DescribeLocal(var image) -> registry.describeLocal(image);
      case RegistryRequest.ShareInspection(var image, var result) -> {
        registry.remember(image.value(), result);
        yield new RegistryResponse.Done();
      }
      case RegistryRequest.Prune(var keep, var logins) ->
          new ImagePruner(
                  api,
                  keep,
                  image ->
                      registry.inspect(
                          image, RegistryCredential.find(logins, image), REGISTRY_TIMEOUT))
              .prune();
      case RegistryRequest.FindKnown(var image) -> registry.findKnown(image);
      case RegistryRequest.Inspect(var image, var credential) ->
          registry.inspect(image.value(), credential, REGISTRY_TIMEOUT);
    };
  }

  private JsonNode info() {
    return infoCache.get() instanceof DockerApiResponse.Ok(JsonNode info)
        ? info
        : MissingNode.getInstance();
  }

  @Override
  public DaemonResult remove(StackName name) {
    return stacks.remove(name);
  }
}
