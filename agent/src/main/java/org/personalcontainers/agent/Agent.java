package org.personalcontainers.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.personalcontainers.agent.backup.RepositoryEndpoints;
import org.personalcontainers.agent.block.LoopDevices;
import org.personalcontainers.agent.docker.ContainerStopper;
import org.personalcontainers.agent.docker.DockerEngine;
import org.personalcontainers.agent.docker.DockerEventWatcher;
import org.personalcontainers.agent.docker.UnregisteredTaskRestarter;
import org.personalcontainers.agent.docker.registry.ImagePuller;
import org.personalcontainers.agent.docker.stack.AnonymousVolumeClient;
import org.personalcontainers.agent.doctor.DiagnosticsEndpoint;
import org.personalcontainers.agent.doctor.LinkSpeedEndpoints;
import org.personalcontainers.agent.doctor.SupportFilesEndpoint;
import org.personalcontainers.agent.exec.ExecEndpoint;
import org.personalcontainers.agent.executor.JoinTokenSource;
import org.personalcontainers.agent.executor.StepExecutor;
import org.personalcontainers.agent.files.MountedFileEndpoints;
import org.personalcontainers.agent.health.MachineProbe;
import org.personalcontainers.agent.health.ManagerHealthProbe;
import org.personalcontainers.agent.health.NetworkDiagnostics;
import org.personalcontainers.agent.health.NetworkMonitor;
import org.personalcontainers.agent.host.DirectoryContentsEndpoint;
import org.personalcontainers.agent.host.DirectorySpaceEndpoint;
import org.personalcontainers.agent.host.HostFactCollector;
import org.personalcontainers.agent.host.LinuxHost;
import org.personalcontainers.agent.ingress.AcmeChallengeServer;
import org.personalcontainers.agent.ingress.DockerProxyListener;
import org.personalcontainers.agent.ingress.DockerSocketProxy;
import org.personalcontainers.agent.ingress.RoutingSnapshotEndpoint;
import org.personalcontainers.agent.jobs.FenceStore;
import org.personalcontainers.agent.jobs.FileFenceStore;
import org.personalcontainers.agent.jobs.JobScheduler;
import org.personalcontainers.agent.jobs.LockingJobScheduler;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.agent.jobs.PauseDetector;
import org.personalcontainers.agent.jobs.RevokedKeysFile;
import org.personalcontainers.agent.jobs.StepRunner;
import org.personalcontainers.agent.login.ForwardAuthServer;
import org.personalcontainers.agent.logs.LogEndpoint;
import org.personalcontainers.agent.network.DockerBridge;
import org.personalcontainers.agent.network.StalledSwarmConnections;
import org.personalcontainers.agent.prometheus.DockerMetricsEndpoint;
import org.personalcontainers.agent.prometheus.PrometheusFiles;
import org.personalcontainers.agent.prometheus.ScrapeTargetEndpoint;
import org.personalcontainers.agent.runtime.NetworkNamespaces;
import org.personalcontainers.agent.runtime.RepluggedDeviceRestarter;
import org.personalcontainers.agent.server.AgentAuthorizer;
import org.personalcontainers.agent.server.AgentAuthorizer.Permission;
import org.personalcontainers.agent.server.AgentMetrics;
import org.personalcontainers.agent.server.AgentRouter;
import org.personalcontainers.agent.server.DockerEndpoints;
import org.personalcontainers.agent.server.FenceCheckFilter;
import org.personalcontainers.agent.server.ObservationEndpoint;
import org.personalcontainers.agent.server.StepEndpoint;
import org.personalcontainers.agent.server.StepRecorder;
import org.personalcontainers.agent.status.HostConfigFingerprint;
import org.personalcontainers.agent.status.StatusCollector;
import org.personalcontainers.agent.status.StatusPoller;
import org.personalcontainers.agent.status.StatusSnapshot;
import org.personalcontainers.agent.status.TaskCountWatcher;
import org.personalcontainers.agent.system.AptPackages;
import org.personalcontainers.agent.system.JvmUpgradeDetectingRunner;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.upload.ImageLoader;
import org.personalcontainers.agent.upload.UploadEndpoint;
import org.personalcontainers.agent.usage.UsageEndpoint;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.image.StandbyImages;
import org.personalcontainers.core.json.ProbeResponse;
import org.personalcontainers.core.json.SwarmJoinTokenMessage;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.port.JoinToken;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.gluster.brick.BrickFileReader;
import org.personalcontainers.gluster.brick.BrickImage;
import org.personalcontainers.gluster.host.GlusterCliAdapter;
import org.personalcontainers.gluster.host.StorageHealthProbe;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentInfo;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.identity.UnixGroups;

