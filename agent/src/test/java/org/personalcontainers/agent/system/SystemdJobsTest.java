package org.personalcontainers.agent.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.background.BackgroundJobMain;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.EncodedJobResult;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.VolumeName;

class SystemdJobsTest {
  private static final JobId ID = new JobId(OperationId.of(7), "unmount");
  private static final BackgroundJob JOB =
      new BackgroundJob.UnmountVolume(new VolumeName("media"), List.of());

  @TempDir Path root;
  private final List<String> commands = new ArrayList<>();
  private int exitCode;

  private Path unitFile() {
    return root.resolve("run/systemd/transient/personal-containers-job-7-unmount.service");
  }

  private SystemdJobs jobs() {
    return new SystemdJobs(
        new NodeFileSystem(root),
        (_, argv, _) -> {
          commands.add(argv.getFirst());
          return new CommandRunner.Exited(exitCode, "", "");
        });
  }

  private void startUnit() throws IOException {
    jobs().start(ID, JOB, Optional.empty());
    Files.createDirectories(unitFile().getParent());
    Files.createFile(unitFile());
  }

  private List<JobStatus> states() throws IOException {
    return jobs().observe().stream().map(JobReport::status).toList();
  }

  @Test
  void startsJobOnceAndReportsProgressWithoutCommands() throws IOException {
    startUnit();
    jobs().start(ID, JOB, Optional.empty());
    assertEquals(JOB, new JobFiles(root).input(ID));
    new JobFiles(root).writeProgress(ID, new JobStatus.Running(2, 5));
    assertEquals(List.of(new JobStatus.Running(2, 5)), states());
    assertEquals(List.of("systemd-run"), commands);
  }

  @Test
  void keepsOnlyResultsAcrossReboot() throws IOException {
    startUnit();
    Files.move(root.resolve("run"), root.resolve("first-boot"));
    assertEquals(List.of(), states());
    startUnit();
    new JobFiles(root).writeResult(ID, new JobStatus.Succeeded(new EncodedJobResult("é")));
    Files.move(root.resolve("run"), root.resolve("second-boot"));
    assertEquals(List.of(new JobStatus.Succeeded(new EncodedJobResult("é"))), states());
    jobs().remove(ID);
    assertEquals(List.of(), states());
  }

  @Test
  void reportsDisruptiveJobUntilItEnds() throws IOException {
    startUnit();
    assertFalse(jobs().observe().getFirst().disrupting());

    new JobFiles(root).writeInput(ID, new BackgroundJob.RestartGlusterd());
    assertTrue(jobs().observe().getFirst().disrupting());

    new JobFiles(root).writeResult(ID, new JobStatus.Succeeded());
    assertFalse(jobs().observe().getFirst().disrupting());
  }

  @Test
  void killedJobHasFailed() throws IOException {
    startUnit();
    Files.delete(unitFile());
    assertInstanceOf(JobStatus.Failed.class, states().getFirst());
  }

  @Test
  void jobThatCouldNotStartIsAbsent() throws IOException {
    exitCode = 1;
    assertThrows(IOException.class, () -> jobs().start(ID, JOB, Optional.empty()));
    assertEquals(List.of(), states());
  }

  @Test
  void namesExistingMainClass() {
    assertEquals(BackgroundJobMain.class.getName(), SystemdJobs.MAIN_CLASS);
  }
}
