package org.personalcontainers.lab.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The lab's own Docker Engine. It does not affect other engines on the host or the host's firewall
 * rules.
 */
final class LabDockerEngine {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(40);

  private final LabHome home;

  LabDockerEngine(LabHome home) {
    this.home = home;
  }

  void start(ProgressReporter progress) {
    if (isResponding()) {
      return;
    }
    progress.report("Starting the lab's Docker Engine.");
    HostFiles.createDirectory(home.engine());
    removeStaleState();
    HostCommand.of("sh", "-c", "setsid --fork " + daemonCommand() + " >" + log() + " 2>&1")
        .runChecked();
    try {
      Await.until(START_TIMEOUT, "the lab's Docker Engine to start", this::isResponding);
    } catch (LabException e) {
      throw new LabException(e.getMessage() + "; see the end of " + log(), e);
    }
  }

  /** Stops the engine. All labs must be down. */
  void stop() {
    daemons("dockerd").forEach(ProcessHandle::destroy);
    awaitExit("dockerd");
  }

  /**
   * Removes processes and PID files left by a crash, which dockerd would mistake for a running
   * engine.
   */
  private void removeStaleState() {
    for (String executable : List.of("dockerd", "containerd")) {
      daemons(executable).forEach(ProcessHandle::destroyForcibly);
      awaitExit(executable);
    }
    HostFiles.delete(pidFile());
    HostFiles.delete(home.engine().resolve("exec/containerd/containerd.pid"));
  }

  private void awaitExit(String executable) {
    Await.until(
        Duration.ofSeconds(20),
        executable + " to exit",
        () -> daemons(executable).findAny().isEmpty());
  }

  /** Finds the daemons of this lab home by the paths in their arguments. */
  private Stream<ProcessHandle> daemons(String executable) {
    return ProcessHandle.allProcesses()
        .filter(process -> {
          String commandLine =
              HostFiles.readOrEmpty(Path.of("/proc/" + process.pid() + "/cmdline"));
          String[] arguments = commandLine.split("\0");
          return Path.of(arguments[0]).endsWith(executable)
              && commandLine.contains(home.engine() + "/");
        });
  }

  boolean isResponding() {
    return Files.exists(socket()) && docker("version", "--format", "x").run().ok();
  }

  HostCommand docker(String... arguments) {
    return docker(List.of(arguments));
  }

  HostCommand docker(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of("docker", "-H", "unix://" + socket()));
    command.addAll(arguments);
    return HostCommand.of(command);
  }

  private String daemonCommand() {
    Path directory = home.engine();
    return String.join(
        " ",
        "dockerd",
        "-H unix://" + socket(),
        "--data-root " + directory.resolve("data"),
        "--exec-root " + directory.resolve("exec"),
        "--pidfile " + pidFile(),
        "--containerd-namespace personal-containers-lab",
        "--containerd-plugins-namespace personal-containers-lab-plugins",
        "--bridge none",
        "--iptables=false",
        "--ip6tables=false",
        "--ip-forward=false");
  }

  Path socket() {
    return home.engine().resolve("docker.sock");
  }

  private Path pidFile() {
    return home.engine().resolve("dockerd.pid");
  }

  private Path log() {
    return home.engine().resolve("dockerd.log");
  }
}
