package org.personalcontainers.agent.background;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.personalcontainers.agent.host.DirectorySpaceEndpoint;
import org.personalcontainers.agent.mount.MountRemover;
import org.personalcontainers.agent.mount.MountServerUpdater;
import org.personalcontainers.agent.system.AptPackages;
import org.personalcontainers.agent.system.JobFiles;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BrickChecksums;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.gluster.host.BrickChecksumCalculator;
import org.personalcontainers.gluster.host.HealJobs;
import org.personalcontainers.gluster.host.SplitBrainJobs;

/** Selects the program of each background job. */
final class JobPrograms {
  /** Spreads the rounds over a longer time than a file counts as recently modified. */
  private static final Duration ROUND_DELAY = Duration.ofSeconds(2);

  private JobPrograms() {}

  /** Runs the job and returns its result. The message of an exception is shown to the user. */
  static String run(JobFiles files, JobId id, JobContext context)
      throws IOException, InterruptedException {
    return switch (files.input(id)) {
      case BackgroundJob.Backup(BackupJob job) ->
          new BackupJobs(context, id, files.access(id)).run(job);
      case BackgroundJob.UnmountVolume unmount -> {
        new MountRemover(Path.of("/"), context.runner()).remove(unmount.sources());
        yield "";
      }
      case BackgroundJob.LookUpFiles lookUp ->
          new HealJobs(context.runner(), context::progress).lookUpFiles(lookUp);
      case BackgroundJob.AwaitHeal heal ->
          new HealJobs(context.runner(), context::progress).awaitHeal(heal);
      case BackgroundJob.SaveVersions save ->
          new SplitBrainJobs(Path.of("/"), context.runner(), context::progress).save(save);
      case BackgroundJob.OverwriteVersions overwrite ->
          new SplitBrainJobs(Path.of("/"), context.runner(), context::progress)
              .overwrite(overwrite);
      case BackgroundJob.DeleteBrick delete -> BrickDeletion.run(delete, context);
      case BackgroundJob.ChecksumBrick checksum -> checksumBrick(checksum, context);
      case BackgroundJob.SetMountServers servers -> {
        new MountServerUpdater(Path.of("/"), context.runner()).update(servers);
        yield "";
      }
      case BackgroundJob.MeasureData(var location) -> new DataJobs(context).measure(location);
      case BackgroundJob.AwaitUnused(var locations) -> new DataJobs(context).awaitUnused(locations);
      case BackgroundJob.CopyFiles copy -> new DataJobs(context).copy(copy);
      case BackgroundJob.DeleteFiles(var location) -> new DataJobs(context).delete(location);
      case BackgroundJob.UpgradePackages upgrade ->
          new AptPackages(context.runner()).upgrade(upgrade);
      case BackgroundJob.Reboot(String bootId) ->
          Files.readAllLines(Path.of("/proc/sys/kernel/random/boot_id")).contains(bootId)
              ? context.run("systemctl", "reboot")
              : "";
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
}
