package org.personalcontainers.agent;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.personalcontainers.agent.backup.RepositoryEndpoints;
import org.personalcontainers.agent.docker.stack.AnonymousVolumeClient;
import org.personalcontainers.agent.doctor.DiagnosticsEndpoint;
import org.personalcontainers.agent.doctor.LinkSpeedEndpoints;
import org.personalcontainers.agent.doctor.SupportFilesEndpoint;
import org.personalcontainers.agent.exec.ExecEndpoint;
import org.personalcontainers.agent.files.MountedFileEndpoints;
import org.personalcontainers.agent.health.MachineProbe;
import org.personalcontainers.agent.health.ManagerHealthProbe;
import org.personalcontainers.agent.health.NetworkDiagnostics;
import org.personalcontainers.agent.host.DirectoryContentsEndpoint;
import org.personalcontainers.agent.host.DirectorySpaceEndpoint;
import org.personalcontainers.agent.ingress.RoutingSnapshotEndpoint;
import org.personalcontainers.agent.logs.LogEndpoint;
import org.personalcontainers.agent.prometheus.DockerMetricsEndpoint;
import org.personalcontainers.agent.prometheus.ScrapeTargetEndpoint;
import org.personalcontainers.agent.server.AgentAuthorizer;
import org.personalcontainers.agent.server.AgentAuthorizer.Permission;
import org.personalcontainers.agent.server.AgentMetrics;
import org.personalcontainers.agent.server.AgentRouter;
import org.personalcontainers.agent.server.DockerEndpoints;
import org.personalcontainers.agent.server.FenceCheckFilter;
import org.personalcontainers.agent.server.ObservationEndpoint;
import org.personalcontainers.agent.server.StepEndpoint;
import org.personalcontainers.agent.status.StatusSnapshot;
import org.personalcontainers.agent.system.AptPackages;
import org.personalcontainers.agent.upload.ImageLoader;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.image.StandbyImages;
import org.personalcontainers.core.json.ProbeResponse;
import org.personalcontainers.core.json.SwarmJoinTokenMessage;
import org.personalcontainers.core.port.JoinToken;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.gluster.brick.BrickFileReader;
import org.personalcontainers.gluster.brick.BrickImage;
import org.personalcontainers.gluster.host.StorageHealthProbe;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentInfo;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.identity.UnixGroups;

/** Binds each endpoint of the agent to its handler, under the permission that it needs. */
final class AgentRoutes {
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(25);
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(9);

  private final AgentComponents agent;
  private final Path socket;
  private final DockerEndpoints swarm;
  private final AnonymousVolumeClient anonymous;
  private final CommandRunner runner = new ProcessCommandRunner(List.of());
  private final String instanceId = UUID.randomUUID().toString();
  private final AptPackages packages = new AptPackages(new ProcessCommandRunner(List.of()));

  AgentRoutes(AgentComponents agent) {
    this.agent = agent;
    this.socket = agent.paths.dockerSocket();
    this.swarm = new DockerEndpoints(socket, agent.largeResponseLock);
    this.anonymous = new AnonymousVolumeClient(socket, agent.paths.root());
  }

  AgentRouter router() {
    AgentAuthorizer authorizer =
        new AgentAuthorizer(new UnixGroups(agent.paths.groupFile()), agent.revokedKeys::keys);
    return new AgentRouter(authorizer)
        .add(Permission.OBSERVE, observeRoutes(authorizer))
        .add(Permission.EXECUTE, executeRoutes())
        .add(Permission.EXECUTE, brickRoutes())
        .add(Permission.EXECUTE, new RepositoryEndpoints().routes())
        .add(Permission.EXECUTE, new MountedFileEndpoints(runner, socket).routes())
        .add(
            Permission.EXECUTE,
            new ImageLoader(
                    agent.uploads, socket, agent.paths.root(), agent.docker::rememberPlatform)
                .routes())
        .add(
            Permission.ROUTES,
            RoutingSnapshotEndpoint.forDaemon(socket, agent.largeResponseLock).route(),
            new ScrapeTargetEndpoint(socket, agent.largeResponseLock).route())
        .add(
            Permission.METRICS,
            new AgentRoute(
                AgentEndpoints.GET_METRICS,
                new AgentMetrics(agent.recorder, agent.jobs, agent.poller)::handle),
            new DockerMetricsEndpoint(agent.paths.dockerMetricsSocket()).route())
        .add(Permission.DIAGNOSE, diagnosticsRoute())
        .add(Permission.EXECUTE, LinkSpeedEndpoints.routes())
        .add(
            Permission.BOOTSTRAP,
            AgentRoute.of(AgentEndpoints.START_MANAGER, _ -> agent.manager.start()))
        .add(
            Permission.ADMIT,
            AgentRoute.of(
                AgentEndpoints.GET_BOOTSTRAP_CANDIDATES,
                _ -> agent.joinService.local().candidates()),
            AgentRoute.of(AgentEndpoints.CLAIM, (_, request) -> agent.joinService.claim(request)),
            AgentRoute.of(
                AgentEndpoints.ADMIT,
                (_, admission) -> agent.joinService.local().admit(admission)));
  }

