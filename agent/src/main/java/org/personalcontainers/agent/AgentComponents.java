package org.personalcontainers.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.personalcontainers.agent.block.LoopDevices;
import org.personalcontainers.agent.docker.DockerEngine;
import org.personalcontainers.agent.docker.DockerEventWatcher;
import org.personalcontainers.agent.docker.UnregisteredTaskRestarter;
import org.personalcontainers.agent.docker.registry.ImagePuller;
import org.personalcontainers.agent.executor.JoinTokenSource;
import org.personalcontainers.agent.executor.StepExecutor;
import org.personalcontainers.agent.health.NetworkMonitor;
import org.personalcontainers.agent.host.HostFactCollector;
import org.personalcontainers.agent.host.LinuxHost;
import org.personalcontainers.agent.ingress.AcmeChallengeServer;
import org.personalcontainers.agent.jobs.FenceStore;
import org.personalcontainers.agent.jobs.FileFenceStore;
import org.personalcontainers.agent.jobs.JobScheduler;
import org.personalcontainers.agent.jobs.LockingJobScheduler;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.agent.jobs.PauseDetector;
import org.personalcontainers.agent.jobs.RevokedKeysFile;
import org.personalcontainers.agent.jobs.StepRunner;
import org.personalcontainers.agent.server.StepRecorder;
import org.personalcontainers.agent.status.HostConfigFingerprint;
import org.personalcontainers.agent.status.StatusCollector;
import org.personalcontainers.agent.status.StatusPoller;
import org.personalcontainers.agent.system.JvmUpgradeDetectingRunner;
import org.personalcontainers.agent.upload.UploadEndpoint;
import org.personalcontainers.agent.usage.UsageEndpoint;
import org.personalcontainers.core.json.SwarmJoinTokenMessage;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.port.JoinToken;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.gluster.host.GlusterCliAdapter;

/** Creates and connects the long-lived parts of the agent, which its routes and loops share. */
final class AgentComponents {
  /**
   * How long firewall and glusterd facts are cached. A manual change to them can be reported this
   * much later.
   */
  private static final Duration FACT_CACHE_TTL = Duration.ofSeconds(2);

  private static final Executor EXECUTOR = Thread::startVirtualThread;

  /**
   * Allows only one large Docker API response to be read at a time, because the heap has room for
   * only one.
   */
  final Lock largeResponseLock = new ReentrantLock(true);

  final AgentPaths paths;
  final NodeName node;
  final MonotonicClock clock = MonotonicClock.system();
  final PauseDetector pauseDetector = new PauseDetector(clock);
  final FenceStore fenceStore;
  final RevokedKeysFile revokedKeys;
  final DockerEngine docker;
  final GlusterCliAdapter gluster;
  final LinuxHost host;
  final NetworkMonitor networkMonitor;
  final DockerEventWatcher events;
  final PeriodicTask registrationCheck;
  final HostFactCollector hostFacts;
  final UsageEndpoint usage;
  final ImagePuller images;
  final StatusPoller poller;
  final UploadEndpoint uploads;
  final JobScheduler jobs;
  final StepRecorder recorder;
  final JoinService joinService;
  final ManagerUnit manager;
  final AcmeChallengeServer challenges = new AcmeChallengeServer();

  AgentComponents(AgentPaths paths, Consumer<String> log, Runnable restart) throws IOException {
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
    this.manager =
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

  void wake() {
    poller.wake();
  }

  private boolean isRoutine() {
    return poller.isRoutine();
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
      log.accept("cannot restore the ingress configuration: " + e.getMessage());
    }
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
