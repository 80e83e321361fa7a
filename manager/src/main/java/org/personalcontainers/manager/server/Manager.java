package org.personalcontainers.manager.server;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.api.ApiRouter;
import org.personalcontainers.manager.api.ApiWiring;
import org.personalcontainers.manager.api.BootstrapEndpoints;
import org.personalcontainers.manager.api.LeaderForwarder;
import org.personalcontainers.manager.api.ManagerApi;
import org.personalcontainers.manager.api.WebUiHandler;
import org.personalcontainers.manager.cluster.join.Bootstrapper;
import org.personalcontainers.manager.cluster.join.JoinKeyRepository;
import org.personalcontainers.manager.cluster.join.JoinRequestEndpoints;
import org.personalcontainers.manager.cluster.join.LocalAgentSocketClient;
import org.personalcontainers.manager.cluster.join.NodeAdmission;
import org.personalcontainers.manager.cluster.membership.ManagerStatus;
import org.personalcontainers.manager.cluster.membership.MemberCommand;
import org.personalcontainers.manager.cluster.peer.ForwardedRequestHandler;
import org.personalcontainers.manager.cluster.spec.SpecStackDeployer;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.agents.AgentSource;
import org.personalcontainers.manager.control.preview.PlanView;
import org.personalcontainers.manager.control.reconciler.ReconcileTracer;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.control.state.ReconcileRecorder;
import org.personalcontainers.manager.monitoring.health.HealthMonitor;
import org.personalcontainers.manager.monitoring.metrics.ManagerMetrics;
import org.personalcontainers.manager.monitoring.metrics.MetricsCertificateEndpoint;
import org.personalcontainers.manager.monitoring.metrics.ReconcileCounters;
import org.personalcontainers.manager.monitoring.usage.UsageMonitor;
import org.personalcontainers.manager.storage.backup.BackupRecords;
import org.personalcontainers.manager.store.StateSchema;
import org.personalcontainers.manager.store.VersionedStore;
import org.personalcontainers.manager.store.atomix.FatalErrorHandler;
import org.personalcontainers.manager.store.atomix.RaftSettings;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.manager.workload.certificates.AcmeSubprocess;
import org.personalcontainers.manager.workload.certificates.CertificateRepository;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.AgentErrorException;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.RateLimitFilter;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.InvalidCredentialException;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.UnixGroups;

/** A running manager: its store, its reconciler and its sockets. */
public final class Manager implements AutoCloseable {

  private static final Duration ADMISSION_HOLD = Duration.ofSeconds(20);

  /** The delay between attempts to reach an agent that is still starting. */
  private static final Duration AGENT_RETRY_DELAY = Duration.ofSeconds(5);

  /** How often the manager checks whether the wall clock has been set. */
  private static final Duration CLOCK_CHECK_INTERVAL = Duration.ofMinutes(1);

  private static final String DISK_ROLLBACK_MESSAGE =
      "disk rollback detected: the manager will not vote until it has caught up with the other"
          + " managers";

  private final ClusterLifecycle lifecycle;
  private final BoundedHttpServer socket;
  private final BoundedHttpServer tlsServer;
  private final EventLog eventLog;
  private final List<Runnable> stopActions;

  private Manager(
      ClusterLifecycle lifecycle,
      BoundedHttpServer socket,
      BoundedHttpServer tlsServer,
      EventLog eventLog,
      List<Runnable> stopActions) {
    this.eventLog = eventLog;
    this.lifecycle = lifecycle;
    this.socket = socket;
    this.tlsServer = tlsServer;
    this.stopActions = stopActions;
  }