  private AgentRoute[] observeRoutes(AgentAuthorizer authorizer) {
    return new AgentRoute[] {
      AgentRoute.of(AgentEndpoints.GET_NODE, _ -> agentInfo()),
      observationRoute(authorizer),
      healthRoute(),
      AgentRoute.of(AgentEndpoints.LIST_ANONYMOUS_VOLUMES, _ -> anonymous.list()),
      agent.usage.route(),
      new LogEndpoint(socket, agent.largeResponseLock).route(),
      AgentRoute.of(AgentEndpoints.LIST_STACK_TASKS, swarm::stackTasks),
      AgentRoute.of(AgentEndpoints.LIST_NODE_TASKS, swarm::nodeTasks),
      AgentRoute.of(AgentEndpoints.GET_TASK_DISTRIBUTION, _ -> swarm.distribution()),
      AgentRoute.of(AgentEndpoints.GET_UPDATES, _ -> packages.pending()),
      AgentRoute.of(AgentEndpoints.LIST_RESOURCES, swarm::resources),
      AgentRoute.of(AgentEndpoints.LIST_DOCKER_VOLUMES, swarm::volumes),
      DirectorySpaceEndpoint.route(),
      new DirectoryContentsEndpoint(agent.host).route(),
      AgentRoute.of(AgentEndpoints.LIST_JOIN_REQUESTS, _ -> agent.joinService.joinRequests())
    };
  }

  private AgentRoute[] executeRoutes() {
    ExecEndpoint exec = new ExecEndpoint(socket);
    FenceCheckFilter fenced = new FenceCheckFilter(agent.fenceStore);
    return new AgentRoute[] {
      new StepEndpoint(agent.jobs, agent.clock, STEP_TIMEOUT).route(),
      AgentRoute.of(AgentEndpoints.GET_JOIN_TOKEN, this::joinToken),
      new AgentRoute(AgentEndpoints.EXEC, exec::start),
      AgentRoute.of(AgentEndpoints.SEND_EXEC_INPUT, exec::input),
      AgentRoute.of(AgentEndpoints.QUERY_REGISTRY, (_, request) -> registry(request)),
      AgentRoute.of(AgentEndpoints.PULL_IMAGES, (_, request) -> pull(request)),
      AgentRoute.of(AgentEndpoints.RENAME_ANONYMOUS_VOLUME, (_, it) -> anonymous.rename(it)),
      AgentRoute.of(AgentEndpoints.PROBE_INTERNAL_INGRESS, swarm::probeInternalIngress),
      AgentRoute.of(AgentEndpoints.PROBE_INGRESS, swarm::probeIngress),
      checkVipRoute(),
      agent.uploads.route(),
      AgentRoute.of(AgentEndpoints.ADVANCE_JOB, (_, request) -> swarm.advance(request)),
      AgentRoute.of(
          AgentEndpoints.GET_SUPPORT_FILES, _ -> new SupportFilesEndpoint(runner).collect()),
      fenced.wrap(new ManagerMembershipProxy(agent.manager, agent.paths.managerSocket()).route()),
      fenced.wrap(AgentRoute.of(AgentEndpoints.STOP_MANAGER, _ -> agent.manager.stop()))
    };
  }