/** A running agent. Wires its components together and owns its sockets. */
public final class Agent implements AutoCloseable {
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(25);
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(9);

  /**
   * How long firewall and glusterd facts are cached. A manual change to them can be reported this
   * much later.
   */
  private static final Duration FACT_CACHE_TTL = Duration.ofSeconds(2);

  private static final Duration ADDRESS_POLL_INTERVAL = Duration.ofSeconds(2);
  private static final Duration NAMESPACE_CHECK_INTERVAL = Duration.ofSeconds(2);
  private static final Duration DEVICE_CHECK_INTERVAL = Duration.ofSeconds(3);
  private static final Duration MOUNT_CHECK_INTERVAL = Duration.ofSeconds(10);
  private static final Executor EXECUTOR = Thread::startVirtualThread;

  /**
   * Allows only one large Docker API response to be read at a time, because the heap has room for
   * only one.
   */
  private final Lock largeResponseLock = new ReentrantLock(true);

  private final AgentPaths paths;
  private final NodeName node;
  private final String instanceId = UUID.randomUUID().toString();
  private final MonotonicClock clock = MonotonicClock.system();
  private final PauseDetector pauseDetector = new PauseDetector(clock);
  private final AptPackages packages = new AptPackages(new ProcessCommandRunner(List.of()));
  private final FenceStore fenceStore;
  private final RevokedKeysFile revokedKeys;
  private final DockerEngine docker;
  private final GlusterCliAdapter gluster;
  private final LinuxHost host;
  private final NetworkMonitor networkMonitor;
  private final DockerEventWatcher events;
  private final PeriodicTask registrationCheck;
  private final HostFactCollector hostFacts;
  private final UsageEndpoint usage;
  private final ImagePuller images;
  private final StatusPoller poller;
  private final UploadEndpoint uploads;

  private final JobScheduler jobs;
  private final StepRecorder recorder;
  private final JoinService joinService;
  private final BoundedHttpServer socketServer;
  private final Optional<DockerProxyListener> socketProxy;
  private final AcmeChallengeServer challenges = new AcmeChallengeServer();
  private final ForwardAuthServer login;
  private final BoundedHttpServer tlsServer;

  private Agent(AgentPaths paths, Consumer<String> log, Runnable restart) throws IOException {
    this.paths = paths;
    this.node = paths.readNodeName();
    this.fenceStore = FileFenceStore.open(paths.fence());
    this.docker =
        new DockerEngine(
            paths.root(),
            paths.dockerSocket(),
            new ProcessCommandRunner(List.of()),
            largeResponseLock);
    this.gluster =
        new GlusterCliAdapter(
            node, new ProcessCommandRunner(List.of()), FACT_CACHE_TTL, this::isRoutine);
    this.host =
        new LinuxHost(
            paths.root(), createCommandRunner(log, restart), FACT_CACHE_TTL, challenges::update);
    restoreIngress(host, log);
    refreshHostConfig(host, log);
    this.networkMonitor =
        new NetworkMonitor(
            node, paths.root(), host::nodes, new ProcessCommandRunner(List.of()), log);

    this.uploads = new UploadEndpoint(paths.root(), host::mounts);
    this.recorder = new StepRecorder(log);
    this.jobs = createScheduler(gluster, host);
    this.registrationCheck =
        new PeriodicTask("restart unregistered tasks", UnregisteredTaskRestarter.GRACE_PERIOD, log);
    this.events = new DockerEventWatcher(paths.dockerSocket(), this::wake, registrationCheck::wake);
    this.usage = new UsageEndpoint(paths.root(), paths.dockerSocket());
    this.images =
        new ImagePuller(
            paths.dockerSocket(),
            paths.root(),
            new ProcessCommandRunner(List.of()),
            usage,
            this::wake);
    this.poller = createPoller();
    fenceStore.problem().ifPresent(log);
    this.revokedKeys = RevokedKeysFile.open(paths.revokedKeys(), log);
    ManagerUnit manager =
        new ManagerUnit(
            new ProcessCommandRunner(List.of()), paths.managerEnabledLink(), host::unitsChanged);
    this.hostFacts =
        new HostFactCollector(
            paths.root(), paths.dockerSocket(), new ProcessCommandRunner(List.of()));
    this.joinService =
        new JoinService(
            paths,
            node,
            poller,
            () -> hostFacts.collectForJoin(gluster::splitBrainVolumes),
            revokedKeys::keys,
            manager,
            log,
            restart);
    AgentRouter router =
        createRouter(
            new AgentAuthorizer(new UnixGroups(paths.groupFile()), revokedKeys::keys), manager);
    this.socketServer = BoundedHttpServer.forOperators(paths.socket(), router);
    DockerBridge bridge = new DockerBridge(new ProcessCommandRunner(List.of()));
    this.login = new ForwardAuthServer(paths.ingress(), bridge, joinService::tls, log);
    this.socketProxy = openSocketProxy(log);
    this.tlsServer =
        BoundedHttpServer.tls(
            paths.listenAddress(),
            joinService::tls,
            ServerLimits.forDaemon(),
            joinService.tlsHandler(router));
  }

