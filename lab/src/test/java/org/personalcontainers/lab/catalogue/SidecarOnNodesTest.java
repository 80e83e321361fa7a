package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.dockerjava.api.model.Capability;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.lab.cluster.BlockStoreProbe;
import org.personalcontainers.lab.cluster.ClusterHealthCheck;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.ServiceContainers;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * Runs an app in the network of a WireGuard sidecar with a kill switch. The app keeps sending
 * requests to this process, which must see only the address of the VPN's server.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SidecarOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration FOLLOW_TIME = Duration.ofSeconds(30);
  private static final String IMAGE = "linuxserver/wireguard:1.0.20210914";
  private static final String HOST = "app.lab.test";
  private static final String WRAPPER = "/usr/local/libexec/personal-containers/runc-wrapper";
  private static final String SERVER_KEY = "mHLDTsVzFNGIwnvNZnDvXUHhtGVJDKZqsZjJx4RXo0U=";
  private static final String CLIENT_KEY = "8OQqZr5Vf0lYx1bT2cWk9sJmPnA3dEuGhIiLoRtXy2M=";

  private static final String SERVER =
      """
      wireguard-go wg0
      echo %s > /key
      wg set wg0 listen-port 51820 private-key /key peer $(echo %s | wg pubkey) allowed-ips 10.99.0.2/32
      ip address add 10.99.0.1/24 dev wg0
      ip link set wg0 up
      nft 'table ip vpn { chain out { type nat hook postrouting priority srcnat; masquerade; }; }'
      echo ready
      exec sleep 1d
      """
          .formatted(SERVER_KEY, CLIENT_KEY);

  /** The sidecar has a direct route at first, so an app that started too early would use it. */
  private static final String COMPOSE =
      """
      services:
        vpn:
          image: ${IMAGE}
          cap_add: [NET_ADMIN]
          devices: [/dev/net/tun]
          environment: ["VERSION=${VERSION}"]
          ports: ["8081:8080"]
          stop_signal: SIGKILL
          command:
            - sh
            - -ec
            - |
              sleep 5
              nft 'table ip vpn { chain out { type filter hook output priority 0; policy drop;
                oifname { "lo", "wg0" } accept; ct direction reply accept; udp dport 51820 accept; }; }'
              /usr/libexec/wireguard-go wg0
              echo %s > /key
              wg set wg0 private-key /key peer $$(echo %s | wg pubkey) endpoint ${SERVER}:51820 allowed-ips 0.0.0.0/0
              ip address add 10.99.0.2/24 dev wg0
              ip link set wg0 up
              ip route add ${OUTSIDE} dev wg0
              touch /ready
              exec sleep 1d
          healthcheck: {test: [CMD, test, -e, /ready], interval: 1s}
        app:
          image: ${IMAGE}
          network_mode: service:vpn
          stop_signal: SIGKILL
          volumes: ["data:/data"]
          command:
            - sh
            - -c
            - |
              httpd -p 8080 -h /data
              while :; do timeout 1 wget -qO /dev/null http://${OUTSIDE}:${PORT}/; sleep 0.1; done
      volumes:
        data: {x-size: 128M}
      """
          .formatted(CLIENT_KEY, SERVER_KEY);

  private final Map<String, Long> lastRequests = new ConcurrentHashMap<>();
  private RealLab lab;
  private CatalogueCluster cluster;
  private LabStack stack;
  private HttpServer outside;
  private String server;

  @BeforeAll
  void start(RealLab newLab) throws IOException {
    lab = newLab;
    cluster = CatalogueCluster.withTraefik(lab);
    cluster.load(IMAGE);
    lab.nodes()
        .forEach(node ->
            node.shell(
                "mkdir -p /dev/net; [ -e /dev/net/tun ] || mknod /dev/net/tun c 10 200; sync"));
    ServiceContainers.Service vpn = ServiceContainers.create(lab, IMAGE);
    vpn.withCreateContainerCmdModifier(command ->
            command
                .getHostConfig()
                .withCapAdd(Capability.NET_ADMIN)
                .withDeviceCgroupRules(List.of("c 10:200 rwm"))
                .withSysctls(Map.of("net.ipv4.ip_forward", "1")))
        .withCommand("sh", "-ec", SERVER)
        .waitingFor(Wait.forLogMessage("ready\\s*", 1))
        .start();
    server = vpn.address();
    outside = HttpServer.create(new InetSocketAddress(server.replaceFirst("[0-9]+$", "1"), 0), 0);
    outside.createContext(
        "/",
        exchange -> {
          lastRequests.put(
              exchange.getRemoteAddress().getAddress().getHostAddress(), System.nanoTime());
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    outside.start();
    stack = new LabStack(lab, "media");
  }

  @AfterEach
  void onlyTheTunnelWasUsed() {
    assertEquals(Set.of(server), lastRequests.keySet());
  }

  @AfterAll
  void stop() {
    outside.stop(0);
  }

  private void deploy(String compose, int version) {
    stack.deploy(
        compose,
        "--domain=" + HOST + "=app:8080",
        "--set=IMAGE=" + IMAGE,
        "--set=VERSION=" + version,
        "--set=SERVER=" + server,
        "--set=OUTSIDE=" + outside.getAddress().getAddress().getHostAddress(),
        "--set=PORT=" + outside.getAddress().getPort());
  }

  @Test
  @Order(1)
  void appSharesNetworkOfSidecar() {
    deploy(COMPOSE, 1);
    RealNode node = holder();

    exec(node, "app", "echo kept > /data/index.html; sync /data/index.html /data");

    awaitApp(TIMEOUT);
    String identity = "readlink /proc/self/ns/net; hostname; cat /etc/hosts /etc/resolv.conf";
    assertEquals(exec(node, "vpn", identity), exec(node, "app", identity));
    assertEquals("kept", exec(node, "app", "wget -qO- http://vpn:8080/"));
    Await.until(
        TIMEOUT,
        "the stack to be ready for a failover",
        () ->
            cluster
                .pcctl("stack", "ls", "--output=json")
                .matches("(?s).*\"media\".*\"survivesNodeLoss\": true.*"));
  }

  @Test
  @Order(2)
  void appFollowsKilledSidecar() {
    RealNode node = holder();

    node.output("docker", "kill", stack.container(node, "vpn"));

    awaitApp(FOLLOW_TIME.plusSeconds(5));
  }

  @Test
  @Order(3)
  void appFollowsUpdatedSidecar() {
    deploy(COMPOSE, 2);

    awaitApp(FOLLOW_TIME);
    assertEquals("2", exec(holder(), "vpn", "echo $VERSION"));
  }

  /** The agent is paused, because it would repair the wrapper and the grants. */
  @ParameterizedTest
  @Order(4)
  @ValueSource(
      strings = {
        "printf '#!/bin/sh\\nexec runc \"$@\"\\n' > " + WRAPPER,
        "truncate --size=0 /var/lib/personal-containers/agent/grants/*"
      })
  void appDoesNotStartWithoutWrapperOrGrant(String damage) {
    RealNode node = holder();
    List<String> earlier = refusedTasks(node);
    node.shell("systemctl kill --kill-whom=main --signal=STOP personal-containers-agent");
    try {
      node.shell(damage);
      node.output("docker", "kill", stack.container(node, "app"));

      Await.until(
          TIMEOUT, "runc to refuse the app", () -> !earlier.containsAll(refusedTasks(node)));
      assertEquals("", node.shell("docker ps -qf name=media_app"));
    } finally {
      node.shell("systemctl kill --kill-whom=main --signal=CONT personal-containers-agent");
    }
    awaitApp(TIMEOUT);
  }

  @Test
  @Order(5)
  void bothFailOverWithTheData() {
    RealNode node = holder();

    lab.kill(List.of(node.name()));

    awaitApp(TIMEOUT);
    lab.boot(node.name(), BrickDiskState.ATTACHED);
  }

  /** No volume holds the two together, so only the label of the namespace does. */
  @Test
  @Order(6)
  void appWithoutVolumeFollowsSidecarToAnotherNode() {
    ClusterHealthCheck.await(lab, TIMEOUT);
    stack.remove();
    stack = new LabStack(lab, "stateless");
    deploy(
        COMPOSE
            .replaceAll("(?s)    volumes: [^\\n]*\\n|\\nvolumes:.*", "")
            .replace("httpd -p", "mkdir /data; echo kept > /data/index.html; httpd -p"),
        1);
    RealNode node =
        lab.nodes().stream()
            .filter(it -> !it.shell("docker ps -qf name=stateless_vpn").isEmpty())
            .findFirst()
            .orElseThrow();

    cluster.pcctl("node", "drain", node.name().value(), "--yes");

    awaitApp(TIMEOUT);
    assertEquals("", node.shell("docker ps -qf name=stateless_"));
  }

  private static List<String> refusedTasks(RealNode node) {
    return node.shell("docker service ps --no-trunc --format '{{.ID}} {{.Error}}' media_app")
        .lines()
        .filter(line -> line.contains("/proc/host-access"))
        .toList();
  }

  private RealNode holder() {
    return new BlockStoreProbe(lab).mountedOn(new BlockVolumeName("media_data")).getFirst();
  }

  private String exec(RealNode node, String service, String script) {
    return node.output("docker", "exec", stack.container(node, service), "sh", "-c", script);
  }

  /** Waits for a new request through the tunnel, and for the app's data at its domain. */
  private void awaitApp(Duration timeout) {
    RealNode client = LabStack.runningNodes(lab).getFirst();
    long start = System.nanoTime();
    Await.until(
        timeout,
        "the app to use the tunnel and to answer",
        () ->
            lastRequests.getOrDefault(server, start) - start > 0
                && cluster.curl(client, HOST, "/", "-m2").text().equals("kept"));
    System.out.println(
        "the app was there after "
            + Duration.ofNanos(System.nanoTime() - start).toSeconds()
            + " s");
  }
}
