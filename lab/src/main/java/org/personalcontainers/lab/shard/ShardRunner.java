package org.personalcontainers.lab.shard;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.real.LabDockerVersion;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.LabName;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.SlowStepLog;
import org.personalcontainers.lab.shard.Shard.Entry;

/** Runs each entry of one shard in its own JVM, and owns the lab that they share. */
final class ShardRunner implements AutoCloseable {
  /** The first run of a test may have to compile its images. */
  private static final Duration TIMEOUT = Duration.ofMinutes(90);

  private static final String NODE_LOGS =
      "journalctl -q -n 5000; tail -v -n 10000 /var/log/glusterfs/*.log";

  private final RealLab sharedLab =
      RealLab.of(
          LabHome.fromEnvironment(),
          new LabName("shard-" + ProcessHandle.current().pid()),
          _ -> {});
  private final Optional<LabDockerVersion> docker;
  private Optional<String> sharedBy = Optional.empty();

  ShardRunner(Optional<LabDockerVersion> docker) {
    this.docker = docker;
  }

  /** Returns whether the entry passed. */
  boolean run(Entry entry, Path log) throws InterruptedException {
    try {
      if (!entry.sharedLab().equals(sharedBy)) {
        removeSharedLab();
        sharedBy = entry.sharedLab();
        if (sharedBy.isPresent()) {
          createSharedLab(entry, log);
        }
      }
      if (execute(entry, log)) {
        return true;
      }
      if (sharedBy.isPresent()) {
        saveNodeLogs(log);
      }
    } catch (IOException | LabException e) {
      append(log, "error: " + e.getMessage());
    }
    removeSharedLab();
    return false;
  }

  private boolean execute(Entry entry, Path log) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(command(entry))
            .directory(Checkout.file("lab").toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(log.toFile()));
    // lab/pom.xml explains these two.
    builder.environment().remove("DOCKER_HOST");
    builder.environment().put("TESTCONTAINERS_RYUK_DISABLED", "true");
    Process process = builder.start();
    process.getOutputStream().close();
    if (!process.waitFor(TIMEOUT)) {
      process.destroyForcibly();
      throw new LabException(entry.name() + " timed out after " + TIMEOUT.toMinutes() + " minutes");
    }
    return process.exitValue() == 0;
  }

  private List<String> command(Entry entry) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-D" + SlowStepLog.PROPERTY + "=true");
    command.add("-D" + RealLab.FAST_DISKS + "=" + !entry.needsSlowDisks());
    docker.ifPresent(version -> command.add("-Dlab.docker=" + version));
    entry.sharedLab().ifPresent(_ -> command.add("-Dlab.shared=" + sharedLab.name()));
    if (entry.isClass() || entry.isDrill()) {
      // These only wait for the nodes, which need the CPU time more than the optimizing compiler.
      command.add("-XX:TieredStopAtLevel=1");
    }
    command.addAll(
        List.of("-ea", "-XX:+UseSerialGC", "-Xmx1g", "--enable-native-access=ALL-UNNAMED", "-cp"));
    if (entry.isClass()) {
      Path target = Checkout.file("lab/target");
      String libraries = HostFiles.read(target.resolve("test-classpath")).orElseThrow();
      command.addAll(
          List.of(
              "%1$s/test-classes:%1$s/classes:%2$s".formatted(target, libraries),
              "org.junit.platform.console.ConsoleLauncher",
              "execute",
              "--scan-classpath=" + target.resolve("test-classes"),
              "--include-classname=.*\\." + entry.name(),
              "--fail-if-no-tests",
              "--details=testfeed",
              "--disable-banner",
              "--disable-ansi-colors"));
      return command;
    }
    command.addAll(
        List.of(System.getProperty("java.class.path"), "org.personalcontainers.lab.Lab"));
    command.addAll(entry.arguments());
    entry.sharedLab().ifPresent(_ -> command.addAll(List.of("--lab", sharedLab.name().value())));
    if (entry.isDrill()) {
      command.add("--short");
    }
    return command;
  }

  /** A test class creates its nodes itself. A drill expects a cluster. */
  private void createSharedLab(Entry first, Path log) throws IOException, InterruptedException {
    sharedLab.bindToCurrentProcess();
    if (first.isDrill() && !execute(first.withArguments("up"), log)) {
      throw new LabException("cannot create the shared lab; see the output above");
    }
  }

  private void saveNodeLogs(Path log) {
    for (RealNode node : sharedLab.nodes()) {
      if (node.isRunning()) {
        Path file = Path.of(log + "." + node.name());
        append(file, node.run("sh", "-c", NODE_LOGS).out());
        append(log, "Logs of " + node + ": " + file);
      }
    }
  }

  private void removeSharedLab() {
    if (sharedBy.isPresent()) {
      sharedBy = Optional.empty();
      sharedLab.down();
    }
  }

  private static void append(Path log, String line) {
    try {
      Files.writeString(log, line + "\n", CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    removeSharedLab();
  }
}
