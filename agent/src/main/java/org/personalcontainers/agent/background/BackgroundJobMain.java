package org.personalcontainers.agent.background;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.personalcontainers.agent.system.JobFiles;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.transport.disk.IoErrorText;

/** Runs one background job and stores its result. */
public final class BackgroundJobMain implements JobContext {
  /** Each report makes the agent observe the node. */
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(3);

  private static final int MAX_MESSAGE_LENGTH = 500;

  private final JobFiles files;
  private final JobId id;
  private long reportedAt = System.nanoTime() - PROGRESS_INTERVAL.toNanos();
  private boolean stopped;

  BackgroundJobMain(JobFiles files, JobId id) {
    this.files = files;
    this.id = id;
  }

  /** The argument is the job's ID. */
  public static void main(String[] args) throws IOException {
    BackgroundJobMain main =
        new BackgroundJobMain(new JobFiles(Path.of("/")), JobFiles.parse(args[0]).orElseThrow());
    Runtime.getRuntime().addShutdownHook(new Thread(main::markStopped));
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

  @Override
  public synchronized void progress(long done, long total) {
    if (!stopped && System.nanoTime() - reportedAt >= PROGRESS_INTERVAL.toNanos()) {
      reportedAt = System.nanoTime();
      try {
        files.writeProgress(id, done, total);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public CommandRunner runner() {
    return new ProcessCommandRunner(List.of());
  }
}
