package org.personalcontainers.agent.doctor;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.personalcontainers.core.doctor.DiagnosticCheck;
import org.personalcontainers.core.health.DiagnosticResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.NodeName;

/**
 * Writes, reads and deletes a file on a volume. A child process does that, because a thread that
 * hangs in a mount would keep the agent from exiting. Thread-safe.
 */
final class VolumeWriteProbe {
  /** Containers can write to the directory, so the script follows no symbolic link. */
  private static final String SCRIPT =
      """
      trap 'rm -f "$1"' EXIT
      rm -f "$1" && dd of="$1" conv=excl,fsync status=none && dd if="$1" iflag=nofollow count=1 status=none
      """;

  /** A probe outlives its request, so that it deletes its file when a stalled mount recovers. */
  private static final Duration LIFETIME = Duration.ofHours(1);

  private final NodeName node;
  private final Path root;
  private final CommandRunner runner;
  private final Duration timeout;
  private final Map<HostPath, CompletableFuture<Optional<String>>> running =
      new ConcurrentHashMap<>();

  VolumeWriteProbe(NodeName node, Path root, CommandRunner runner, Duration timeout) {
    this.node = node;
    this.root = root;
    this.runner = runner;
    this.timeout = timeout;
  }

  /** Starts no second process while one hangs in the same mount. */
  CompletableFuture<DiagnosticResult> start(HostPath mount) {
    DiagnosticCheck check = DiagnosticCheck.on(node, "volume");
    return running
        .compute(
            mount,
            (_, previous) ->
                previous != null && !previous.isDone()
                    ? previous
                    : CompletableFuture.supplyAsync(
                        () -> findError(mount), Thread::startVirtualThread))
        .copy()
        .completeOnTimeout(
            Optional.of("no response within " + timeout.toSeconds() + "s"),
            timeout.toMillis(),
            TimeUnit.MILLISECONDS)
        .thenApply(
            error ->
                error.isEmpty()
                    ? check.passed("A file in " + mount + " can be written and read.")
                    : check.failed(
                        "Cannot write and read a file in " + mount + ": " + error.get() + ".",
                        "Check the free space, and that most bricks are online: pcctl volume ls"));
  }

  private Optional<String> findError(HostPath mount) {
    Path file = root.resolve(mount.value().substring(1)).resolve(".pcctl-doctor-" + node);
    String content = UUID.randomUUID().toString();
    return switch (runner.run(
        LIFETIME, List.of("sh", "-c", SCRIPT, "sh", file.toString()), content)) {
      case CommandRunner.Exited(int code, String out, String _) when code == 0 ->
          out.equals(content)
              ? Optional.empty()
              : Optional.of("the file has other content than was written");
      case CommandRunner.Exited exited ->
          Optional.of(exited.stderr().strip().replaceFirst("(?s).*: ", ""));
      case CommandRunner.Failed failed -> Optional.of(failed.reason());
    };
  }
}