  /** Each probe returns within a second, and does slow work in the background. */
  private AgentRoute healthRoute() {
    MachineProbe machine =
        new MachineProbe(
            agent.paths.root(),
            agent.host::brickRoots,
            new ProcessCommandRunner(List.of()),
            System::nanoTime);
    StorageHealthProbe storage =
        new StorageHealthProbe(
            agent.paths.root(),
            agent.gluster,
            () -> agent.poller.latest().map(snapshot -> snapshot.observation().status()),
            agent::wake);
    var managerHealth = new ManagerHealthProbe(BoundedHttpClient.unix(agent.paths.managerSocket()));
    return AgentRoute.of(
        AgentEndpoints.GET_HEALTH,
        _ ->
            new NodeHealth(
                Instant.now(),
                BuildVersion.NUMBER,
                machine.get(),
                agent.networkMonitor.get(),
                storage.get(),
                managerHealth.get(),
                anonymous.latest()));
  }

  private AgentRoute checkVipRoute() {
    return AgentRoute.of(
        AgentEndpoints.CHECK_VIP,
        (_, config) -> new ProbeResponse.Address(agent.host.vipProblem(config)));
  }

  private AgentRoute observationRoute(AgentAuthorizer authorizer) {
    return new ObservationEndpoint(
            agent.fenceStore,
            agent.poller,
            agent.revokedKeys,
            authorizer,
            agent.gluster::skipHealCounts)
        .route();
  }

  private AgentRoute[] brickRoutes() {
    return new AgentRoute[] {
      AgentRoute.of(
          AgentEndpoints.READ_BRICK_FILES,
          (_, query) -> BrickFileReader.read(agent.paths.root(), runner, query)),
      AgentRoute.of(
          AgentEndpoints.LIST_DIRTY_SHARDS,
          (_, query) -> image(query.brick(), query.volume()).dirtyShards()),
      AgentRoute.of(
          AgentEndpoints.READ_SHARD_CHECKSUMS,
          (_, query) ->
              image(query.brick(), query.volume())
                  .checksums(query.shard(), agent.paths.root().resolve("run")))
    };
  }

  private BrickImage image(HostPath brick, BlockVolumeName volume) {
    return new BrickImage(
        new ProcessCommandRunner(List.of()),
        agent.paths.root().resolve(brick.value().substring(1)),
        volume);
  }

  private AgentRoute diagnosticsRoute() {
    DiagnosticsEndpoint.Sources sources =
        new DiagnosticsEndpoint.Sources(
            this::currentStatus,
            agent.hostFacts::collect,
            agent.joinService::isMember,
            () ->
                new NetworkDiagnostics(
                    agent.node, agent.networkMonitor, agent.paths.dockerSocket(), runner));
    return new DiagnosticsEndpoint(agent.node, agent.paths.root(), runner, sources).route();
  }

  private NodeStatus currentStatus() {
    try {
      Optional<StatusSnapshot> snapshot = agent.poller.fresh(Duration.ZERO, STATUS_TIMEOUT);
      if (snapshot.isPresent()) {
        return snapshot.get().observation().status();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return NodeStatus.builder(agent.node).build();
  }

  private SwarmJoinTokenMessage joinToken(ServerRequest request) throws IOException {
    Fact<JoinToken> token =
        agent.docker.joinToken(
            request.require(AgentEndpoints.SWARM), request.require(AgentEndpoints.ROLE));
    return new SwarmJoinTokenMessage(AgentRoute.known(token).value());
  }

  private NoBody pull(StandbyImages request) throws IOException {
    agent.images.update(request);
    return NoBody.INSTANCE;
  }

  private RegistryResponse registry(RegistryRequest request) {
    RegistryResponse response = agent.docker.execute(request);
    if (request instanceof RegistryRequest.ShareInspection) {
      // The result changes the errors of tasks.
      agent.wake();
    }
    return response;
  }

  private AgentInfo agentInfo() {
    return new AgentInfo(
        agent.node,
        BuildVersion.NUMBER,
        instanceId,
        agent.fenceStore.highest(),
        agent.fenceStore.problem());
  }
}
