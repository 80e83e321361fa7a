package org.personalcontainers.manager.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.personalcontainers.core.acme.AddressUpdate;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.access.LoginCodes;
import org.personalcontainers.manager.access.PasswordHasher;
import org.personalcontainers.manager.access.SessionCookie;
import org.personalcontainers.manager.access.TokenService;
import org.personalcontainers.manager.access.UserAuthenticator;
import org.personalcontainers.manager.access.UserRepository;
import org.personalcontainers.manager.access.UserRequestException;
import org.personalcontainers.manager.access.UserService;
import org.personalcontainers.manager.cluster.maintenance.MaintenanceService;
import org.personalcontainers.manager.cluster.recovery.ClusterRecovery;
import org.personalcontainers.manager.cluster.spec.DomainService;
import org.personalcontainers.manager.cluster.spec.VolumeReplicationService;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.reconciler.ReconcileTracer;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.monitoring.alerts.AlertService;
import org.personalcontainers.manager.monitoring.doctor.ClusterDoctor;
import org.personalcontainers.manager.monitoring.health.HealthMonitor;
import org.personalcontainers.manager.monitoring.usage.UsageMonitor;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.manager.workload.exec.ExecRelay;
import org.personalcontainers.manager.workload.files.StackFileRelay;
import org.personalcontainers.manager.workload.files.VolumePreparation;
import org.personalcontainers.manager.workload.login.AppLoginService;
import org.personalcontainers.manager.workload.ownership.BindSourceUploads;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.source.SourceService;
import org.personalcontainers.manager.workload.stack.StackTaskLookup;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.ClusterCa;

/** The manager's HTTP API, served on both the Unix socket and HTTPS. */
public final class ManagerApi implements RequestHandler {
  /** How long a follower waits for a credential that the leader may have just stored. */
  private static final Duration REPLICATION_DELAY = Duration.ofSeconds(2);

  private final ApiContext context;
  private final UserAuthenticator authenticator;
  private final ApiRouter router;
  private final AppLoginService appLogin;
  private volatile RequestHandler forwarder = this;

  /** The services that the endpoints use. */
  public record Dependencies(
      NodeName self,
      ClusterAccess cluster,
      Admissions admissions,
      JoinKeyService joinKeys,
      Supplier<Optional<ClusterCa>> ca,
      AgentConnector agents,
      EventLog eventLog,
      UsageMonitor usage,
      Supplier<Optional<HealthMonitor>> health,
      ReconcileTracer tracer,
      Function<AddressUpdate, AddressUpdate.Result> dns,
      InstantSource clock) {}

  public ManagerApi(Dependencies dependencies) {
    ClusterAccess cluster = dependencies.cluster();
    var users = new UserRepository(cluster::documents, cluster::write, dependencies.clock());
    this.context =
        new ApiContext(
            cluster, dependencies.clock(), dependencies.eventLog(), dependencies.agents());
    this.authenticator = new UserAuthenticator(users);
    List<ApiRoute> routes = new ArrayList<>(routes(dependencies, context, users));
    this.appLogin =
        new AppLoginService(
            context, users, new LoginCodes(dependencies.self(), dependencies.clock()));
    routes.add(ApiRoute.of(AccessApi.LIST_OWN_APPS, request -> appLogin.links(request.caller())));
    routes.add(
        ApiRoute.of(
            AccessApi.OPEN_APP,
            (request, body) ->
                appLogin.open(request.caller(), request.path(ApiParameters.STACK), body)));
    routes.add(
        new WatchEndpoint(
                context,
                dependencies.self(),
                dependencies.usage(),
                request -> forwarder.handle(request),
                Duration.ofSeconds(1))
            .route());

    this.router = new ApiRouter(routes, authenticator::refresh);
  }

  /** Sets the handler through which watch streams read from the leader. */
  public void setForwarder(RequestHandler handler) {
    forwarder = handler;
  }