  /**
   * Every observation of the host starts processes, so a JVM that can no longer do so is detected
   * quickly.
   */
  private static CommandRunner createCommandRunner(Consumer<String> log, Runnable restart) {
    return new JvmUpgradeDetectingRunner(
        new ProcessCommandRunner(List.of()),
        () -> {
          log.accept(
              "the JVM was replaced on disk and cannot start processes; restarting the agent");
          restart.run();
        });
  }

  private StatusPoller createPoller() {
    StatusCollector collector = new StatusCollector(node, docker, gluster, host, EXECUTOR);
    return new StatusPoller(
        () ->
            events.withUnhealthyContainers(collector.get()).toBuilder()
                .standby(images.status())
                .build(),
        jobs::running,
        () ->
            List.of(new HostConfigFingerprint(paths.root()).get(), LoopDevices.usage(paths.root())),
        StatusPoller.PollTiming.DEFAULT);
  }

  private JobScheduler createScheduler(GlusterDaemon gluster, HostSystem host) {
    StepRunner runner =
        (step, payload) ->
            new StepExecutor(node, docker, gluster, host, fixedToken(payload.token()), payload)
                .execute(step);
    var listener = new ObserveAfterJobListener(recorder, this::wake);
    return new LockingJobScheduler(fenceStore, runner, clock, pauseDetector, EXECUTOR, listener);
  }

  private static JoinTokenSource fixedToken(Optional<SwarmJoinTokenMessage> token) {
    return (via, swarm, role) ->
        token
            .map(secret -> Fact.known(new JoinToken(secret.value())))
            .orElseGet(() -> Fact.unknown("the step request did not include the swarm join token"));
  }

  private void wake() {
    poller.wake();
  }

  private boolean isRoutine() {
    return poller.isRoutine();
  }

