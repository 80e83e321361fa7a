package org.personalcontainers.agent.usage;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.status.UsageCounters;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;

/** Returns the resource counters of the node and its containers. */
public final class UsageEndpoint {

  /** The columns of /proc/stat. The later ones count guests, which the first two include. */
  private static final int CPU_COLUMNS = 8;

  private static final int IDLE = 3;
  private static final int IO_WAIT = 4;

  private final Path root;
  private final ContainerUsageReader containers;

  public UsageEndpoint(Path root, Path dockerSocket) {
    this(root, new DockerApiClient(dockerSocket, ContainerUsageReader.LOOKUP_TIMEOUT));
  }

  UsageEndpoint(Path root, DockerApiClient docker) {
    this.root = root;
    this.containers = new ContainerUsageReader(root, docker);
  }

  public AgentRoute route() {
    return AgentRoute.of(AgentEndpoints.GET_USAGE, _ -> read());
  }

  UsageCounters read() throws IOException {
    List<UsageCounters.Container> running = containers.read();
    String uptime = KernelFile.read(root.resolve("proc/uptime")).text().split(" ", -1)[0];
    List<String> cpuLines =
        KernelFile.read(root.resolve("proc/stat"))
            .text()
            .lines()
            .takeWhile(line -> line.startsWith("cpu"))
            .toList();
    long[] ticks =
        Arrays.stream(cpuLines.getFirst().split(" +"))
            .skip(1)
            .limit(CPU_COLUMNS)
            .mapToLong(Long::parseLong)
            .toArray();
    long totalTicks = Arrays.stream(ticks).sum();
    KernelFile memory = KernelFile.read(root.resolve("proc/meminfo"));
    Path dockerData = root.resolve("var/lib/docker");
    File disk = (Files.exists(dockerData) ? dockerData : root).toFile();
    return new UsageCounters(
        Math.round(Double.parseDouble(uptime) * 1000),
        cpuLines.size() - 1,
        totalTicks - ticks[IDLE] - ticks[IO_WAIT],
        totalTicks,
        (memory.field("MemTotal:") - memory.field("MemAvailable:")) << 10,
        memory.field("MemTotal:") << 10,
        disk.getTotalSpace() - disk.getUsableSpace(),
        disk.getTotalSpace(),
        temperature(),
        running);
  }

  private Optional<Integer> temperature() throws IOException {
    return KernelFile.list(root.resolve("sys/class/thermal"), "thermal_zone*").stream()
        .flatMap(zone -> temperature(zone).stream())
        .max(Integer::compare);
  }

  /** The sensor of a device that is switched off fails, or reports a value below zero. */
  private static Optional<Integer> temperature(Path zone) {
    return KernelFile.tryRead(zone.resolve("temp"))
        .map(KernelFile::number)
        .filter(millidegrees -> millidegrees > 0)
        .map(millidegrees -> Math.round(millidegrees / 1000f));
  }
}
