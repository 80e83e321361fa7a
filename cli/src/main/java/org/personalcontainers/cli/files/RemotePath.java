package org.personalcontainers.cli.files;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.api.workload.StackFileApi;
import org.personalcontainers.core.value.StackName;

/** A path in a mount of a stack, whose volume stays attached while it is in use. */
public record RemotePath(Invocation cli, StackName stack, String path) {
  private static final Duration PREPARE_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration RENEW_INTERVAL = Duration.ofSeconds(10);

  /** Ends the use of the path. */
  public interface Use extends AutoCloseable {
    @Override
    void close();
  }

  public <Q, R> ApiCall<Q, R> call(ApiEndpoint<Q, R> endpoint) {
    return endpoint.with(ApiParameters.STACK, stack).with(ApiParameters.FILE_PATH, path);
  }

  /** Returns when the mount is available, and has the space if it can grow. */
  public Use prepare(FileTransfers.Space space) {
    long deadline = System.nanoTime() + PREPARE_TIMEOUT.toNanos();
    ProgressDisplay progress = new ProgressDisplay(cli.console(), cli.format());
    for (Optional<String> wait; (wait = send(space)).isPresent(); ) {
      if (System.nanoTime() - deadline > 0) {
        throw CliException.failed("timed out waiting for " + wait.get())
            .withHint(
                "if its node cannot enlarge a volume that is in use, first run: pcctl stack stop "
                    + stack);
      }
      progress.show(List.of("Waiting for " + wait.get()));
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    }
    ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
    long seconds = RENEW_INTERVAL.toSeconds();
    var _ = timer.scheduleWithFixedDelay(this::renew, seconds, seconds, TimeUnit.SECONDS);
    return timer::shutdown;
  }

  private Optional<String> send(FileTransfers.Space space) {
    return cli.send(call(StackFileApi.PREPARE_MOUNT).withBody(space)).waitingFor();
  }

  private void renew() {
    try {
      send(FileTransfers.Space.NONE);
    } catch (CliException e) {
      // If the volume is detached because of this, the copy fails.
    }
  }
}
