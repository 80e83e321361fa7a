package org.personalcontainers.agent.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.transport.disk.IoErrorText;

/**
 * Runs background jobs as transient systemd units, so that they survive a restart of the agent.
 * Observing them starts no process.
 */
public final class SystemdJobs {
  static final String MAIN_CLASS = "org.personalcontainers.agent.background.BackgroundJobMain";

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final NodeFileSystem files;
  private final JobFiles jobs;
  private final CommandRunner runner;
  private final Set<JobId> changing = ConcurrentHashMap.newKeySet();

  public SystemdJobs(NodeFileSystem files, CommandRunner runner) {
    this.files = files;
    this.jobs = new JobFiles(files);
    this.runner = runner;
  }

  private static String unit(JobId id) {
    return JobFiles.name(id) + ".service";
  }

  /** systemd deletes this file when the job's unit has stopped. */
  public static String unitFile(JobId id) {
    return "/run/systemd/transient/" + unit(id);
  }

  private boolean isActive(JobId id) {
    return files.exists(unitFile(id));
  }

  public List<JobReport> observe() throws IOException {
    List<JobReport> reports = new ArrayList<>();
    for (JobId id : jobs.list()) {
      try {
        Optional<JobStatus> status = status(id);
        if (status.isPresent()) {
          boolean running = status.get() instanceof JobStatus.Running;
          reports.add(new JobReport(id, status.get(), running && jobs.isDisruptive(id)));
        }
      } catch (IOException e) {
        reports.add(new JobReport(id, new JobStatus.Failed(IoErrorText.of(e)), false));
      }
    }
    return reports;
  }

  /** Reads in the reverse order of the writes of a job that ends, so that no result is missed. */
  private Optional<JobStatus> status(JobId id) throws IOException {
    boolean active = changing.contains(id) || isActive(id);
    Optional<JobStatus> progress = jobs.progress(id);
    Optional<JobStatus> result = jobs.result(id);
    if (result.isPresent() || active || progress.isEmpty()) {
      return result.or(() -> progress);
    }
    return Optional.of(
        new JobStatus.Failed("the job ended without a result; see: journalctl -u " + unit(id)));
  }

  public void start(JobId id, BackgroundJob job, Optional<RepositoryAccess> access)
      throws IOException {
    if (isActive(id) || status(id).isPresent()) {
      return;
    }
    changing.add(id);
    try {
      jobs.writeInput(id, job);
      if (access.isPresent()) {
        jobs.writeAccess(id, access.get());
      }
      jobs.writeProgress(id, new JobStatus.Running(0, 0));
      runner.runChecked(TIMEOUT, command(id, job));
    } catch (IOException e) {
      if (!isActive(id)) {
        jobs.markStopped(id);
      }
      throw e;
    } finally {
      changing.remove(id);
    }
  }

  /**
   * At shutdown, the job stops before what it uses, and before its child processes. It therefore
   * counts as interrupted and not as failed.
   */
  private static List<String> command(JobId id, BackgroundJob job) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "systemd-run",
                "--quiet",
                "--collect",
                "--unit=" + unit(id),
                "--description=Personal Containers job " + id,
                "--property=After=network-online.target remote-fs.target glusterd.service docker.service",
                "--property=KillMode=mixed",
                "--property=TimeoutStopSec=10",
                "--property=SuccessExitStatus=143",
                "--setenv=LC_ALL=C.UTF-8",
                "--nice=5"));
    if (job instanceof BackgroundJob.Backup backup) {
      command.addAll(
          List.of(
              "--property=MemoryMax=50%",
              "--property=OOMScoreAdjust=500",
              "--property=ExecStopPost=-docker rm --force --volumes " + JobFiles.name(id),
              "--property=ExecStopPost=-rm -rf --one-file-system %s %s"
                  .formatted(JobFiles.secrets(id), JobFiles.scratch(id, backup))));
    }
    command.addAll(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx96m",
            "-XX:TieredStopAtLevel=" + (job instanceof BackgroundJob.Backup ? 1 : 4),
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-Dpersonal-containers.version=" + BuildVersion.NUMBER,
            "-cp",
            System.getProperty("java.class.path"),
            MAIN_CLASS,
            id.toString()));
    return command;
  }

  public void remove(JobId id) throws IOException {
    if (isActive(id) && jobs.result(id).isEmpty()) {
      runner.runChecked(TIMEOUT, List.of("systemctl", "stop", unit(id)));
    }
    jobs.remove(id);
  }
}