  /**
   * Starts the agent and its background threads.
   *
   * @param restart exits this process so that systemd starts a new one
   */
  public static Agent start(AgentPaths paths, Consumer<String> log, Runnable restart)
      throws IOException {
    RefusalLog.PROCESS.logTo(log);
    Agent agent = new Agent(paths, log, restart);
    Thread.ofVirtual().name("status-poller").start(agent.poller::run);
    Thread.ofVirtual().name("docker-events").start(agent.events::run);
    Thread.ofVirtual().name("task-count-watcher").start(agent.taskCountWatcher()::run);
    PeriodicTask.every(
        PauseDetector.TICK_INTERVAL, "detect pauses", log, agent.pauseDetector::tick);
    agent.joinService.start();
    agent.login.resume();
    // A mount can come up without a step, for example at boot. Containers that started earlier do
    // not see it, and the manager cannot detect this, because the node looks healthy.
    PeriodicTask.every(
        MOUNT_CHECK_INTERVAL,
        "restart containers with stale mounts",
        log,
        () -> agent.host.restartStaleContainers().forEach(log));
    PeriodicTask.every(
        ADDRESS_POLL_INTERVAL, "update the internal entry point", log, agent::followAddresses);
    PeriodicTask.every(
        DEVICE_CHECK_INTERVAL,
        "restart containers with replugged devices",
        log,
        new RepluggedDeviceRestarter(
                new NodeFileSystem(paths.root()), new ContainerStopper(paths.dockerSocket()), log)
            ::run);
    PeriodicTask.every(
        NAMESPACE_CHECK_INTERVAL,
        "share network namespaces",
        log,
        new NetworkNamespaces(new NodeFileSystem(paths.root()), paths.dockerSocket(), log)::run);
    agent.registrationCheck.start(
        UnregisteredTaskRestarter.GRACE_PERIOD,
        new UnregisteredTaskRestarter(paths.dockerSocket(), System::nanoTime, log)::run);
    agent.prometheusFiles().start(log);
    if (paths.isRealHost()) {
      Thread.ofVirtual().name("network-monitor").start(agent.networkMonitor::run);
      PeriodicTask.every(
          StalledSwarmConnections.CHECK_INTERVAL,
          "close stalled swarm connections",
          log,
          new StalledSwarmConnections(new ProcessCommandRunner(List.of()), log)::closeAll);
    }
    return agent;
  }

  private PrometheusFiles prometheusFiles() {
    return new PrometheusFiles(
        paths.prometheus(),
        paths.dockerSocket(),
        PrometheusFiles.ManagerNodes.overTls(joinService::swarmManagers, joinService::tls),
        InstantSource.system());
  }

  private TaskCountWatcher taskCountWatcher() {
    return new TaskCountWatcher(poller, docker::taskCounts);
  }

  /** The address of the internal entry point can appear at any time, for example with a VPN. */
  private void followAddresses() {
    if (host.refreshAddresses()) {
      wake();
    }
  }

  private static void refreshHostConfig(LinuxHost host, Consumer<String> log) {
    try {
      host.refresh();
    } catch (IOException e) {
      log.accept("cannot refresh the host configuration: " + e.getMessage());
    }
  }

  /** The restored certificates can be out of date. The leader then installs newer ones. */
  private static void restoreIngress(LinuxHost host, Consumer<String> log) {
    try {
      host.restoreIngress();
    } catch (IOException e) {
      log.accept("cannot restore the ingress configuration:  " + e.getMessage());
    }
  }

  /** A failure is only logged, because the rest of the agent must still start. */
  private Optional<DockerProxyListener> openSocketProxy(Consumer<String> log) {
    try {
      return Optional.of(
          DockerProxyListener.open(
              paths.ingress(),
              DockerSocketProxy.forDaemon(
                  paths.dockerSocket(),
                  largeResponseLock,
                  joinService::tls,
                  revokedKeys::keys,
                  login::url)));
    } catch (IOException e) {
      log.accept("cannot open the Docker socket proxy for Traefik: " + e.getMessage());
      return Optional.empty();
    }
  }

  /** Each probe returns within a second, and does slow work in the background. */
  private AgentRoute healthRoute(AnonymousVolumeClient anonymous) {
    MachineProbe machine =
        new MachineProbe(
            paths.root(), host::brickRoots, new ProcessCommandRunner(List.of()), System::nanoTime);
    StorageHealthProbe storage =
        new StorageHealthProbe(
            paths.root(),
            gluster,
            () -> poller.latest().map(snapshot -> snapshot.observation().status()),
            this::wake);
    var manager = new ManagerHealthProbe(BoundedHttpClient.unix(paths.managerSocket()));
    return AgentRoute.of(
        AgentEndpoints.GET_HEALTH,
        _ ->
            new NodeHealth(
                Instant.now(),
                BuildVersion.NUMBER,
                machine.get(),
                networkMonitor.get(),
                storage.get(),
                manager.get(),
                anonymous.latest()));
  }

