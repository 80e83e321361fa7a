package org.personalcontainers.lab.sim.world;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.json.JobResults;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BrickChecksums;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.value.SortedCopies;

/** The background jobs of a machine. A job takes a few seconds, and has its effect at the end. */
final class SimJobs {
  private static final long DURATION_MILLIS = 3_000;
  private static final long ACTIVITY_MILLIS = 60_000;

  private final World world;
  private final Machine machine;
  private final Map<JobId, JobReport> running = new LinkedHashMap<>();

  SimJobs(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
  }

  private JobStatus run(BackgroundJob job) {
    return switch (job) {
      case BackgroundJob.UnmountVolume unmount -> unmount(unmount);
      case BackgroundJob.LookUpFiles _,
          BackgroundJob.AwaitHeal _,
          BackgroundJob.SaveVersions _,
          BackgroundJob.SaveShards _,
          BackgroundJob.OverwriteVersions _ ->
          withBrickDisk();
      case BackgroundJob.DeleteBrick delete -> deleteBrick(delete);
      case BackgroundJob.ChecksumBrick checksum -> checksum(checksum);
      case BackgroundJob.MeasureData(var location) -> world.stackFiles().measure(machine, location);
      case BackgroundJob.PowerOff off -> {
        machine.later(off.delaySeconds() * 1_000L, () -> world.jobFaults().reboot(machine.name()));
        yield new JobStatus.Succeeded();
      }
      case BackgroundJob.AwaitUnused _, BackgroundJob.AwaitTasksStopped _ ->
          new JobStatus.Succeeded();
      case BackgroundJob.Backup(var backup, _) -> world.repository().run(machine, backup);
      case BackgroundJob.CopyFiles copy -> world.stackFiles().copy(machine, copy.from(), copy.to());
      case BackgroundJob.DeleteFiles(var location) -> world.stackFiles().delete(machine, location);
      case BackgroundJob.Reboot _ -> {
        world.jobFaults().reboot(machine.name());
        yield new JobStatus.Succeeded();
      }
      case BackgroundJob.UpgradePackages _ -> new JobStatus.Failed("the simulator has no packages");
      case BackgroundJob.DescribeMachine _ ->
          new JobStatus.Succeeded(JobResults.NOTE.encode(Optional.of("Simulated")));
      case BackgroundJob.MeasureSync _, BackgroundJob.TestVolume _ ->
          new JobStatus.Succeeded(JobResults.SYNC_LATENCY.encode(Duration.ofMillis(1)));
      case BackgroundJob.SetMountServers _,
          BackgroundJob.HoldMounts _,
          BackgroundJob.AwaitMounts _ ->
          new JobStatus.Succeeded();
      case BackgroundJob.RestartGlusterd _ -> {
        machine.glusterd().restart();
        yield new JobStatus.Succeeded();
      }
      case BackgroundJob.MeasureSpace _ ->
          new JobStatus.Succeeded(
              JobResults.DIRECTORY_SPACE.encode(new DirectorySpace(1000, 1_000_000)));
    };
  }

  List<JobReport> reports() {
    return Stream.concat(machine.disks().jobResults.stream(), running.values().stream()).toList();
  }

  void start(JobId id, BackgroundJob job) {
    if (reports().stream().anyMatch(report -> report.id().equals(id))) {
      return;
    }
    if (job instanceof BackgroundJob.Backup(var backup, _)) {
      world.repository().onStart(backup);
    }
    if (world.jobFaults().hangs(job)) {
      report(id, job, 0);
    } else {
      work(id, job, 0, DURATION_MILLIS + world.jobFaults().delayMillis(job));
    }
  }

  private JobReport report(JobId id, BackgroundJob job, long activity) {
    JobReport process =
        new JobReport(
            id, new JobStatus.Running(0, 0, activity), Impact.of(job) == Impact.DISRUPTIVE);
    running.put(id, process);
    return process;
  }

  @SuppressWarnings("ReferenceEquality") // A restarted job has an equal report.
  private void work(JobId id, BackgroundJob job, long activity, long remaining) {
    JobReport process = report(id, job, activity);
    machine.later(
        Math.min(remaining, ACTIVITY_MILLIS),
        () -> {
          if (running.get(id) == process && remaining > ACTIVITY_MILLIS) {
            work(id, job, activity + 1, remaining - ACTIVITY_MILLIS);
          } else if (running.get(id) == process) {
            running.remove(id);
            JobReport result = new JobReport(id, run(job), false);
            machine.disks().jobResults =
                Stream.concat(machine.disks().jobResults.stream(), Stream.of(result)).toList();
            world.changed();
          }
        });
  }

  void remove(JobId id) {
    running.remove(id);
    machine.disks().jobResults =
        machine.disks().jobResults.stream().filter(report -> !report.id().equals(id)).toList();
  }

  void powerOff() {
    running.clear();
  }

  private JobStatus unmount(BackgroundJob.UnmountVolume job) {
    machine
        .disks()
        .units
        .forEach((point, unit) -> {
          if (job.sources().contains(unit.source())) {
            machine.mounts().unmount(point);
            machine.disks().units = SortedCopies.without(machine.disks().units, point);
          }
        });
    return new JobStatus.Succeeded();
  }

  private JobStatus deleteBrick(BackgroundJob.DeleteBrick job) {
    if (machine.brickDisk().isAttached()) {
      machine.writeBricks(machine.bricks().without(job.volume(), job.location()));
    }
    return new JobStatus.Succeeded();
  }

  /** Bricks match if they have the same writes. */
  private JobStatus checksum(BackgroundJob.ChecksumBrick job) {
    for (var root : machine.bricks().roots().entrySet()) {
      for (var brick : root.getValue().bricks().entrySet()) {
        if (job.brick().value().endsWith("/" + root.getKey() + "/brick." + brick.getKey())) {
          int writes =
              brick.getValue().kind() == BrickFiles.Kind.DATA
                  ? (int) brick.getValue().written()
                  : -1;
          List<Integer> sums = Collections.nCopies(job.selectedBuckets().size(), writes);
          return new JobStatus.Succeeded(
              JobResults.CHECKSUMS.encode(new BrickChecksums(sums, Optional.empty())));
        }
      }
    }
    return new JobStatus.Failed(job.brick() + " is not a directory");
  }

  /** The simulator has no single files, so these jobs change nothing. */
  private JobStatus withBrickDisk() {
    return machine.brickDisk().isAttached()
        ? new JobStatus.Succeeded()
        : new JobStatus.Failed("the brick disk is not mounted");
  }
}
