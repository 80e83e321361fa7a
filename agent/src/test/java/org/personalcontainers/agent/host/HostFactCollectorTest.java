package org.personalcontainers.agent.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.doctor.HostFacts;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.value.Subnet;

/** Uses recorded output of ss and of the kernel. Docker is not running. */
class HostFactCollectorTest {
  private static final String SOCKETS =
      """
      udp UNCONN 0      0        0.0.0.0:4789 0.0.0.0:*
      udp UNCONN 0      0      127.0.0.1:7946 0.0.0.0:* users:(("python3",pid=31847,fd=5))
      tcp LISTEN 0      128            *:2377       *:* users:(("python3",pid=31847,fd=3))
      """;
  private static final String ROUTES =
      """
      Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
      eth0\t00000000\t090014AC\t0003\t0\t0\t0\t00000000\t0\t0\t0
      docker0\t000014AC\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0
      """;

  @TempDir private Path root;

  private HostFacts collect() {
    Map<String, String> outputs =
        Map.of(
            "ss",
            SOCKETS,
            "timedatectl",
            "no\n",
            "glusterfs",
            "glusterfs 11.1\nRepository revision: git://git.gluster.org/glusterfs.git\n");
    CommandRunner runner =
        (_, argv, _) -> new CommandRunner.Exited(0, outputs.getOrDefault(argv.getFirst(), ""), "");
    return new HostFactCollector(root, root.resolve("docker.sock"), runner).collect();
  }

  @Test
  void parsesSocketsRoutesAndVersion() throws IOException {
    new NodeFileSystem(root).write("/proc/net/route", ROUTES);

    HostFacts facts = collect();

    assertEquals(
        Fact.known(
            List.of(
                new HostFacts.Listener("7946/udp", "python3"),
                new HostFacts.Listener("2377/tcp", "python3"))),
        facts.listeners());
    assertEquals(
        Fact.known(
            List.of(
                new HostFacts.Route(Subnet.parse("0.0.0.0/0"), "eth0", false),
                new HostFacts.Route(Subnet.parse("172.20.0.0/16"), "docker0", true))),
        facts.routes());
    assertEquals(Optional.of("11.1"), facts.glusterVersion());
    assertEquals(Optional.of(MachineStatus.ClockSync.UNSYNCHRONIZED), facts.clock());
  }

  @ParameterizedTest
  @CsvSource({
    "\"live-restore\" : true, 1",
    "\"firewall-backend\":\"nftables\", 1",
    "\"live-restore\": false, 0"
  })
  void findsOptionThatKeepsDockerFromStarting(String option, int conflicts) throws IOException {
    new NodeFileSystem(root).write("/etc/docker/daemon.json", "{\n  " + option + "\n}\n");
    assertEquals(conflicts, collect().swarmConflicts().ifKnown().map(Set::size).orElse(0));
  }

  /** The rules are as ufw 0.36 writes them. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | -i docker_gwbridge -p tcp -m multiport --dports 7670,7671,7674,7675 -j ACCEPT
          false | -i docker_gwbridge -j ACCEPT
          false | -p tcp -m multiport --dports 22,7670:7675 -j ACCEPT
          false | -s 172.16.0.0/12 -j ACCEPT
          false | -p tcp --dport 7670 -j ufw-user-logging-input; -i docker_gwbridge -j ACCEPT
          false | -i docker_gwbridge -j ACCEPT; -p tcp --dport 7671 -j DROP
          true  | -p tcp --dport 7671 -j DROP; -i docker_gwbridge -j ACCEPT
          true  | -i docker_gwbridge -p tcp --dport 7674 -j ACCEPT
          true  | -i docker_gwbridge -p tcp -m multiport --dports 7670,7674 -j ACCEPT
          true  | -i eth0 -p tcp -m multiport --dports 7670:7675 -j ACCEPT
          true  | -p udp -m multiport --dports 7670:7675 -j ACCEPT
          true  | -s 192.168.1.0/24 -j ACCEPT; -s 192.168.1.12 -j ACCEPT
          """)
  void reportsUfwUnlessContainersReachEveryRequiredPort(boolean blocked, String rules)
      throws IOException {
    NodeFileSystem files = new NodeFileSystem(root);
    files.write("/etc/ufw/ufw.conf", "# comment\nENABLED=yes\n");
    files.write(
        "/etc/ufw/user.rules",
        "-A ufw-user-input " + rules.replace("; ", "\n-A ufw-user-input ") + "\n");
    assertEquals(blocked, collect().ufwUnconfigured());
  }

  @Test
  void reportsUfwWithoutRulesOnlyIfItIsEnabledAndDeniesByDefault() throws IOException {
    NodeFileSystem files = new NodeFileSystem(root);
    files.write("/etc/ufw/ufw.conf", "ENABLED=no\n");
    assertFalse(collect().ufwUnconfigured());
    files.write("/etc/ufw/ufw.conf", "ENABLED=yes\n");
    assertTrue(collect().ufwUnconfigured());
    files.write("/etc/default/ufw", "DEFAULT_INPUT_POLICY=\"ACCEPT\"\n");
    assertFalse(collect().ufwUnconfigured());
  }
}
