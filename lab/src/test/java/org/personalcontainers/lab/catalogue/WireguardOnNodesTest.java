package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Connects a machine outside the cluster to the wireguard stack, with the printed configuration.
 */
@RealNodes(value = 1, plainHosts = "laptop")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WireguardOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String VERSION = "1.0.20210914";
  private static final String ADDRESS = "10.12.0.1";

  private CatalogueCluster cluster;
  private RealNode laptop;

  @BeforeAll
  void prepare(RealLab lab) {
    cluster = CatalogueCluster.bootstrap(lab);
    cluster.addToSpec("ingress", "internal: {address: " + ADDRESS + "}");
    cluster = CatalogueCluster.withTraefik(lab);
    cluster.load("linuxserver/wireguard", "stefanprodan/podinfo");
    cluster.pcctl(
        "app deploy stefanprodan/podinfo:6.9.2 --port 9898 --internal --domain private.lab.test --yes"
            .split(" "));
    deploy();
    laptop = lab.node("laptop");
    laptop.shell("systemctl start docker");
    laptop.load(
        ImageStore.of(LabHome.fromEnvironment(), System.out::println)
            .archive("linuxserver/wireguard"));
  }

  private void deploy() {
    cluster.deploy(
        "wireguard",
        "WIREGUARD_VERSION=" + VERSION,
        "WIREGUARD_ENDPOINT=" + cluster.first().address());
  }

  private String client(String... arguments) {
    return cluster.pcctl(
        Stream.concat(
                Stream.of("stack", "exec", "wireguard", "server", "client"), Stream.of(arguments))
            .toArray(String[]::new));
  }

  private void connect(String configuration) throws IOException {
    Files.writeString(laptop.hostPath("/root/vpn.conf"), configuration);
    laptop.shell(
        "docker run -d --name vpn --network host --cap-add NET_ADMIN -v /root/vpn.conf:/vpn.conf"
            + " linuxserver/wireguard:%s sleep 10000".formatted(VERSION));
    laptop.shell("docker exec vpn wg-quick up /vpn.conf >/root/vpn.log 2>&1");
    Await.until(TIMEOUT, "the private app to respond through the tunnel", this::reachesApp);
  }

  @AfterEach
  void disconnect() {
    laptop.shell("docker rm -f vpn; ip link delete vpn; true");
  }

  private boolean reachesApp() {
    return curl("--resolve private.lab.test:8443:" + ADDRESS + " https://private.lab.test:8443/")
        .out()
        .contains("greetings from podinfo");
  }

  private CommandResult curl(String arguments) {
    return laptop.run(("curl -ks -m5 --noproxy * " + arguments).split(" "));
  }

  @Test
  void reachesInternalAppOnlyThroughTunnel() throws IOException {
    connect(client("add", "laptop"));
    assertTrue(client("ls").matches("(?s).*laptop +10\\.12\\.0\\.\\d+ +\\d+s ago.*"));
    assertTrue(client("qr", "laptop").contains("█"));
    disconnect();
    laptop.shell("ip route add " + ADDRESS + " via " + cluster.first().address());
    try {
      assertFalse(reachesApp());
    } finally {
      laptop.shell("ip route delete " + ADDRESS);
    }
  }

  @Test
  void blocksOtherPortsAndAddresses() throws IOException {
    // A client can edit its own routes.
    String gateway =
        cluster.first().shell("ip -4 -o address show docker_gwbridge").split("[ /]+", -1)[3];
    connect(client("add", "curious").replace("AllowedIPs = ", "AllowedIPs = " + gateway + "/32, "));
    for (String url : new String[] {ADDRESS + ":7671", ADDRESS + ":443", gateway + ":443"}) {
      assertTrue(cluster.first().run(("nc -z " + url.replace(':', ' ')).split(" ")).ok(), url);
      int timedOut = 28;
      assertEquals(timedOut, curl("https://" + url).exitCode(), url);
    }
  }

  @Test
  void rejectsRemovedClient() throws IOException {
    connect(client("add", "lost"));
    client("rm", "lost");
    assertFalse(reachesApp());
    assertFalse(client("ls").contains("lost"));
  }

  @Test
  void removesInterfaceWithStackAndKeepsKeys() throws IOException {
    String configuration = client("add", "phone");
    cluster.pcctl("stack", "rm", "wireguard", "--yes");
    Await.until(
        TIMEOUT,
        "the interface and its packet filter to be removed",
        () -> !cluster.first().shell("ip link; nft list tables").matches("(?s).*pc[-_]w.*"));
    deploy();
    assertEquals(configuration, client("show", "phone"));
    connect(configuration);
  }
}