  private static List<ApiRoute> routes(
      Dependencies dependencies, ApiContext context, UserRepository users) {
    PasswordHasher passwords = new PasswordHasher(dependencies.clock());
    Supplier<HealthMonitor> health =
        () -> {
          context.state(); // Fails if there is no cluster.
          return dependencies.health().get().orElseThrow();
        };
    List<ApiRoute> routes = new ArrayList<>();
    routes.add(new ApiRoute(ClusterApi.GET_OPENAPI, _ -> ServerResponse.json(openApi())));
    routes.addAll(
        new StatusEndpoints(
                context, health, dependencies.usage(), dependencies.tracer(), dependencies.self())
            .all());
    routes.addAll(new EventEndpoints(context).all());
    routes.addAll(new AlertEndpoints(new AlertService(context)).all());
    routes.addAll(new UsageEndpoints(context, dependencies.usage()).all());
    routes.addAll(new OperationEndpoints(context).all());
    routes.addAll(new BackupEndpoints(context).all());
    routes.addAll(
        OperationEndpoints.maintenance(
            new MaintenanceService(
                context,
                dependencies.self(),
                MaintenanceService.FindingSource.of(dependencies.health()))));
    VolumeReplicationService replication = new VolumeReplicationService(context);
    routes.add(
        ApiRoute.of(
            StorageApi.REPLICATE_VOLUME,
            (request, body) ->
                replication.replicate(request, request.path(ApiParameters.VOLUME), body.from())));
    routes.addAll(new SpecEndpoints(context, new DomainService(context, dependencies.dns())).all());
    ClusterRecovery recovery = new ClusterRecovery(context, dependencies.self(), context.agents());
    routes.add(ApiRoute.of(ClusterApi.DIAGNOSE_RECOVERY, recovery::diagnose));
    routes.add(ApiRoute.of(ClusterApi.REBUILD_STORE, recovery::rebuild));
    routes.addAll(
        new NodeEndpoints(context, health, dependencies.admissions(), dependencies.self()).all());
    StackEndpoints stacks = new StackEndpoints(context, health, new BindSourceUploads(context));
    routes.addAll(stacks.all());
    routes.addAll(new DeployFormEndpoints(context, stacks).all());
    routes.addAll(new StackLogEndpoints(context).all());
    StackTaskLookup tasks = new StackTaskLookup(context);
    routes.addAll(new TaskEndpoints(tasks).all());
    routes.addAll(new ImageEndpoints(context).all());
    routes.addAll(new RegistryEndpoints(context).all());
    routes.addAll(new JobEndpoints(context).all());
    SourceEndpoints sources = new SourceEndpoints(new SourceService(context));
    routes.addAll(sources.all());
    ExecRelay exec = new ExecRelay(context, tasks, new UserAuthenticator(users)::refresh);
    routes.addAll(new ExecEndpoints(exec).all());
    routes.addAll(
        new StackFileEndpoints(new StackFileRelay(context), new VolumePreparation(context)).all());
    routes.addAll(new CertificateEndpoints(context).all());
    routes.addAll(OperationEndpoints.healing(context));
    routes.addAll(new SecretEndpoints(context).all());

    routes.addAll(new JoinKeyEndpoints(context, dependencies.joinKeys()).all());
    var service = new UserService(users, passwords);
    routes.addAll(
        new UserEndpoints(context, service, new TokenService(users, passwords), dependencies.ca())
            .all());
    routes.addAll(new DoctorEndpoints(new ClusterDoctor(context), new ApiRouter(routes)).all());
    return routes.stream()
        .map(sources::guard)
        .map(route -> requireCurrentUsers(requireStackAccess(route, context), context.cluster()))
        .toList();
  }

  /** Limits every endpoint that needs a deployer and names a stack to the caller's own stacks. */
  private static ApiRoute requireStackAccess(ApiRoute route, ApiContext context) {
    ApiEndpoint<?, ?> endpoint = route.endpoint();
    if (!endpoint.role().equals(Optional.of(UserRole.DEPLOYER))
        || !endpoint.isPathParameter(ApiParameters.STACK)) {
      return route;
    }
    return new ApiRoute(
        endpoint,
        request -> {
          StackAuthorizer.of(context, request).checkAccess(request.path(ApiParameters.STACK));
          return route.handler().handle(request);
        });
  }