  /**
   * Starts the manager from the data on disk. Blocks until its sockets are open.
   *
   * @param fatalHandler called when the store can no longer be trusted
   */
  public static Manager start(
      ManagerPaths paths, Consumer<String> log, FatalErrorHandler fatalHandler) throws IOException {
    InstantSource clock = InstantSource.system();
    SecureRandom random = new SecureRandom();
    var self = ManagerIdentity.loadOrCreate(paths.nodeName(), paths.identityDirectory());
    EventLog eventLog = new EventLog(self.node(), clock);
    ReconcileRecorder recorder = new ReconcileRecorder(eventLog);
    ReconcileTracer tracer = new ReconcileTracer(clock, recorder);
    ReconcileCounters metrics = new ReconcileCounters(tracer);
    DeferredRequestHandler forwardedHandler = new DeferredRequestHandler();
    var agent = new LocalAgentSocketClient(BoundedHttpClient.unix(paths.agentSocket()));
    CloneDetector cloneDetector = new CloneDetector(self, paths, log);
    var observers = new ClusterRuntime.Observers(recorder, metrics, tracer, eventLog, log);
    ClusterLifecycle lifecycle =
        resumeCluster(paths, self, fatalHandler, cloneDetector, observers, forwardedHandler);
    Bootstrapper bootstrapper =
        new Bootstrapper(
            lifecycle, agent, clock, random, tracer, SpecStackDeployer.forBootstrap(clock));
    JoinKeyRepository keys = new JoinKeyRepository(lifecycle, clock, random);
    var admission = new NodeAdmission(lifecycle, keys, clock, System::nanoTime, ADMISSION_HOLD);
    admission.onEvent(eventLog);
    AgentConnector agents = AgentConnector.overTls(self::tls, paths.ports().agents());
    UsageMonitor usage = usageMonitor(lifecycle, agents);
    ManagerApi api =
        new ManagerApi(
            ApiWiring.of(
                self.node(),
                lifecycle,
                admission,
                keys,
                agents,
                eventLog,
                usage,
                lifecycle::health,
                tracer,
                new AcmeSubprocess(paths.acmeDirectory())::updateRecords,
                clock));
    forwardedHandler.setDelegate(api::handleAs);
    RequestHandler leaderForwarder =
        cloneDetector.guard(
            new LeaderForwarder(api, lifecycle, self::tls, paths.apiAddress().getPort()));
    api.setForwarder(leaderForwarder);
    RequestHandler routes = withMetrics(leaderForwarder, metrics, lifecycle, api, clock);

    BoundedHttpServer socket =
        BoundedHttpServer.forOperators(
            paths.socket(),
            new SocketRouter(
                new BootstrapEndpoints(bootstrapper, PlanView::preview, eventLog).router(),
                new JoinRequestEndpoints(admission),
                List.of(
                    new MemberCommandEndpoint(self.node(), lifecycle::execute).route(),
                    BackupRecords.exportRoute(lifecycle)),
                lifecycle::managerHealth,
                routes,
                new UnixGroups(paths.groupFile())));
    BoundedHttpServer tlsServer = openPort(paths, self, lifecycle, api, routes);
    Thread admissions = Thread.startVirtualThread(() -> resumeAdmissions(lifecycle, bootstrapper));
    // The lifetime of a join key starts as soon as the clock is set, rather than on its first use.
    PeriodicTask keyLifetimes =
        new PeriodicTask("start the lifetimes of join keys", CLOCK_CHECK_INTERVAL, log)
            .repeat(CLOCK_CHECK_INTERVAL, CLOCK_CHECK_INTERVAL, keys::resolveExpiries);
    List<Runnable> stopActions =
        List.of(admissions::interrupt, usage.start(log)::close, keyLifetimes::close);
    return new Manager(lifecycle, socket, tlsServer, eventLog, stopActions);
  }

  private static RequestHandler withMetrics(
      RequestHandler next,
      ReconcileCounters counters,
      ClusterLifecycle lifecycle,
      ManagerApi api,
      InstantSource clock) {
    return new ManagerMetrics(
        counters,
        lifecycle,
        () -> lifecycle.health().flatMap(HealthMonitor::latest),
        clock,
        api.authenticator()::canReadMetrics,
        new MetricsCertificateEndpoint(lifecycle, clock, next));
  }

