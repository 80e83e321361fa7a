package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Attacks a cluster as an unprivileged local user and from an unprivileged container. Each attack
 * also runs without the protection, where it must succeed.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HostSecurityOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String AGENT = "personal-containers-agent";
  private static final String ATTACK = "python3 /usr/local/attacks.py ";
  private static final String STORAGE_KEY = "/etc/ssl/glusterfs.key";

  /** Ends with env, because setpriv still has root's capabilities when it opens the program. */
  private static final String AS_USER = "setpriv --reuid=65534 --regid=nogroup --clear-groups env ";

  private static final String AS_VOLUME_USER = AS_USER.replace("nogroup", "docker");
  private static final String IN_CONTAINER = "docker exec attacker ";

  /** Starts a container with default privileges that can run the node's Python. */
  private static final String RUN_CONTAINER =
      "docker run -d -v /usr:/usr:ro --name %s --network %s lab/empty:1 %s";

  private RealLab cluster;
  private RealNode pi1;
  private RealNode pi2;
  private RealNode pi3;

  /** An address of pi2 that is not in cluster.yml. */
  private String secondAddress;

  private int messages;

  @BeforeAll
  void bootstrap(RealLab lab) throws IOException {
    cluster = lab;
    pi1 = lab.node("pi1");
    pi2 = lab.node("pi2");
    pi3 = lab.node("pi3");
    LabIngress ingress = new LabIngress(lab);
    ingress.loadIfMissing(System.out::println);
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    ingress.deploy(pi1);
    lab.nodes().forEach(ingress::awaitServing);
    for (RealNode node : List.of(pi1, pi2)) {
      try (InputStream script = getClass().getResourceAsStream("attacks.py")) {
        Files.copy(Objects.requireNonNull(script), node.hostPath("/usr/local/attacks.py"));
      }
      node.shell("chmod 644 /usr/local/attacks.py");
      node.shell("cd / && tar -c bin lib* | docker import - lab/empty:1");
      node.shell(RUN_CONTAINER.formatted("victim", "proxy_traefik", ATTACK + "listen"));
      Await.until(TIMEOUT, "the victim on " + node, () -> hasReceived(node, "listening"));
    }
    pi1.shell(RUN_CONTAINER.formatted("attacker", "bridge", "sleep 1d"));
    secondAddress = pi2.address().replaceFirst("[0-9]+$", "199");
    pi2.shell("ip address add " + secondAddress + "/24 dev eth0");
    // The agents would restore the firewall while a test has removed it.
    lab.nodes().forEach(node -> node.output("systemctl", "stop", AGENT));
  }

  private static boolean succeeds(RealNode node, String command) {
    return node.run("sh", "-c", command).ok();
  }

  private void assertBlockedByFirewall(String description, BooleanSupplier attack) {
    try {
      cluster.nodes().forEach(node -> node.shell("nft delete table inet personal_containers"));
      Await.until(TIMEOUT, "success without the firewall: " + description, attack);
    } finally {
      cluster
          .nodes()
          .forEach(node -> node.shell("nft -f /var/lib/personal-containers/agent/firewall.nft"));
    }
    assertFalse(attack.getAsBoolean(), "the firewall did not block: " + description);
  }

  private void assertBlockedByFirewall(String command) {
    assertBlockedByFirewall(command, () -> succeeds(pi1, command));
  }

  private static String connect(String address, String port) {
    return ATTACK + "connect " + address + " " + port;
  }

  private static String brickPort(RealNode node) {
    return node.shell("ss -Hltnp | awk '/glusterfsd/ { sub(/.*:/, \"\", $4); print $4; exit }'")
        .strip();
  }

  @Test
  void localUserCannotWriteToVolumeAsRoot() {
    String attack = "timeout 20 " + ATTACK + "gfapi ";
    assertFalse(succeeds(pi1, AS_USER + "cat " + STORAGE_KEY));
    // With the key, the user is in the same position as in a cluster without storage TLS.
    pi1.shell("chmod o+r " + STORAGE_KEY);
    try {
      assertBlockedByFirewall(
          "libgfapi with uid 0", () -> succeeds(pi1, AS_USER + attack + "file" + ++messages));
    } finally {
      pi1.shell("chmod o-r " + STORAGE_KEY);
    }
    pi1.shell(attack + "by-root && echo text > /opt/docker/private/by-mount");
  }

  @Test
  void localUserCannotConnectToGluster() {
    assertAll(
        () -> assertBlockedByFirewall(AS_USER + connect("127.0.0.1", brickPort(pi1))),
        () -> assertBlockedByFirewall(AS_USER + connect("::ffff:127.0.0.1", "24007")),
        () -> assertBlockedByFirewall(AS_USER + connect(pi1.address(), "24007")),
        () -> assertBlockedByFirewall(AS_USER + connect(pi2.address(), brickPort(pi2))),
        () -> assertBlockedByFirewall(AS_USER + connect(secondAddress, brickPort(pi2))));
    pi1.shell(AS_USER + connect(pi2.address(), "22"));
  }

  /** Gluster listens on IPv4 by default, so another listener takes its place. */
  @Test
  void localUserCannotConnectToGlusterPortOverIpv6() {
    pi1.shell("sysctl net.ipv6.conf.lo.disable_ipv6=0; systemd-run -q nc -6 -k -l ::1 24008");
    assertBlockedByFirewall(AS_USER + connect("::1", "24008"));
  }

  @Test
  void localUserCannotConnectToGlusterSockets() {
    pi1.shell(ATTACK + "unix /run/glusterd.socket");
    for (String path : pi1.shell("find /run/gluster* -type s").lines().toList()) {
      assertFalse(succeeds(pi1, AS_USER + ATTACK + "unix " + path), path);
    }
  }

  @Test
  void containerCannotConnectToGlusterAtAnyAddress() {
    assertAll(
        () -> assertBlockedByFirewall(IN_CONTAINER + connect(secondAddress, "24007")),
        () -> assertBlockedByFirewall(IN_CONTAINER + connect(secondAddress, brickPort(pi2))),
        () -> assertBlockedByFirewall(IN_CONTAINER + connect(pi2.address(), brickPort(pi2))),
        () -> assertBlockedByFirewall(IN_CONTAINER + connect(pi1.address(), brickPort(pi1))));
    pi1.shell(IN_CONTAINER + connect(secondAddress, "22"));
    pi1.shell(IN_CONTAINER + connect(pi2.address(), "443"));
  }

  @Test
  void containerCannotInjectPacketsIntoOverlay() {
    assertAll(
        () -> assertInjectionBlocked(IN_CONTAINER, pi1, pi1.address() + " " + pi3.address()),
        () -> assertInjectionBlocked(IN_CONTAINER, pi2, pi2.address() + " " + pi3.address()),
        () -> assertInjectionBlocked(IN_CONTAINER, pi2, secondAddress));
  }

  @Test
  void localUserCannotInjectPacketsIntoOverlay() {
    assertAll(
        () -> assertInjectionBlocked(AS_USER, pi1, "127.0.0.1"),
        () -> assertInjectionBlocked(AS_USER, pi2, pi2.address()));
  }

  /**
   * Sends a forged VXLAN packet from pi1 to the victim container on a node.
   *
   * @param addresses the outer destination, optionally followed by a spoofed source
   */
  private void assertInjectionBlocked(String attacker, RealNode node, String addresses) {
    String option = "com.docker.network.driver.overlay.vxlanid_list";
    String vni =
        node.shell(
            "docker network inspect proxy_traefik -f '{{index .Options \"" + option + "\"}}'");
    String address = victim(node, "IPAddress");
    String command =
        String.join(
            " ", attacker + ATTACK + "vxlan", vni.strip(), victim(node, "MacAddress"), address);
    assertBlockedByFirewall(
        attacker + "VXLAN " + addresses,
        () -> {
          String forged = "forged" + ++messages;
          pi1.run("sh", "-c", command + " " + forged + " " + addresses);
          awaitRegularPacket(node, address);
          return hasReceived(node, forged);
        });
  }

  /** Shows that the overlay works, and that a packet sent earlier has had time to arrive. */
  private void awaitRegularPacket(RealNode node, String address) {
    RealNode sender = node.name().equals(pi1.name()) ? pi2 : pi1;
    String text = "regular" + ++messages;
    Await.until(
        TIMEOUT,
        "a regular packet to reach " + node,
        () -> {
          sender.shell("docker exec -u 1000 victim " + ATTACK + "send " + address + " " + text);
          return hasReceived(node, text);
        });
  }

  private static String victim(RealNode node, String field) {
    return node.shell(
            "docker inspect victim -f '{{.NetworkSettings.Networks.proxy_traefik." + field + "}}'")
        .strip();
  }

  private static boolean hasReceived(RealNode node, String text) {
    return node.output("docker", "logs", "victim").lines().anyMatch(text::equals);
  }

  @Test
  void setuidFileOnVolumeDoesNotGiveRoot() {
    pi1.shell("for d in /gluster /opt/docker; do install -m 4755 /usr/bin/id $d/id; done");
    assertEquals("0", pi1.shell(AS_VOLUME_USER + "/gluster/id -u").strip());
    assertAll(
        () -> assertNotEquals("0", pi1.shell(AS_VOLUME_USER + "/opt/docker/id -u").strip()),
        () -> assertFalse(succeeds(pi1, AS_VOLUME_USER + "/gluster/volumes/docker/brick.1/id")));
    pi1.shell("/gluster/volumes/docker/brick.1/id");
  }

  @Test
  void deviceNodeOnVolumeCannotBeOpened() {
    pi1.shell("for d in /gluster /opt/docker; do mknod -m 666 $d/zero c 1 5; done");
    pi1.shell(AS_VOLUME_USER + "head -c 1 /gluster/zero > /dev/null");
    assertFalse(succeeds(pi1, AS_VOLUME_USER + "head -c 1 /opt/docker/zero > /dev/null"));
  }

  @Test
  void traefikCannotChangeItsFilesOrUseDefaultCapabilities() {
    String traefik = pi1.shell("docker ps -q -f name=core_traefik").strip();
    String image = pi1.shell("docker inspect -f '{{.Image}}' " + traefik).strip();
    assertAll(
        List.of("touch /entrypoint.sh", "mknod /dev/copy c 1 5", "chown 1 /dev/shm").stream()
            .map(command ->
                () -> {
                  pi1.shell("docker run --rm --entrypoint '' " + image + " " + command);
                  assertFalse(succeeds(pi1, "docker exec " + traefik + " " + command), command);
                }));
  }

  @Test
  void agentDoesNotFollowSymlinkOnBootPartition() {
    String installed = "/etc/personal-containers/join.yml";
    String boot = "/boot/firmware/personal-containers.yml";
    String startAndStop = "; systemctl start " + AGENT + " && systemctl stop " + AGENT;
    String copy = "mkdir -p /boot/firmware; { cat " + installed + "; echo '# %s'; } > %s";
    pi3.shell(copy.formatted("regular-file", boot) + startAndStop);
    assertTrue(pi3.output("cat", installed).contains("# regular-file"));
    pi3.shell(
        copy.formatted("link-target", "/root/other")
            + "; ln -s /root/other "
            + boot
            + startAndStop);
    assertFalse(pi3.output("cat", installed).contains("# link-target"));
  }
}
