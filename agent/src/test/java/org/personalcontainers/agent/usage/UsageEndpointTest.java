package org.personalcontainers.agent.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.status.UsageCounters;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Reads the counters from a directory with fake /proc and /sys files. */
class UsageEndpointTest {
  private static final String TASK = "a".repeat(64);
  private static final String PLAIN_CONTAINER = "b".repeat(64);
  private static final String SCOPE = "sys/fs/cgroup/system.slice/docker-" + TASK + ".scope/";
  private static final SwarmServiceName WEB = new SwarmServiceName("blog_web");

  @TempDir Path root;
  private BoundedHttpServer docker;
  private UsageEndpoint endpoint;

  @BeforeEach
  void open() throws IOException {
    write("proc/uptime", "120.53 400.00\n");
    write("proc/stat", "cpu  100 1 20 800 50 3 4 2 70 0\ncpu0 1 1\ncpu1 1 1\nintr 5\n");
    write("proc/meminfo", "MemTotal:  4000 kB\nMemFree:  10 kB\nMemAvailable:  3000 kB\n");
    Path socket = root.resolve("docker.sock");
    docker =
        BoundedHttpServer.unix(
            socket,
            PosixFilePermissions.fromString("rw-------"),
            ServerLimits.forDaemon(),
            UsageEndpointTest::inspect);
    endpoint = new UsageEndpoint(root, new DockerApiClient(socket, Duration.ofMinutes(1)));
  }

  private static ServerResponse inspect(ServerRequest request) {
    String label =
        request.path().contains(TASK) ? "\"com.docker.swarm.service.name\":\"blog_web\"" : "";
    return ServerResponse.json(
        ("{\"Config\":{\"Labels\":{" + label + "}}}").getBytes(StandardCharsets.UTF_8));
  }

  @AfterEach
  void close() throws IOException {
    docker.close();
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), text);
  }

  @Test
  void readsMachineWithoutSensorsOrContainers() throws IOException {
    UsageCounters read = endpoint.read();
    assertEquals(
        new UsageCounters(
            120_530,
            2,
            130,
            980,
            1000 << 10,
            4000 << 10,
            read.diskUsedBytes(),
            root.toFile().getTotalSpace(),
            Optional.empty(),
            List.of()),
        read);
    assertTrue(read.diskUsedBytes() > 0);
  }

  @Test
  void reportsHottestWorkingSensor() throws IOException {
    write("sys/class/thermal/thermal_zone0/temp", "41000\n");
    write("sys/class/thermal/thermal_zone1/temp", "52616\n");
    write("sys/class/thermal/thermal_zone2/type", "without a temp file\n");
    assertEquals(Optional.of(53), endpoint.read().temperatureCelsius());
  }

  @Test
  void readsSwarmContainersFromMemoryControllerAndCachesTheirService() throws IOException {
    write(SCOPE + "cpu.stat", "usage_usec 1500\nuser_usec 1000\n");
    write(SCOPE + "memory.current", "9000\n");
    write(SCOPE + "memory.stat", "active_file 1\ninactive_file 2000\n");
    write("sys/fs/cgroup/docker/" + PLAIN_CONTAINER + "/cpu.stat", "usage_usec 1\n");
    write("sys/fs/cgroup/docker/" + PLAIN_CONTAINER + "/cgroup.procs", "");
    List<UsageCounters.Container> expected =
        List.of(new UsageCounters.Container(TASK, WEB, 1500, 7000));

    assertEquals(expected, endpoint.read().containers());
    docker.close();
    assertEquals(expected, endpoint.read().containers());
  }

  @Test
  void sumsProcessesWithoutMemoryController() throws IOException {
    String cgroup = "sys/fs/cgroup/docker/" + TASK + "/";
    write(cgroup + "cpu.stat", "usage_usec 1500\n");
    write(cgroup + "cgroup.procs", "10\n11\n12\n");
    write("proc/10/status", "RssAnon:\t  100 kB\nRssFile:\t  30 kB\nRssShmem:\t  5 kB\n");
    write("proc/12/status", "RssAnon:\t  200 kB\nRssFile:\t  20 kB\nRssShmem:\t  5 kB\n");
    assertEquals(
        List.of(new UsageCounters.Container(TASK, WEB, 1500, 335 << 10)),
        endpoint.read().containers());
  }
}