  private static ClusterLifecycle resumeCluster(
      ManagerPaths paths,
      ManagerIdentity self,
      FatalErrorHandler fatalHandler,
      CloneDetector cloneDetector,
      ClusterRuntime.Observers observers,
      DeferredRequestHandler forwardedHandler)
      throws IOException {
    ClusterLifecycle lifecycle =
        new ClusterLifecycle(
            storeFactory(paths, self, fatalHandler, observers.eventLog()),
            self,
            opened ->
                new ClusterRuntime(
                    opened,
                    self,
                    cloneDetector.connector(
                        new VersionedStore(opened.store(), StateSchema.CURRENT, _ -> {})),
                    observers,
                    new ClusterRuntime.Remotes(
                        new PeerDiscovery(paths.ports().peer()),
                        forwardedHandler,
                        new AcmeSubprocess(paths.acmeDirectory()),
                        new AcmeSubprocess(paths.acmeDirectory())::updateRecords),
                    paths.quorumAlertsFile()));
    lifecycle.resume();
    return lifecycle;
  }

  private static RaftStoreFactory storeFactory(
      ManagerPaths paths, ManagerIdentity self, FatalErrorHandler fatalHandler, EventLog eventLog)
      throws IOException {
    return new RaftStoreFactory(
        paths,
        self,
        RaftSettings.Timing.DEFAULT,
        fatalHandler,
        () -> eventLog.recordLocal(EventType.DISK_ROLLBACK, DISK_ROLLBACK_MESSAGE));
  }

  private static BoundedHttpServer openPort(
      ManagerPaths paths,
      ManagerIdentity self,
      ClusterLifecycle lifecycle,
      ManagerApi api,
      RequestHandler routes)
      throws IOException {
    return BoundedHttpServer.tls(
        paths.apiAddress(),
        self::tls,
        ServerLimits.forDaemon().withBrowsers(),
        api.authenticator()::isMember,
        new IngressProxyHandler(
            lifecycle,
            RevocationFilter.withRateLimit(
                new RateLimitFilter(System::nanoTime, Thread::sleep),
                api.authenticator()::isTrusted,
                self::revokedKeys,
                new WebUiHandler("/ui", api.appLogin().forAgents(routes)))));
  }

  private static UsageMonitor usageMonitor(ClusterLifecycle cluster, AgentConnector connector) {
    return new UsageMonitor(
        () -> cluster.state().map(state -> state.spec().nodes().values()).orElse(List.of()),
        node -> AgentSource.of(connector.connect(node), AgentEndpoints.GET_USAGE),
        UsageMonitor.DEFAULT_WINDOW,
        InstantSource.system());
  }

  /**
   * Admits the bootstrap nodes, in case the manager or the agent crashed right after the bootstrap.
   */
  private static void resumeAdmissions(ClusterLifecycle lifecycle, Bootstrapper bootstrapper) {
    try {
      lifecycle.awaitLeadership();
      bootstrapper.admitInitialNodes(AGENT_RETRY_DELAY);
      // If the bootstrap commit completed late, this manager has no certificate yet.
      lifecycle.awaitLeadership();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      // The certificate could not be written. The next start tries again.
    }
  }

  @Override
  public void close() throws IOException {
    stopActions.forEach(Runnable::run);
    eventLog.shutDown();
    socket.close();
    tlsServer.close();
    lifecycle.close();
  }

  /** Recognizes the current key of the ingress. Requests pass through unchanged. */
  private record IngressProxyHandler(ClusterAccess cluster, RequestHandler next)
      implements RequestHandler {
    @Override
    public ServerResponse handle(ServerRequest request) throws InterruptedException {
      return next.handle(request);
    }

    @Override
    public boolean trusts(ServerRequest withoutBody) {
      return next.trusts(withoutBody);
    }

    @Override
    public boolean isProxy(KeyFingerprint key) {
      return new CertificateRepository(cluster.documents())
          .uiRoute()
          .map(route -> CertificatePemCodec.decode(route.client().chain()).getPublicKey())
          .filter(current -> KeyFingerprint.of(current).equals(key))
          .isPresent();
    }
  }

  /** Passes forwarded requests to a handler that is set later, and returns 503 until then. */
  private static final class DeferredRequestHandler implements ForwardedRequestHandler {
    private volatile Optional<ForwardedRequestHandler> delegate = Optional.empty();

    void setDelegate(ForwardedRequestHandler handler) {
      delegate = Optional.of(handler);
    }

    @Override
    public ServerResponse handle(ServerRequest request, Caller caller) throws InterruptedException {
      return delegate.isPresent()
          ? delegate.get().handle(request, caller)
          : ServerResponse.error(
              ErrorCode.UNAVAILABLE,
              "the manager that received the forwarded request is still starting");
    }
  }

