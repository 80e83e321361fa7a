package org.personalcontainers.agent.network;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/** Checks that the agent's packaged heap size is enough for an ad-blocking hosts file. */
class LongHostsFileTest {
  @TempDir private Path root;

  /** Also allocates as much memory as the rest of the agent uses. */
  static final class SmallHeapProbe {
    public static void main(String[] root) throws IOException {
      byte[] baseline = new byte[9 * 1024 * 1024];
      try {
        HostsFile hosts = new HostsFile(new NodeFileSystem(Path.of(root[0])), "/etc/hosts");
        SortedMap<NodeName, IpAddress> nodes = new TreeMap<>();
        nodes.put(new NodeName("pi1"), new IpAddress("10.0.0.1"));
        hosts.write(nodes);
        System.out.print(hosts.read());
      } finally {
        Reference.reachabilityFence(baseline);
      }
    }
  }

  @Test
  void writesAndReadsWithinAgentHeap() throws Exception {
    Files.createDirectory(root.resolve("etc"));
    Files.writeString(
        root.resolve("etc/hosts"),
        IntStream.range(100_000, 300_000)
            .mapToObj(number -> "0.0.0.0 ad" + number + ".example.org\n")
            .collect(Collectors.joining()));
    Path output = root.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmn3m",
                "-Xmx32m",
                "-cp",
                System.getProperty("java.class.path"),
                SmallHeapProbe.class.getName(),
                root.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertTrue(process.waitFor(1, TimeUnit.MINUTES));
      String text = Files.readString(output);
      assertTrue(text.endsWith("{pi1=10.0.0.1}"), text);
    } finally {
      process.destroyForcibly();
    }
  }
}
