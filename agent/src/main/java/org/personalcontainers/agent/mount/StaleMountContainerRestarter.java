package org.personalcontainers.agent.mount;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.agent.docker.LocalContainers;
import org.personalcontainers.agent.docker.LocalContainers.Operation;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.HostPath;

/**
 * Restarts containers that hold a stale mount. A container keeps what was at the mount point when
 * it started, even a mount whose client has died or the directory underneath. Swarm does not notice
 * this.
 */
final class StaleMountContainerRestarter {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

  /** One such process runs for each container. The kernel truncates its name to this length. */
  private static final String SHIM = "containerd-shim";

  private static final String RESTARTED = "restarted";

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final LocalContainers docker;

  /** For each mount point, the device whose containers were already checked. */
  private final Map<HostPath, String> checkedDevices = new HashMap<>();

  private final List<String> messages = new ArrayList<>();

  StaleMountContainerRestarter(NodeFileSystem files, CommandRunner runner, LocalContainers docker) {
    this.files = files;
    this.runner = runner;
    this.docker = docker;
  }

  /** Forces the next call to check the containers of this mount point. */
  synchronized void invalidate(HostPath mountPoint) {
    checkedDevices.remove(mountPoint);
  }

  /** Returns one log line for each container handled since the last call. */
  synchronized List<String> drainMessages() {
    List<String> drained = List.copyOf(messages);
    messages.clear();
    return drained;
  }

  /**
   * Restarts the containers that hold a dead mount or the underlying directory, if the mount
   * responds now. Each mount is checked once, so later calls are cheap.
   */
  synchronized void restartStale(HostPath mountPoint, MountTable table) {
    table
        .device(mountPoint.value())
        .filter(
            device -> !device.equals(checkedDevices.get(mountPoint)) && isResponsive(mountPoint))
        .ifPresent(device -> restartStale(mountPoint, table, device));
  }

  private void restartStale(HostPath mountPoint, MountTable table, String device) {
    LocalContainers.Listing listing =
        mayHaveContainers() ? docker.running() : new LocalContainers.Listing(List.of(), true);
    if (listing.isComplete()) {
      checkedDevices.put(mountPoint, device);
    }
    List<String> tasks = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (LocalContainers.RunningContainer container : listing.containers()) {
      if (hasStaleMount(Long.toString(container.pid()), mountPoint, table)) {
        (container.isSwarmTask() ? tasks : others).add(container.id());
      }
    }
    for (var entry : restartStale(tasks, others).entrySet()) {
      var container = entry.getKey();
      var outcome = entry.getValue();
      messages.add(
          "container " + container + " had a stale mount at " + mountPoint + ": " + outcome);
    }
  }

  /**
   * Kills swarm tasks, which swarm replaces, and restarts other containers. A Docker volume that
   * several containers share is remounted only after all of them have released it, so failed
   * restarts are retried at the end.
   */
  private Map<String, String> restartStale(List<String> tasks, List<String> others) {
    Map<String, String> outcomes = new LinkedHashMap<>();
    tasks.forEach(task -> outcomes.put(task, apply(Operation.KILL, task)));
    others.forEach(container -> outcomes.put(container, apply(Operation.RESTART, container)));
    others.stream()
        .filter(container -> !RESTARTED.equals(outcomes.get(container)))
        .forEach(container -> outcomes.put(container, apply(Operation.START, container)));
    return outcomes;
  }

  private String apply(Operation operation, String container) {
    String command = "\"docker " + operation.name().toLowerCase(Locale.ROOT) + "\"";
    return docker
        .apply(operation, container)
        .map(error -> command + " failed and must be run manually: " + error)
        .orElse(RESTARTED);
  }

  /**
   * Avoids a request that would wait for Docker to start, while Docker and the leader wait for the
   * mount. Returns true if the process names cannot be read.
   */
  private boolean mayHaveContainers() {
    List<String> names = processNames();
    return names.isEmpty() || names.contains(SHIM);
  }

  private List<String> processNames() {
    try {
      return files.list("/proc").stream().flatMap(pid -> processName(pid).stream()).toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of();
    }
  }

  /** Returns empty if the process has exited or the entry is not a process. */
  private Optional<String> processName(String pid) {
    try {
      return Optional.of(files.readPseudoFile("/proc/" + pid + "/comm").strip());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * A container that holds the current mount is never stale, even while that mount does not
   * respond.
   */
  private boolean hasStaleMount(String pid, HostPath mountPoint, MountTable table) {
    for (MountTable.MountEntry entry : mountTableOf(pid).visible()) {
      String path = "/proc/" + pid + "/root" + entry.point();
      if (table.isUnderlyingDirectory(mountPoint, entry)
          || (table.isStale(mountPoint, entry) && isDead(path))) {
        return true;
      }
    }
    return false;
  }

  /** Returns an empty table if the process has exited. */
  private MountTable mountTableOf(String pid) {
    try {
      return MountTable.parse(files.readPseudoFile("/proc/" + pid + "/mountinfo"));
    } catch (IOException e) {
      return MountTable.parse("");
    }
  }

  private boolean isResponsive(HostPath mountPoint) {
    return stat(mountPoint.value()).succeeded();
  }

  /**
   * A mount that is only temporarily unresponsive still has a live client, and does not count as
   * dead.
   */
  private boolean isDead(String path) {
    return stat(path) instanceof CommandRunner.Exited(_, _, String stderr)
        && stderr.contains("endpoint is not connected");
  }

  private CommandRunner.Result stat(String path) {
    return runner.run(PROBE_TIMEOUT, List.of("env", "LC_ALL=C", "stat", path));
  }
}