  private AgentRouter createRouter(AgentAuthorizer authorizer, ManagerUnit manager) {
    Path socket = paths.dockerSocket();
    CommandRunner runner = new ProcessCommandRunner(List.of());
    ExecEndpoint exec = new ExecEndpoint(socket);
    DockerEndpoints swarm = new DockerEndpoints(socket, largeResponseLock);
    AnonymousVolumeClient anonymous = new AnonymousVolumeClient(socket, paths.root());
    FenceCheckFilter fenced = new FenceCheckFilter(fenceStore);
    return new AgentRouter(authorizer)
        .add(
            Permission.OBSERVE,
            AgentRoute.of(AgentEndpoints.GET_NODE, _ -> agentInfo()),
            observationRoute(authorizer),
            healthRoute(anonymous),
            AgentRoute.of(AgentEndpoints.LIST_ANONYMOUS_VOLUMES, _ -> anonymous.list()),
            usage.route(),
            new LogEndpoint(socket, largeResponseLock).route(),
            AgentRoute.of(AgentEndpoints.LIST_STACK_TASKS, swarm::stackTasks),
            AgentRoute.of(AgentEndpoints.LIST_NODE_TASKS, swarm::nodeTasks),
            AgentRoute.of(AgentEndpoints.GET_TASK_DISTRIBUTION, _ -> swarm.distribution()),
            AgentRoute.of(AgentEndpoints.GET_UPDATES, _ -> packages.pending()),
            AgentRoute.of(AgentEndpoints.LIST_RESOURCES, swarm::resources),
            AgentRoute.of(AgentEndpoints.LIST_DOCKER_VOLUMES, swarm::volumes),
            DirectorySpaceEndpoint.route(),
            new DirectoryContentsEndpoint(host).route(),
            AgentRoute.of(AgentEndpoints.LIST_JOIN_REQUESTS, _ -> joinService.joinRequests()))
        .add(
            Permission.EXECUTE,
            new StepEndpoint(jobs, clock, STEP_TIMEOUT).route(),
            AgentRoute.of(AgentEndpoints.GET_JOIN_TOKEN, this::joinToken),
            new AgentRoute(AgentEndpoints.EXEC, exec::start),
            AgentRoute.of(AgentEndpoints.SEND_EXEC_INPUT, exec::input),
            AgentRoute.of(AgentEndpoints.QUERY_REGISTRY, (_, request) -> registry(request)),
            AgentRoute.of(AgentEndpoints.PULL_IMAGES, (_, request) -> pull(request)),
            AgentRoute.of(AgentEndpoints.RENAME_ANONYMOUS_VOLUME, (_, it) -> anonymous.rename(it)),
            AgentRoute.of(AgentEndpoints.PROBE_INTERNAL_INGRESS, swarm::probeInternalIngress),
            AgentRoute.of(AgentEndpoints.PROBE_INGRESS, swarm::probeIngress),
            checkVipRoute(),
            uploads.route(),
            AgentRoute.of(AgentEndpoints.ADVANCE_JOB, (_, request) -> swarm.advance(request)),
            AgentRoute.of(
                AgentEndpoints.GET_SUPPORT_FILES, _ -> new SupportFilesEndpoint(runner).collect()),
            fenced.wrap(new ManagerMembershipProxy(manager, paths.managerSocket()).route()),
            fenced.wrap(AgentRoute.of(AgentEndpoints.STOP_MANAGER, _ -> manager.stop())))
        .add(Permission.EXECUTE, brickRoutes(runner))
        .add(Permission.EXECUTE, new RepositoryEndpoints().routes())
        .add(Permission.EXECUTE, new MountedFileEndpoints(runner, socket).routes())
        .add(
            Permission.EXECUTE,
            new ImageLoader(uploads, socket, paths.root(), docker::rememberPlatform).routes())
        .add(
            Permission.ROUTES,
            RoutingSnapshotEndpoint.forDaemon(socket, largeResponseLock).route(),
            new ScrapeTargetEndpoint(socket, largeResponseLock).route())
        .add(
            Permission.METRICS,
            new AgentRoute(
                AgentEndpoints.GET_METRICS, new AgentMetrics(recorder, jobs, poller)::handle),
            new DockerMetricsEndpoint(paths.dockerMetricsSocket()).route())
        .add(Permission.DIAGNOSE, diagnosticsRoute(runner))
        .add(Permission.EXECUTE, LinkSpeedEndpoints.routes())
        .add(
            Permission.BOOTSTRAP, AgentRoute.of(AgentEndpoints.START_MANAGER, _ -> manager.start()))
        .add(
            Permission.ADMIT,
            AgentRoute.of(
                AgentEndpoints.GET_BOOTSTRAP_CANDIDATES, _ -> joinService.local().candidates()),
            AgentRoute.of(AgentEndpoints.CLAIM, (_, request) -> joinService.claim(request)),
            AgentRoute.of(
                AgentEndpoints.ADMIT, (_, admission) -> joinService.local().admit(admission)));
  }

