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
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.LabName;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.SlowStepLog;
import org.personalcontainers.lab.shard.Shard.Entry;

/** Runs each entry of one shard in its own JVM, and owns the lab that its drills share. */
final class ShardRunner implements AutoCloseable {
  /** The first run of a test may have to compile its images. */
  private static final Duration TIMEOUT = Duration.ofMinutes(90);

  private final RealLab sharedLab =
      RealLab.of(
          LabHome.fromEnvironment(),
          new LabName("shard-" + ProcessHandle.current().pid()),
          _ -> {});
  private boolean sharedLabCreated;

  /** Returns whether the entry passed. */
  boolean run(Entry entry, Path log) throws InterruptedException {
    try {
      if (!entry.usesSharedLab()) {
        removeSharedLab();
      } else if (!sharedLabCreated) {
        createSharedLab(log);
      }
      if (execute(entry, log)) {
        return true;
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
    for (String word : entry.words()) {
      command.add(word.equals(Entry.SHARED_LAB) ? sharedLab.name().value() : word);
    }
    if (entry.isDrill()) {
      command.add("--short");
    }
    return command;
  }

  private void createSharedLab(Path log) throws IOException, InterruptedException {
    sharedLab.bindToCurrentProcess();
    sharedLabCreated = true;
    if (!execute(new Entry(List.of("up", "--lab", Entry.SHARED_LAB)), log)) {
      throw new LabException("cannot create the shared lab; see the output above");
    }
  }

  private void removeSharedLab() {
    if (sharedLabCreated) {
      sharedLabCreated = false;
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
