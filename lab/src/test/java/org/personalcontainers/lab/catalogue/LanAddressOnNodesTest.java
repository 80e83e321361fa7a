package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.DebianMirrorProxy;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Discovers a service from a machine outside the cluster, with Avahi on both sides. */
@RealNodes(value = 3, plainHosts = "laptop")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LanAddressOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String HOST = "speaker.lab.test";
  private static final String SSDP_SERVER =
      "socat UDP4-RECVFROM:1900,ip-add-membership=239.255.255.250:0.0.0.0,fork SYSTEM:'read line; hostname'";
  private static final String SSDP_SEARCH =
      "echo 'M-SEARCH * HTTP/1.1' | socat -t 2 - UDP4-DATAGRAM:239.255.255.250:1900";

  /** Asks for the A record of laptop.local. Only a machine that has the name answers. */
  private static final String MDNS_QUERY =
      "printf '\\0\\1\\0\\0\\0\\1\\0\\0\\0\\0\\0\\0\\6laptop\\5local\\0\\0\\1\\0\\1' | socat -t 2 - UDP4-DATAGRAM:224.0.0.251:5353 | strings";

  private static final String STACK =
      """
      services:
        application:
          image: avahi:0.8
          hostname: speaker
          x-lan-address: ${ADDRESS}
          cap_drop: [ALL]
          command:
            - sh
            - -c
            - |
              mkdir -p /run; cat /sys/class/net/lan0/address > /data/index.html
              httpd -p 8080 -h /data
              %s &
              exec avahi-daemon --no-drop-root --no-chroot --no-rlimits
          ports: [{target: 8080, published: 8081, mode: host}]
          volumes: [data:/data]
          configs:
            - {source: daemon, target: /etc/avahi/avahi-daemon.conf}
            - {source: service, target: /etc/avahi/services/web.service}
      volumes: {data: {}}
      configs:
        daemon: {content: "[server]\\nenable-dbus=no\\nuse-ipv6=no\\n"}
        service:
          content: <service-group><name>Speaker</name><service><type>_http._tcp</type><port>8080</port></service></service-group>
      x-external-host-names: [%s]
      x-container-port: 8080
      """
          .formatted(SSDP_SERVER, HOST);

  private RealLab lab;
  private CatalogueCluster cluster;
  private RealNode laptop;
  private String address;

  @BeforeAll
  void deploySpeaker(RealLab realLab) throws IOException {
    lab = realLab;
    laptop = lab.node("laptop");
    try (DebianMirrorProxy mirror =
        DebianMirrorProxy.startFor(laptop, Path.of("target/debian").toAbsolutePath())) {
      mirror.configureApt(laptop);
      laptop.outputWithin(
          Duration.ofMinutes(5),
          "sh",
          "-ec",
          "apt-get -q update; apt-get -qy --no-install-recommends install avahi-daemon avahi-utils socat");
    }
    laptop.shell("systemd-run " + SSDP_SERVER);
    cluster = CatalogueCluster.withTraefik(lab);
    cluster.load("avahi");
    address = laptop.address().replaceFirst("\\d+$", "60");
    Files.writeString(cluster.first().hostPath("/root/speaker.yml"), STACK);
    System.out.println(cluster.deploy("/root/speaker.yml", "ADDRESS=" + address));
  }

  private List<RealNode> running() {
    return cluster.nodes().stream().filter(RealNode::isRunning).toList();
  }

  private RealNode holder() {
    return running().stream()
        .filter(node -> !node.shell("docker ps -qf name=speaker_").isEmpty())
        .findFirst()
        .orElseThrow();
  }

  private static String get(RealNode client, String hostAndPort) {
    return client.run("curl", "-fsm2", "http://" + hostAndPort).out().strip();
  }

  /** Returns the service's MAC address. */
  private String assertDiscoveredAndReachable() {
    // A restart empties Avahi's cache.
    laptop.shell("systemctl restart avahi-daemon");
    Await.until(
        TIMEOUT,
        "Avahi to find the service",
        () ->
            laptop
                .shell("avahi-browse -rpt _http._tcp")
                .contains(";speaker.local;" + address + ";8080;"));
    assertTrue(laptop.shell(SSDP_SEARCH).contains("speaker"));
    for (String search : List.of(SSDP_SEARCH, MDNS_QUERY)) {
      Await.until(
          TIMEOUT,
          "the laptop to answer " + search,
          () ->
              holder()
                  .output(
                      "sh", "-c", "docker exec $(docker ps -qf name=speaker_) sh -c \"$0\"", search)
                  .contains("laptop"));
    }
    String mac = get(laptop, address + ":8080");
    assertTrue(laptop.shell("ip neighbor show " + address).contains("lladdr " + mac + " "), mac);
    assertEquals(mac, get(laptop, holder().address() + ":8081"));
    for (RealNode node : running()) {
      assertEquals(mac, get(node, address + ":8080"), node.toString());
      Await.until(
          TIMEOUT, "the route on " + node, () -> cluster.curl(node, HOST, "/").out().contains(mac));
    }
    return mac;
  }

  @Test
  @Order(1)
  void refusesAddressThatIsInUseOrInAnotherLan() {
    Map.of(
            laptop.address(),
            "is already in use",
            address,
            "is already used by stack speaker",
            "192.0.2.7",
            "pi1 is not in the LAN of")
        .forEach((other, reason) -> {
          CommandResult result =
              cluster
                  .first()
                  .run(
                      "sh",
                      "-c",
                      "echo 'services: {app: {image: avahi, x-lan-address: %s}}' | pcctl stack deploy - --name other --yes"
                          .formatted(other));
          assertTrue(!result.ok() && result.err().contains(reason), result.toString());
          System.out.println(result.err());
        });
  }

  @Test
  @Order(2)
  void keepsAddressAfterRestartAndChangesItInDeployment() {
    String mac = assertDiscoveredAndReachable();
    cluster.pcctl("stack", "restart", "speaker", "--yes");
    assertEquals(mac, assertDiscoveredAndReachable());

    String former = address;
    address = address.replaceFirst("60$", "61");
    cluster.deploy("/root/speaker.yml", "ADDRESS=" + address);
    assertDiscoveredAndReachable();
    assertEquals("", get(laptop, former + ":8080"));
  }

  @Test
  @Order(3)
  void isDiscoveredBeforeAndAfterPowerCut() {
    String mac = assertDiscoveredAndReachable();
    long start = System.nanoTime();
    lab.kill(List.of(holder().name()));
    Await.until(TIMEOUT, "the address to move", () -> get(laptop, address + ":8080").equals(mac));
    System.out.printf(
        "the address moved in %d s%n", Duration.ofNanos(System.nanoTime() - start).toSeconds());
    assertEquals(mac, assertDiscoveredAndReachable());
  }
}
