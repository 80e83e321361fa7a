package org.personalcontainers.agent.background;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.personalcontainers.agent.system.JobFiles;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.transport.disk.IoErrorText;

/** Runs one background job and stores its result. */
public final class BackgroundJobMain implements JobContext {
  /** Each report makes the leader observe all nodes. */
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

  private static final Duration ACTIVITY_INTERVAL = Duration.ofSeconds(20);

  /** Shorter than systemd waits for the unit to stop. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(6);

  private static final int MAX_MESSAGE_LENGTH = 500;

  private final JobFiles files;
  private final JobId id;
  private long reportedAt = System.nanoTime() - PROGRESS_INTERVAL.toNanos();
  private final ProcessActivity activity = new ProcessActivity();
  private JobStatus.Running reported = new JobStatus.Running(0, 0);
  private boolean stopped;
  private volatile boolean isDelegating;

  BackgroundJobMain(JobFiles files, JobId id) {
    this.files = files;
    this.id = id;
  }

  /** The argument is the job's ID. */
  public static void main(String[] args) throws IOException {
    BackgroundJobMain main =
        new BackgroundJobMain(new JobFiles(Path.of("/")), JobFiles.parse(args[0]).orElseThrow());
    Runtime.getRuntime().addShutdownHook(new Thread(main::stop));
    new PeriodicTask("report the activity", ACTIVITY_INTERVAL, System.err::println)
        .repeat(ACTIVITY_INTERVAL, ACTIVITY_INTERVAL, main::reportActivity);
    int status = 1;
    try {
      main.run();
      status = 0;
    } catch (IOException | Error e) {
      System.err.println("the job failed: " + e);
    } finally {

      // Skips the hook, so that a job without a result counts as failed and is not started again.
      Runtime.getRuntime().halt(status);
    }
  }

  void run() throws IOException {
    JobStatus result = execute();
    synchronized (this) {
      if (!stopped) {
        files.writeResult(id, result);
        markStopped();
      }
    }
  }

  private JobStatus execute() {
    try {
      return new JobStatus.Succeeded(JobPrograms.run(files, id, this));
    } catch (IOException | InterruptedException | RuntimeException e) {
      e.printStackTrace();
      String message = e instanceof IOException io ? IoErrorText.of(io) : e.toString();
      return new JobStatus.Failed(
          message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)));
    }
  }

  private synchronized void markStopped() {
    stopped = true;
    try {
      files.markStopped(id);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** restic removes its lock from the repository when it is asked to end. */
  private void stop() {
    markStopped();
    List<ProcessHandle> programs =
        ProcessHandle.current()
            .descendants()
            .filter(it -> it.info().command().orElse("").endsWith("/restic"))
            .toList();
    programs.forEach(ProcessHandle::destroy);
    CompletableFuture.allOf(
            programs.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  @Override
  public synchronized void progress(long done, long total) {
    if (System.nanoTime() - reportedAt >= PROGRESS_INTERVAL.toNanos()) {
      reportedAt = System.nanoTime();
      report(new JobStatus.Running(done, total, reported.activity()));
    }
  }

  private void reportActivity() {
    if (activity.hasWorked() || isDelegating) {
      synchronized (this) {
        report(new JobStatus.Running(reported.done(), reported.total(), reported.activity() + 1));
      }
    }
  }

  private synchronized void report(JobStatus.Running next) {
    if (!stopped && !next.equals(reported)) {
      reported = next;
      try {
        files.writeProgress(id, next);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void includeProcess(long pid) {
    activity.include(pid);
  }

  @Override
  public void setDelegating(boolean value) {
    isDelegating = value;
  }

  @Override
  public CommandRunner runner() {
    return new ProcessCommandRunner(List.of());
  }
}