  /**
   * Serves member commands on the manager's socket. The local agent forwards the leader's commands
   * here after it has verified the sender.
   */
  record MemberCommandEndpoint(NodeName node, CommandHandler handler) {
    /** Executes a member command. */
    @FunctionalInterface
    interface CommandHandler {
      ManagerStatus handle(MemberCommand command) throws IOException;
    }

    AgentRoute route() {
      return AgentRoute.of(MemberCommand.ENDPOINT, (_, command) -> execute(command));
    }

    private ManagerStatus execute(MemberCommand command) throws IOException {
      if (!command.node().equals(node)) {
        throw new AgentErrorException(
            ErrorCode.CONFLICT, "this node is " + node + ", not " + command.node());
      }
      try {
        return handler.handle(command);
      } catch (InvalidCredentialException e) {
        throw new IllegalArgumentException(e.getMessage(), e);
      } catch (IOException e) {
        throw new IOException(
            "the manager on " + node + " cannot execute the command: " + e.getMessage(), e);
      }
    }
  }

  /**
   * Returns 403 to clients whose key has been revoked, including on connections opened before the
   * revocation.
   */
  record RevocationFilter(Supplier<RevokedKeys> revokedKeys, RequestHandler next)
      implements RequestHandler {
    /**
     * Adds rate limiting for the network port, where unauthenticated clients can try enrollment
     * codes and passwords.
     */
    static RequestHandler withRateLimit(
        RateLimitFilter rateLimiter,
        Predicate<ServerRequest> exempt,
        Supplier<RevokedKeys> revokedKeys,
        RequestHandler next) {
      return rateLimiter.wrap(new RevocationFilter(revokedKeys, next), exempt);
    }

    @Override
    public ServerResponse handle(ServerRequest request) throws InterruptedException {
      return request.peer() instanceof RemotePeer.Certified peer
              && revokedKeys.get().contains(peer.fingerprint())
          ? ServerResponse.error(
              ErrorCode.FORBIDDEN,
              "your key has been revoked because this machine was removed or replaced")
          : next.handle(request);
    }
  }

  /**
   * Routes requests on the manager's Unix socket. Operators can use the API and bootstrap a
   * cluster; root can also use the endpoints that the local agent forwards to.
   */
  private static final class SocketRouter implements RequestHandler {
    private static final String ROOT = "root";

    private final ApiRouter bootstrap;
    private final List<AgentRoute> agentRoutes;
    private final RequestHandler api;
    private final UnixGroups groups;

    SocketRouter(
        ApiRouter bootstrap,
        JoinRequestEndpoints joinEndpoints,
        List<AgentRoute> otherRoutes,
        Supplier<ManagerHealth> health,
        RequestHandler api,
        UnixGroups groups) {
      this.bootstrap = bootstrap;
      this.agentRoutes = new ArrayList<>(joinEndpoints.routes());
      agentRoutes.addAll(otherRoutes);
      agentRoutes.add(AgentRoute.of(AgentEndpoints.GET_MANAGER_HEALTH, _ -> health.get()));
      this.api = api;
      this.groups = groups;
    }

    @Override
    public ServerResponse handle(ServerRequest request) throws InterruptedException {
      if (!(request.peer() instanceof RemotePeer.LocalUser user)) {
        return ServerResponse.error(ErrorCode.FORBIDDEN, "this socket accepts only local users");
      }

      if (user.user().equals(ROOT)) {
        return AgentRoute.dispatch(agentRoutes, operatorHandler(user, request)).handle(request);
      }
      return groups.isMember(user, UnixGroups.OPERATORS)
          ? operatorHandler(user, request).handle(request)
          : ServerResponse.error(
              ErrorCode.FORBIDDEN,
              "permission denied: user "
                  + user.user()
                  + " is not in group "
                  + UnixGroups.OPERATORS);
    }

    private RequestHandler operatorHandler(RemotePeer.LocalUser user, ServerRequest request) {
      Caller caller = new Caller(user.user(), UserRole.ADMIN, "local");
      return bootstrap.hasPath(request.path()) ? _ -> bootstrap.handle(request, caller) : api;
    }
  }
}
