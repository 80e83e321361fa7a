package org.personalcontainers.agent.background;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.personalcontainers.agent.host.DirectorySpaceEndpoint;
import org.personalcontainers.agent.mount.MountRemover;
import org.personalcontainers.agent.mount.MountServerUpdater;
import org.personalcontainers.agent.system.AptPackages;
import org.personalcontainers.agent.system.JobFiles;
import org.personalcontainers.core.json.JobResults;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BrickChecksums;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.EncodedJobResult;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.gluster.brick.BrickChecksumCalculator;
import org.personalcontainers.gluster.brick.BrickImage;
import org.personalcontainers.gluster.heal.HealJobs;
import org.personalcontainers.gluster.heal.MountSwitchJob;
import org.personalcontainers.gluster.heal.SplitBrainJobs;
import org.personalcontainers.gluster.heal.VolfileHold;

/** Selects the program of each background job. */
final class JobPrograms {
  /** Spreads the rounds over a longer time than a file counts as recently modified. */
  private static final Duration ROUND_DELAY = Duration.ofSeconds(2);

  private static final Path ROOT = Path.of("/");

  private JobPrograms() {}

  /** Runs the job and returns its result. The message of an exception is shown to the user. */
  static EncodedJobResult run(JobFiles files, JobId id, JobContext context)
      throws IOException, InterruptedException {
    CommandRunner runner = context.runner();
    return switch (files.input(id)) {
      case BackgroundJob.Backup job ->
          JobResults.BACKUP.encode(
              new BackupJobs(context, id, files.access(id), Path.of(JobFiles.scratch(id, job)))
                  .run(job.job()));
      case BackgroundJob.DeleteBrick job -> JobResults.NOTE.encode(BrickDeletion.run(job, context));
      case BackgroundJob.ChecksumBrick job ->
          JobResults.CHECKSUMS.encode(checksumBrick(job, context));
      case BackgroundJob.MeasureData job ->
          JobResults.DATA_USAGE.encode(new DataJobs(context).measure(job.location()));
      case BackgroundJob.MeasureSpace job ->
          JobResults.DIRECTORY_SPACE.encode(
              DirectorySpaceEndpoint.measure(job.directory(), Duration.ofHours(1)));
      case BackgroundJob.UpgradePackages job ->
          JobResults.UPDATES.encode(new AptPackages(runner).upgrade(job));
      case BackgroundJob.DescribeMachine _ ->
          JobResults.NOTE.encode(Optional.of(SelfTestJobs.describeMachine(context)));
      case BackgroundJob.MeasureSync job ->
          JobResults.SYNC_LATENCY.encode(
              SelfTestJobs.measureSync(
                  job.directories().stream().map(it -> Path.of(it.value())).toList()));
      case BackgroundJob.TestVolume job ->
          JobResults.SYNC_LATENCY.encode(
              SelfTestJobs.testVolume(
                  new DataJobs(context).directory(new DataLocation.Block(job.volume())),
                  job.files()));
      case BackgroundJob.UnmountVolume job ->
          done(() -> new MountRemover(ROOT, runner).remove(job.sources()));
      case BackgroundJob.SetMountServers job ->
          done(() -> new MountServerUpdater(ROOT, runner).update(job));
      case BackgroundJob.HoldMounts job -> done(new VolfileHold(runner, job.volume())::start);
      case BackgroundJob.AwaitMounts job -> done(new MountSwitchJob(runner, job)::run);
      case BackgroundJob.RestartGlusterd _ ->
          done(() -> context.run("systemctl", "try-restart", "glusterd"));
      case BackgroundJob.LookUpFiles job ->
          done(() -> new HealJobs(runner, context::progress).lookUpFiles(job));
      case BackgroundJob.AwaitHeal job ->
          done(() -> new HealJobs(runner, context::progress).awaitHeal(job));
      case BackgroundJob.SaveVersions job ->
          done(() -> new SplitBrainJobs(ROOT, runner, context::progress).save(job));
      case BackgroundJob.OverwriteVersions job ->
          done(() -> new SplitBrainJobs(ROOT, runner, context::progress).overwrite(job));
      case BackgroundJob.SaveShards job -> done(() -> saveShards(job, runner));
      case BackgroundJob.AwaitUnused job ->
          done(() -> new DataJobs(context).awaitUnused(job.locations()));
      case BackgroundJob.CopyFiles job -> done(() -> new DataJobs(context).copy(job));
      case BackgroundJob.DeleteFiles job ->
          done(() -> new DataJobs(context).delete(job.location()));
      case BackgroundJob.Reboot job -> done(() -> new PowerJobs(context).reboot(job));
      case BackgroundJob.AwaitTasksStopped job ->
          done(() -> new PowerJobs(context).awaitStopped(job));
      case BackgroundJob.PowerOff job -> done(() -> new PowerJobs(context).powerOff(job));
    };
  }

  /** A program that has no result. */
  private interface Program {
    void run() throws IOException, InterruptedException;
  }

  private static EncodedJobResult done(Program program) throws IOException, InterruptedException {
    program.run();
    return EncodedJobResult.NONE;
  }

  private static void saveShards(BackgroundJob.SaveShards job, CommandRunner runner)
      throws IOException {
    new BrickImage(runner, Path.of(job.brick().value()), job.volume())
        .save(job.shards(), Path.of(job.directory().value()), job.isKept());
  }

  /**
   * Computes the checksums of a brick at idle I/O priority. Syncs afterwards, so that the files
   * that were compared survive a power cut like the result.
   */
  private static BrickChecksums checksumBrick(BackgroundJob.ChecksumBrick job, JobContext context)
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
    return checksums;
  }
}
