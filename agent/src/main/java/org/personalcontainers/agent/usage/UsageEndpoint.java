package org.personalcontainers.agent.usage;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.core.compose.SwarmServiceName;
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

  public UsageCounters read() throws IOException {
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

  /**
   * Reads the counters of swarm containers from cgroup v2. Docker's stats endpoint would need one
   * request per container for each reading, and reports no memory without the memory controller.
   */
  private static final class ContainerUsageReader {
    /** The parents of container cgroups with Docker's systemd driver and its cgroupfs driver. */
    private static final List<String> PARENTS =
        List.of("sys/fs/cgroup/system.slice", "sys/fs/cgroup/docker");

    private static final Pattern CONTAINER =
        Pattern.compile("(?:docker-)?([0-9a-f]{64})(?:\\.scope)?");
    private static final String SERVICE_LABEL = "com.docker.swarm.service.name";
    static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_PROCESSES = 1000;

    private final Path root;
    private final DockerApiClient docker;

    /** The service of each running container by its ID; empty if it is not a swarm task. */
    private final Map<String, Optional<SwarmServiceName>> services = new HashMap<>();

    ContainerUsageReader(Path root, DockerApiClient docker) {
      this.root = root;
      this.docker = docker;
    }

    synchronized List<UsageCounters.Container> read() throws IOException {
      Map<String, Path> cgroups = cgroups();
      updateServices(cgroups.keySet());
      List<UsageCounters.Container> containers = new ArrayList<>();
      cgroups.forEach((id, cgroup) ->
          services
              .getOrDefault(id, Optional.empty())
              .flatMap(service -> read(id, service, cgroup))
              .ifPresent(containers::add));
      return containers;
    }

    /** Returns empty if the container has just exited. */
    private Optional<UsageCounters.Container> read(
        String id, SwarmServiceName service, Path cgroup) {
      try {
        long cpuMicros = KernelFile.read(cgroup.resolve("cpu.stat")).field("usage_usec ");
        return Optional.of(new UsageCounters.Container(id, service, cpuMicros, memory(cgroup)));
      } catch (IOException e) {
        return Optional.empty();
      }
    }

    private Map<String, Path> cgroups() throws IOException {
      Map<String, Path> cgroups = new TreeMap<>();
      for (String parent : PARENTS) {
        for (Path cgroup : KernelFile.list(root.resolve(parent), "*")) {
          Matcher name = CONTAINER.matcher(String.valueOf(cgroup.getFileName()));
          if (name.matches()) {
            cgroups.put(name.group(1), cgroup);
          }
        }
      }
      return cgroups;
    }

    /** Queries Docker once for each container. If Docker is slow, the next reading continues. */
    private void updateServices(Set<String> running) {
      services.keySet().retainAll(running);
      long deadline = System.nanoTime() + LOOKUP_TIMEOUT.toNanos();
      for (String id : running) {
        if (!services.containsKey(id)
            && System.nanoTime() - deadline < 0
            && docker.get("/containers/" + id + "/json")
                instanceof DockerApiResponse.Ok(JsonNode container)) {
          String service = container.at("/Config/Labels").path(SERVICE_LABEL).asText();
          services.put(
              id,
              Optional.of(service).filter(SwarmServiceName::isValid).map(SwarmServiceName::new));
        }
      }
    }

    /** Excludes the inactive page cache, as docker stats does. */
    private long memory(Path cgroup) throws IOException {
      Path current = cgroup.resolve("memory.current");
      if (!Files.exists(current)) {
        return processMemory(cgroup);
      }
      long inactive = KernelFile.read(cgroup.resolve("memory.stat")).field("inactive_file ");
      return Math.max(0, KernelFile.read(current).number() - inactive);
    }

    /**
     * Sums the private memory of the processes. They usually map the same files and shared memory,
     * so only the largest such share counts. The exact value, PSS, makes the kernel walk every
     * page.
     */
    private long processMemory(Path cgroup) throws IOException {
      long privateKib = 0;
      long sharedKib = 0;
      String pids = KernelFile.read(cgroup.resolve("cgroup.procs")).text();
      for (String pid : pids.lines().limit(MAX_PROCESSES).toList()) {
        try {
          KernelFile status = KernelFile.read(root.resolve("proc/" + pid + "/status"));
          privateKib += status.field("RssAnon:");
          sharedKib = Math.max(sharedKib, status.field("RssFile:") + status.field("RssShmem:"));
        } catch (IOException e) {
          // The process has exited.
        }
      }
      return (privateKib + sharedKib) << 10;
    }
  }
}