  /**
   * A manager without a leader does not learn that a user was removed, so remote users get only
   * what a viewer can read, and the diagnostics. Exec sessions have their own check.
   */
  private static ApiRoute requireCurrentUsers(ApiRoute route, ClusterAccess cluster) {
    ApiEndpoint<?, ?> endpoint = route.endpoint();
    if (endpoint.role().filter(role -> role.includes(UserRole.DEPLOYER)).isEmpty()
        || List.of(MonitoringApi.RUN_DIAGNOSTICS, WorkloadApi.EXEC, WorkloadApi.SEND_EXEC_INPUT)
            .contains(endpoint)) {
      return route;
    }
    return new ApiRoute(
        endpoint,
        request -> {
          if (request.caller().method() != CallerIdentity.Method.LOCAL
              && cluster.raftRole() instanceof RaftRole.NoLeader) {
            throw ApiException.noLeader(
                "this manager cannot confirm your access while it has no leader",
                "try again, or run pcctl on a manager node");
          }
          return route.handler().handle(request);
        });
  }

  private static byte[] openApi() {
    try (InputStream in = ManagerApi.class.getResourceAsStream("/openapi.json")) {
      if (in == null) {
        throw ApiException.notFound(
            "this build does not include openapi.json", "see docs/reference/openapi.json");
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  ApiRouter router() {
    return router;
  }

  public AppLoginService appLogin() {
    return appLogin;
  }

  public UserAuthenticator authenticator() {
    return authenticator;
  }

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    try {
      return handleAs(request, authenticate(request));
    } catch (ApiException e) {
      return e.toResponse();
    }
  }

  /** Handles a request for a caller that this or another manager has already authenticated. */
  public ServerResponse handleAs(ServerRequest request, Caller caller) throws InterruptedException {
    return router.handle(request, caller);
  }

  /** Throws {@link ApiException} if the request has invalid credentials. */
  Caller authenticate(ServerRequest request) throws InterruptedException {
    ClusterAccess cluster = context.cluster();
    long deadline = System.nanoTime() + REPLICATION_DELAY.toNanos();
    while (true) {
      long changes = cluster.changes();
      boolean mayLackSession = SessionCookie.secret(request).isPresent() && isCatchingUp();
      try {
        return authenticator.authenticate(request);
      } catch (UserRequestException e) {
        long left = deadline - System.nanoTime();
        if (e.error().code() != ErrorCode.UNAUTHENTICATED) {
          throw new ApiException(e.error());
        }
        checkUsersAreReadable();
        if (mayLackSession) {
          throw ApiException.noLeader(
              "the session cannot be checked until a leader is ready", "try again");
        }
        if (left <= 0 || !(cluster.raftRole() instanceof RaftRole.Follower)) {
          throw new ApiException(e.error());
        }
        cluster.awaitChange(changes, Duration.ofNanos(left));
      }
    }
  }

  /** A restarted manager has only its last snapshot at first. A 401 would log the browser out. */
  private boolean isCatchingUp() {
    ClusterAccess cluster = context.cluster();
    return switch (cluster.raftRole()) {
      case RaftRole.NoLeader _ -> true;
      case RaftRole.Follower _ -> false;
      case RaftRole.Leader _ ->
          cluster.lastPass().isEmpty()
              && cluster.state().filter(state -> state.supersededBy().isPresent()).isEmpty();
    };
  }

  /** A manager that cannot read the users must not report valid credentials as invalid. */
  private void checkUsersAreReadable() {
    context.state();
    if (context.cluster().missingKey().isPresent()) {
      throw ApiException.unavailable(
          "this manager cannot read the users because it does not have the encryption key",
          "use another manager, or run pcctl on this node");
    }
  }
}
