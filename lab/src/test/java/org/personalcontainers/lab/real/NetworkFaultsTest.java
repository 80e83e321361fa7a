package org.personalcontainers.lab.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests network partitions and traffic shaping. */
@RealNodes(3)
class NetworkFaultsTest {
  private final RealLab lab;
  private final RealNode pi1;
  private final RealNode pi2;
  private final RealNode pi3;

  NetworkFaultsTest(RealLab lab) {
    this.lab = lab;
    this.pi1 = lab.node("pi1");
    this.pi2 = lab.node("pi2");
    this.pi3 = lab.node("pi3");
  }

  @BeforeEach
  void awaitConnectivity() {
    for (List<RealNode> pair : List.of(List.of(pi1, pi2), List.of(pi1, pi3), List.of(pi2, pi3))) {
      awaitReachable(pair.getFirst(), pair.getLast());
    }
  }

  @AfterEach
  void reconnectAll() {
    lab.nodes().forEach(node -> lab.reconnect(node.name()));
  }

  @Test
  void cutIsolatesNodeInBothDirections() {
    lab.disconnect(pi1.name());

    assertFalse(reaches(pi1, pi2));
    assertFalse(reaches(pi2, pi1));
    assertTrue(reaches(pi2, pi3));
  }

  @Test
  void rebootedNodeReturnsAndStaysIsolated() {
    lab.disconnect(pi1.name());
    pi1.shell("touch /run/before-reboot");

    assertEquals(SystemState.RUNNING, pi1.reboot());

    assertFalse(pi1.run("test", "-e", "/run/before-reboot").ok());
    assertFalse(reaches(pi1, pi2));
    lab.reconnect(pi1.name());
    awaitReachable(pi1, pi2);
  }

  @Test
  void isolatedNodeKeepsAddressAndCarrier() {
    lab.disconnect(pi1.name());

    assertEquals("1", pi1.output("cat", "/sys/class/net/eth0/carrier"));
    assertTrue(pi1.output("ip", "-4", "-o", "address", "show", "eth0").contains(pi1.address()));
  }

  @Test
  void reconnectRestoresConnectivity() {
    lab.disconnect(pi1.name());
    lab.reconnect(pi1.name());

    awaitReachable(pi1, pi2);
    awaitReachable(pi3, pi1);
  }

  @Test
  void cutBetweenTwoNodesDoesNotAffectThird() {
    lab.disconnect(pi1.name(), pi2.name());

    assertFalse(reaches(pi1, pi2));
    assertFalse(reaches(pi2, pi1));
    assertTrue(reaches(pi1, pi3));
    assertTrue(reaches(pi3, pi2));

    lab.reconnect(pi2.name(), pi1.name());

    awaitReachable(pi1, pi2);
  }

  @Test
  void partitionSurvivesPowerCut() {
    lab.disconnect(pi1.name(), pi2.name());
    lab.disconnect(pi3.name());

    lab.kill(List.of(pi1.name(), pi3.name()));
    Parallel.forEach(List.of(pi1, pi3), node -> lab.boot(node.name(), BrickDiskState.ATTACHED));

    assertFalse(reaches(pi1, pi2));
    assertFalse(reaches(pi2, pi3));
    lab.reconnect(pi3.name());
    awaitReachable(pi1, pi3);
  }

  @Test
  void limitsRateInBothDirections() {
    lab.slow(
        pi1.name(), new NetemProfile(Optional.of("1mbit"), Optional.empty(), Optional.empty()));

    // 500 kB is 4 Mbit, and the first 64 kB pass as a burst.
    double from = transferSeconds(pi1, pi2);
    double to = transferSeconds(pi2, pi1);
    assertTrue(from > 3, "from the node: " + from);
    assertTrue(to > 3, "to the node: " + to);

    lab.restoreSpeed(pi1.name());

    Await.until(
        Duration.ofMinutes(1),
        "a transfer to be faster again",
        () -> transferSeconds(pi1, pi2) < from);
  }

  /** Not every kernel has netem. */
  @Test
  void appliesDelayOrReportsMissingNetem() {
    NetemProfile delayed =
        new NetemProfile(Optional.empty(), Optional.of("80ms"), Optional.empty());
    String message = "";
    try {
      lab.slow(pi1.name(), delayed);
      String output = pi1.output("ping", "-c", "1", "-W", "3", pi2.address());
      double millis = Double.parseDouble(output.replaceAll("(?s).*time=([0-9.]+).*", "$1"));
      assertTrue(millis > 150, output);
      lab.restoreSpeed(pi1.name());
    } catch (LabException e) {
      message = e.getMessage();
      assertTrue(message.contains("netem"), message);
      assertTrue(reaches(pi1, pi2));
    }
  }

  @Test
  void keepsRateLimitWhenDelayIsUnsupported() {
    lab.slow(
        pi1.name(), new NetemProfile(Optional.of("2mbit"), Optional.empty(), Optional.empty()));
    String limited = shaping(pi1);
    assertTrue(limited.contains("rate 2Mbit"), limited);

    try {
      lab.slow(
          pi1.name(), new NetemProfile(Optional.empty(), Optional.of("80ms"), Optional.empty()));
      assertTrue(shaping(pi1).contains("netem"), shaping(pi1));
    } catch (LabException e) {
      assertTrue(e.getMessage().contains("netem"), e.getMessage());
      assertEquals(limited, shaping(pi1));
    } finally {
      lab.restoreSpeed(pi1.name());
    }
  }

  private static String shaping(RealNode node) {
    return node.output("tc", "qdisc", "show", "dev", "eth0");
  }

  private static boolean reaches(RealNode from, RealNode to) {
    return from.run("ping", "-q", "-c", "1", "-W", "1", to.address()).ok();
  }

  private static void awaitReachable(RealNode from, RealNode to) {
    Await.until(
        Duration.ofSeconds(15), from.name() + " to reach " + to.name(), () -> reaches(from, to));
  }

  /** Measures the transfer of 500 kB between two nodes. */
  private static double transferSeconds(RealNode from, RealNode to) {
    PortListener.start(to, 7998, "nc -l 7998 > /tmp/got; : > /tmp/end");
    long start = System.nanoTime();
    from.shell("head -c 500000 /dev/zero | nc -N " + to.address() + " 7998");
    Await.until(Duration.ofSeconds(30), "the last byte", () -> to.run("rm", "/tmp/end").ok());
    assertEquals("500000", to.output("stat", "-c", "%s", "/tmp/got"));
    return (System.nanoTime() - start) / 1e9;
  }
}