  private AgentRoute checkVipRoute() {
    return AgentRoute.of(
        AgentEndpoints.CHECK_VIP,
        (_, config) -> new ProbeResponse.Address(host.vipProblem(config)));
  }

  private AgentRoute observationRoute(AgentAuthorizer authorizer) {
    return new ObservationEndpoint(
            fenceStore, poller, revokedKeys, authorizer, gluster::skipHealCounts)
        .route();
  }

  private AgentRoute[] brickRoutes(CommandRunner runner) {
    return new AgentRoute[] {
      AgentRoute.of(
          AgentEndpoints.READ_BRICK_FILES,
          (_, query) -> BrickFileReader.read(paths.root(), runner, query)),
      AgentRoute.of(
          AgentEndpoints.LIST_DIRTY_SHARDS,
          (_, query) -> image(query.brick(), query.volume()).dirtyShards()),
      AgentRoute.of(
          AgentEndpoints.READ_SHARD_CHECKSUMS,
          (_, query) ->
              image(query.brick(), query.volume())
                  .checksums(query.shard(), paths.root().resolve("run")))
    };
  }

  private BrickImage image(HostPath brick, BlockVolumeName volume) {
    return new BrickImage(
        new ProcessCommandRunner(List.of()),
        paths.root().resolve(brick.value().substring(1)),
        volume);
  }

  private AgentRoute diagnosticsRoute(CommandRunner runner) {
    DiagnosticsEndpoint.Sources sources =
        new DiagnosticsEndpoint.Sources(
            this::currentStatus,
            hostFacts::collect,
            joinService::isMember,
            () -> new NetworkDiagnostics(node, networkMonitor, paths.dockerSocket(), runner));
    return new DiagnosticsEndpoint(node, paths.root(), runner, sources).route();
  }

  private NodeStatus currentStatus() {
    try {
      Optional<StatusSnapshot> snapshot = poller.fresh(Duration.ZERO, STATUS_TIMEOUT);
      if (snapshot.isPresent()) {
        return snapshot.get().observation().status();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return NodeStatus.builder(node).build();
  }

  private SwarmJoinTokenMessage joinToken(ServerRequest request) throws IOException {
    Fact<JoinToken> token =
        docker.joinToken(
            request.require(AgentEndpoints.SWARM), request.require(AgentEndpoints.ROLE));
    return new SwarmJoinTokenMessage(AgentRoute.known(token).value());
  }

  private NoBody pull(StandbyImages request) throws IOException {
    images.update(request);
    return NoBody.INSTANCE;
  }

  private RegistryResponse registry(RegistryRequest request) {
    RegistryResponse response = docker.execute(request);
    if (request instanceof RegistryRequest.ShareInspection) {
      // The result changes the errors of tasks.
      wake();
    }
    return response;
  }

  private AgentInfo agentInfo() {
    return new AgentInfo(
        node, BuildVersion.NUMBER, instanceId, fenceStore.highest(), fenceStore.problem());
  }

  /** Returns the loopback address of the TLS port that managers connect to. */
  public InetSocketAddress loopbackAddress() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), tlsServer.address().getPort());
  }

  /**
   * Closes the sockets. Running commands continue, and the next agent process observes their
   * outcome.
   */
  @Override
  public void close() throws IOException {
    socketServer.close();
    if (socketProxy.isPresent()) {
      socketProxy.get().close();
    }
    challenges.close();
    login.close();
    tlsServer.close();
    joinService.close();
  }

  /** Wakes the status poller after each job, because the job may have changed the node. */
  private record ObserveAfterJobListener(LockingJobScheduler.Listener delegate, Runnable wake)
      implements LockingJobScheduler.Listener {
    @Override
    public void started(JobScheduler.JobRequest request) {
      delegate.started(request);
    }

    @Override
    public void finished(JobScheduler.JobRequest request, StepResult result, Duration duration) {
      delegate.finished(request, result, duration);
      wake.run();
    }
  }
}
