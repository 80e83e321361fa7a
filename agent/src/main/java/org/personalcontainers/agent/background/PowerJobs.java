package org.personalcontainers.agent.background;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.agent.mount.MountTable;
import org.personalcontainers.agent.usage.KernelFile;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.value.BlockVolumeName;

/** The jobs that reboot and shut down a node. */
record PowerJobs(JobContext context) {
  private static final String SERVICE_LABEL = "com.docker.swarm.service.name";
  private static final int UNMOUNT_ATTEMPTS = 6;

  void reboot(BackgroundJob.Reboot job) throws IOException {
    if (isCurrentBoot(job.bootId())) {
      context.run("systemctl", "reboot");
    }
  }

  void awaitStopped(BackgroundJob.AwaitTasksStopped job) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + Duration.ofSeconds(job.timeoutSeconds()).toNanos();

    DataJobs docker = new DataJobs(context);
    while (true) {
      List<JsonNode> running = docker.containers(SERVICE_LABEL);
      if (running.isEmpty()) {
        return;
      }
      if (System.nanoTime() - deadline > 0) {
        List<String> stop = new ArrayList<>(List.of("docker", "stop", "-t", "5"));
        running.forEach(it -> stop.add(it.path("Id").asText()));
        context.runner().run(Duration.ofSeconds(10), stop);
        throw new IOException(
            running.stream()
                .map(it -> it.path("Labels").path(SERVICE_LABEL).asText())
                .distinct()
                .collect(
                    Collectors.joining(
                        ", ", "", " did not stop within " + job.timeoutSeconds() + "s")));
      }
      Thread.sleep(500);
    }
  }

  /** The timer comes first, because the other commands can hang. It does not survive a boot. */
  void powerOff(BackgroundJob.PowerOff job) throws IOException, InterruptedException {
    if (!isCurrentBoot(job.bootId())) {
      return;
    }
    context.run(
        "systemd-run",
        "--on-active=" + job.delaySeconds(),
        "--timer-property=AccuracySec=100ms",
        "systemctl",
        "poweroff",
        "--check-inhibitors=no");
    context.run("systemctl", "stop", "docker.socket", "docker.service");
    // A mount is busy while the agent probes it.
    for (int attempt = 0; ; attempt++) {
      List<String> mounts = volumeMounts();
      if (mounts.isEmpty()) {
        return;
      }
      if (attempt == UNMOUNT_ATTEMPTS) {
        throw new IOException("a program outside Docker still uses " + String.join(", ", mounts));
      }
      Thread.sleep(200L * attempt);
      // systemd unmounts a block volume that is still attached before its Gluster client.
      context
          .runner()
          .run(
              Duration.ofMinutes(1),
              Stream.concat(Stream.of("systemctl", "stop"), mounts.stream()).toList());
    }
  }

  private static List<String> volumeMounts() throws IOException {
    return MountTable.parse(KernelFile.read(Path.of("/proc/1/mountinfo")).text()).visible().stream()
        .filter(it ->
            it.type().equals(MountTable.GLUSTER)
                || it.point().startsWith(BlockVolumeName.MOUNT_ROOT + "/"))
        .map(MountTable.MountEntry::point)
        .toList();
  }

  private static boolean isCurrentBoot(String bootId) throws IOException {
    return Files.readAllLines(Path.of("/proc/sys/kernel/random/boot_id")).contains(bootId);
  }
}
