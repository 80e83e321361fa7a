package org.personalcontainers.agent.background;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.personalcontainers.agent.host.DirectorySpaceEndpoint;
import org.personalcontainers.agent.mount.MountRemover;
import org.personalcontainers.agent.mount.MountServerUpdater;
import org.personalcontainers.agent.system.AptPackages;
import org.personalcontainers.agent.system.JobFiles;
import org.personalcontainers.core.json.BackupResults;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BrickChecksums;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.gluster.brick.BrickChecksumCalculator;
import org.personalcontainers.gluster.brick.BrickImage;
import org.personalcontainers.gluster.heal.HealJobs;
import org.personalcontainers.gluster.heal.MountSwitchJob;
import org.personalcontainers.gluster.heal.SplitBrainJobs;
import org.personalcontainers.gluster.heal.VolfileHold;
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

  /** Selects the program of each background job. */
  static final class JobPrograms {
    /** Spreads the rounds over a longer time than a file counts as recently modified. */
    private static final Duration ROUND_DELAY = Duration.ofSeconds(2);

    private JobPrograms() {}

    /** Runs the job and returns its result. The message of an exception is shown to the user. */
    static String run(JobFiles files, JobId id, JobContext context)
        throws IOException, InterruptedException {
      return switch (files.input(id)) {
        case BackgroundJob.Backup backup ->
            BackupResults.encode(
                new BackupJobs(context, id, files.access(id), Path.of(JobFiles.scratch(id, backup)))
                    .run(backup.job()));
        case BackgroundJob.UnmountVolume unmount -> {
          new MountRemover(Path.of("/"), context.runner()).remove(unmount.sources());
          yield "";
        }
        case BackgroundJob.LookUpFiles lookUp ->
            new HealJobs(context.runner(), context::progress).lookUpFiles(lookUp);
        case BackgroundJob.AwaitHeal heal ->
            new HealJobs(context.runner(), context::progress).awaitHeal(heal);
        case BackgroundJob.HoldMounts hold -> {
          new VolfileHold(context.runner(), hold.volume()).start();
          yield "";
        }
        case BackgroundJob.AwaitMounts job -> new MountSwitchJob(context.runner(), job).run();
        case BackgroundJob.SaveVersions save ->
            new SplitBrainJobs(Path.of("/"), context.runner(), context::progress).save(save);
        case BackgroundJob.OverwriteVersions overwrite ->
            new SplitBrainJobs(Path.of("/"), context.runner(), context::progress)
                .overwrite(overwrite);
        case BackgroundJob.SaveShards save -> {
          new BrickImage(context.runner(), Path.of(save.brick().value()), save.volume())
              .save(save.shards(), Path.of(save.directory().value()), save.isKept());
          yield "";
        }
        case BackgroundJob.DeleteBrick delete -> BrickDeletion.run(delete, context);
        case BackgroundJob.ChecksumBrick checksum -> checksumBrick(checksum, context);
        case BackgroundJob.SetMountServers servers -> {
          new MountServerUpdater(Path.of("/"), context.runner()).update(servers);
          yield "";
        }
        case BackgroundJob.MeasureData(var location) -> new DataJobs(context).measure(location);
        case BackgroundJob.AwaitUnused(var locations) ->
            new DataJobs(context).awaitUnused(locations);
        case BackgroundJob.CopyFiles copy -> new DataJobs(context).copy(copy);
        case BackgroundJob.DeleteFiles(var location) -> new DataJobs(context).delete(location);
        case BackgroundJob.UpgradePackages upgrade ->
            new AptPackages(context.runner()).upgrade(upgrade);
        case BackgroundJob.Reboot job -> new PowerJobs(context).reboot(job);
        case BackgroundJob.AwaitTasksStopped job -> new PowerJobs(context).awaitStopped(job);
        case BackgroundJob.PowerOff job -> new PowerJobs(context).powerOff(job);
        case BackgroundJob.DescribeMachine _ -> SelfTestJobs.describeMachine(context);
        case BackgroundJob.MeasureSync(var directories) ->
            SelfTestJobs.measureSync(directories.stream().map(it -> Path.of(it.value())).toList());
        case BackgroundJob.TestVolume job ->
            SelfTestJobs.testVolume(
                new DataJobs(context).directory(new DataLocation.Block(job.volume())), job.files());
        case BackgroundJob.RestartGlusterd _ -> context.run("systemctl", "try-restart", "glusterd");
        case BackgroundJob.MeasureSpace(var directory) ->
            new String(
                JsonCodec.of(DirectorySpace.class)
                    .write(DirectorySpaceEndpoint.measure(directory, Duration.ofHours(1))),
                StandardCharsets.UTF_8);
      };
    }

    /**
     * Computes the checksums of a brick at idle I/O priority. Syncs afterwards, so that the files
     * that were compared survive a power cut like the result.
     */
    private static String checksumBrick(BackgroundJob.ChecksumBrick job, JobContext context)
        throws IOException, InterruptedException {
      if (job.round() > 2) {
        Thread.sleep(ROUND_DELAY);
      }
      String thread = Path.of("/proc/thread-self").toRealPath().getFileName().toString();
      context.run("ionice", "--ignore", "--class", "idle", "--pid", thread);
      BrickChecksums checksums =
          new BrickChecksumCalculator(job, Path.of(job.brick().value()), InstantSource.system())
              .calculate(context::progress);
      context.run("sync", "--file-system", job.brick().value());
      return checksums.encode();
    }

    /**
     * Deletes a brick directory. What identifies the brick goes last, so that an interrupted job
     * can continue.
     */
    static final class BrickDeletion {
      private BrickDeletion() {}

      /** Returns why the directory was kept, or an empty string. */
      static String run(BackgroundJob.DeleteBrick job, JobContext context) throws IOException {
        BrickLocation location = job.location();
        Path brick = Path.of(location.path().value());
        Path marker = Path.of(brick + ".id");
        boolean adopted = location.adoptedPath().isPresent();
        boolean marked =
            !adopted
                && Files.exists(marker)
                && Files.readString(marker).strip().equals(location.id().value());
        if (Files.exists(brick)) {
          if (!marked && !(adopted && hasVolumeId(location, context))) {
            return "%s on %s was kept because it does not belong to the volume"
                .formatted(brick, location.node());
          }
          context.run("find", brick.toString(), "-xdev", "-mindepth", "1", "-delete");
          // This fails for an adopted brick that is a mount point.
          context.runner().run(Duration.ofMinutes(1), List.of("rmdir", brick.toString()));
          context.run("sync", "--file-system", String.valueOf(brick.getParent()));
        }
        if (marked) {
          Files.delete(marker);
          context.run("sync", String.valueOf(brick.getParent()));
        }
        return "";
      }

      private static boolean hasVolumeId(BrickLocation location, JobContext context)
          throws IOException {
        String attributes =
            context.run(
                "getfattr",
                "--absolute-names",
                "-d",
                "-e",
                "hex",
                "-m",
                "^trusted.glusterfs.volume-id$",
                location.path().value());
        String id = location.id().value();
        return attributes.contains("=0x" + id.substring(id.indexOf('/') + 1).replace("-", ""));
      }
    }
  }
}
