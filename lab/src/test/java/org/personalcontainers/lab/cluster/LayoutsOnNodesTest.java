package org.personalcontainers.lab.cluster;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.drill.harness.CounterWriter;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Tests clusters of one node, two nodes, and two nodes with an arbiter. */
@RealNodes(6)
class LayoutsOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @Test
  void singleNodeKeepsDataAfterPowerCut(RealLab lab) {
    RealNode pi1 = lab.node("pi1");
    writeJoinFiles(lab, "solo", "pi1");
    assertBootstraps(pi1, "solo");
    pi1.shell("echo kept > /opt/docker/config/word; sync -f /opt/docker");
    awaitConverged(pi1);
    assertNotEquals("fuse.glusterfs", pi1.output("findmnt", "-n", "-o", "FSTYPE", "/opt/docker"));

    CounterWriter labels = CounterWriter.ofSpec(pi1);
    labels.awaitWrites();
    lab.kill(List.of(pi1.name()));
    labels.stop();
    lab.boot(pi1.name(), BrickDiskState.ATTACHED);

    Await.until(
        TIMEOUT,
        "the directory to be mounted again",
        () -> pi1.run("cat", "/opt/docker/config/word").text().equals("kept"));
    CommandResult status = pi1.runWithin(TIMEOUT, "pcctl", "cluster", "status", "--watch");
    assertTrue(status.ok(), status.toString());
    System.out.println(labels.assertNoneLost());
    awaitConverged(pi1);
  }

  @Test
  void twoNodesUseLocalVolumesAndReportIt(RealLab lab) {
    RealNode pi2 = lab.node("pi2");
    writeJoinFiles(lab, "pair", "pi2", "pi3");

    writeSpec(pi2, "pair", "{replicas: 2}", pi2, lab.node("pi3"));
    CommandResult rejection = bootstrap(pi2, "--file", "/root/cluster.yml");
    assertEquals(2, rejection.exitCode(), rejection.toString());
    assertTrue(rejection.err().contains("/root/cluster.yml:5:"), rejection.err());
    assertTrue(rejection.err().contains("prone to split-brain"));
    assertTrue(rejection.err().contains("add a third node, and either use 3"), rejection.err());
    assertTrue(rejection.err().contains("set that node as arbiter"), rejection.err());

    CommandResult result = assertBootstraps(pi2, "pair");
    assertTrue(result.out().contains("not shared"), result.out());
    assertTrue(pi2.output("pcctl", "volume", "ls").contains("not replicated"));
    pi2.shell("echo mine > /opt/docker/config/word");
    lab.node("pi3").output("test", "-d", "/opt/docker/config");
    assertEquals(1, lab.node("pi3").run("test", "-e", "/opt/docker/config/word").exitCode());
    awaitConverged(pi2);
  }

  @Test
  void arbiterStoresNoFileData(RealLab lab) {
    RealNode pi4 = lab.node("pi4");
    RealNode arbiter = lab.node("pi6");
    writeJoinFiles(lab, "voted", "pi4", "pi5", "pi6");

    writeSpec(pi4, "voted", "{replicas: 2, arbiter: pi6}", pi4, lab.node("pi5"), arbiter);
    CommandResult result = bootstrap(pi4, "--file", "/root/cluster.yml");
    assertTrue(result.ok(), result.toString());

    String info = pi4.output("gluster", "--mode=script", "volume", "info", "docker");
    assertTrue(info.contains("1 x (2 + 1) = 3"), info);
    pi4.shell("head -c 100000 /dev/urandom > /opt/docker/config/noise; sync -f /opt/docker");
    Await.until(
        TIMEOUT,
        arbiter + " to read the file",
        () -> arbiter.run("sh", "-c", "wc -c < /opt/docker/config/noise").text().equals("100000"));
    assertEquals("0", arbiter.shell("wc -c < /gluster/volumes/docker/brick.1/config/noise"));
    awaitConverged(pi4);
  }

  private static void writeJoinFiles(RealLab lab, String cluster, String... nodes) {
    LabBootstrapper bootstrapper = LabBootstrapper.of(lab, cluster, nodes);
    bootstrapper.writeJoinFiles();
    bootstrapper.awaitJoinRequests();
  }

  private static void writeSpec(RealNode host, String cluster, String volume, RealNode... nodes) {
    String nodeLines =
        Stream.of(nodes)
            .map(node -> "  %s: {address: %s}\n".formatted(node, node.address()))
            .collect(joining());
    String text =
        "cluster: %s\nnodes:\n%sstorage: {volumes: {docker: %s}}\n"
            .formatted(cluster, nodeLines, volume);
    host.output("sh", "-c", "printf '%s' \"$1\" > /root/cluster.yml", "sh", text);
  }

  private static CommandResult assertBootstraps(RealNode node, String cluster) {
    CommandResult result = bootstrap(node);
    assertTrue(result.ok(), result.toString());
    assertTrue(result.out().contains(cluster + ": converged"), result.out());
    return result;
  }

  private static CommandResult bootstrap(RealNode node, String... options) {
    List<String> command = new ArrayList<>(List.of("pcctl", "cluster", "bootstrap", "--yes"));
    command.addAll(List.of(options));
    return node.runWithin(TIMEOUT, command.toArray(String[]::new));
  }

  private static void awaitConverged(RealNode node) {
    String check =
        "pcctl cluster plan --output json | tr -d ' \\n"
            + "' | grep -F '\"steps\":[],\"waiting\":[]' && pcctl cluster status | grep"
            + " 'Converged'";
    Await.until(TIMEOUT, "an empty plan", () -> node.run("sh", "-c", check).ok());
  }
}
