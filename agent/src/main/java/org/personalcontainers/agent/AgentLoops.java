package org.personalcontainers.agent;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import org.personalcontainers.agent.docker.ContainerStopper;
import org.personalcontainers.agent.docker.UnregisteredTaskRestarter;
import org.personalcontainers.agent.jobs.PauseDetector;
import org.personalcontainers.agent.network.StalledSwarmConnections;
import org.personalcontainers.agent.prometheus.PrometheusFiles;
import org.personalcontainers.agent.runtime.NetworkNamespaces;
import org.personalcontainers.agent.runtime.RepluggedDeviceRestarter;
import org.personalcontainers.agent.status.TaskCountWatcher;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.process.ProcessCommandRunner;

/** The work that the agent does by itself, without a request from the leader. */
record AgentLoops(AgentComponents agent, Consumer<String> log) {
  private static final Duration ADDRESS_POLL_INTERVAL = Duration.ofSeconds(2);
  private static final Duration NAMESPACE_CHECK_INTERVAL = Duration.ofSeconds(2);
  private static final Duration DEVICE_CHECK_INTERVAL = Duration.ofSeconds(3);
  private static final Duration MOUNT_CHECK_INTERVAL = Duration.ofSeconds(10);

  void start() {
    Thread.ofVirtual().name("status-poller").start(agent.poller::run);
    Thread.ofVirtual().name("docker-events").start(agent.events::run);
    Thread.ofVirtual().name("task-count-watcher").start(taskCountWatcher()::run);
    PeriodicTask.every(
        PauseDetector.TICK_INTERVAL, "detect pauses", log, agent.pauseDetector::tick);
    agent.joinService.start();
    // A mount can come up without a step, for example at boot. Containers that started earlier do
    // not see it, and the manager cannot detect this, because the node looks healthy.
    PeriodicTask.every(
        MOUNT_CHECK_INTERVAL,
        "restart containers with stale mounts",
        log,
        () -> agent.host.restartStaleContainers().forEach(log));
    PeriodicTask.every(
        ADDRESS_POLL_INTERVAL, "update the internal entry point", log, this::followAddresses);
    PeriodicTask.every(
        DEVICE_CHECK_INTERVAL,
        "restart containers with replugged devices",
        log,
        new RepluggedDeviceRestarter(
                new NodeFileSystem(agent.paths.root()),
                new ContainerStopper(agent.paths.dockerSocket()),
                log)
            ::run);
    PeriodicTask.every(
        NAMESPACE_CHECK_INTERVAL,
        "share network namespaces",
        log,
        new NetworkNamespaces(
                new NodeFileSystem(agent.paths.root()), agent.paths.dockerSocket(), log)
            ::run);
    agent.registrationCheck.start(
        UnregisteredTaskRestarter.GRACE_PERIOD,
        new UnregisteredTaskRestarter(agent.paths.dockerSocket(), System::nanoTime, log)::run);
    prometheusFiles().start(log);
    if (agent.paths.isRealHost()) {
      Thread.ofVirtual().name("network-monitor").start(agent.networkMonitor::run);
      PeriodicTask.every(
          StalledSwarmConnections.CHECK_INTERVAL,
          "close stalled swarm connections",
          log,
          new StalledSwarmConnections(new ProcessCommandRunner(List.of()), log)::closeAll);
    }
  }

  private PrometheusFiles prometheusFiles() {
    return new PrometheusFiles(
        agent.paths.prometheus(),
        agent.paths.dockerSocket(),
        PrometheusFiles.ManagerNodes.overTls(
            agent.joinService::swarmManagers, agent.joinService::tls),
        InstantSource.system());
  }

  private TaskCountWatcher taskCountWatcher() {
    return new TaskCountWatcher(agent.poller, agent.docker::taskCounts);
  }

  /** The address of the internal entry point can appear at any time, for example with a VPN. */
  private void followAddresses() {
    if (agent.host.refreshAddresses()) {
      agent.wake();
    }
  }
}
