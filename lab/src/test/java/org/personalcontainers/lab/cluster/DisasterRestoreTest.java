package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.BackupMessages;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Backs up a cluster under writers, destroys every node, and restores onto machines with other
 * names.
 */
@RealNodes(3)
class DisasterRestoreTest {
  @Test
  void everyAppAnswersWithItsDataAndItsOldPassword(RealLab lab) {
    BackupCluster cluster = new BackupCluster(lab, CounterApp.values());
    Map<CounterApp, Long> before = new EnumMap<>(CounterApp.class);
    Stream.of(CounterApp.values())
        .forEach(app -> before.put(app, app.awaitRows(cluster.first(), "first")));
    CounterApp.POSTGRES.exec(cluster.first(), "application", "echo kept > /local/file");
    cluster.first().shell("mkdir -p /opt/docker/photos && echo cat > /opt/docker/photos/1.jpg");
    cluster.pcctl("user add anna --role admin");
    new LabStack(lab, "lan")
        .deploy(
            "services: {app: {image: '%s', entrypoint: [sleep, '9999'], x-lan-address: %s}}\n"
                .formatted(
                    DatabaseStack.SQLITE_IMAGE,
                    cluster.first().address().replaceFirst("\\d+$", "60")));
    cluster.pcctl("backup init " + cluster.login());
    BackupMessages.Credentials sheet =
        cluster.read(BackupMessages.Credentials.class, "backup passwd --yes");
    String password = sheet.password().orElseThrow();
    backUpAfterSubnetHasChanged(lab, cluster);

    List<NodeName> old = lab.nodes().stream().map(RealNode::name).toList();
    String[] names =
        lab.addNodes(3).stream().map(node -> node.name().value()).toArray(String[]::new);
    lab.kill(old);
    LabBootstrapper bootstrapper = LabBootstrapper.of(lab, "new-home", names);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    CounterApp.loadImages(lab);
    RealNode node = cluster.first();
    String restore =
        "cluster restore "
            + cluster.login()
            + " --password-file /root/password --key-file /root/key";
    node.shell("echo " + sheet.recoveryKey().orElseThrow() + " > /root/key");
    node.shell("echo wrong > /root/password");
    assertTrue(cluster.refusal(restore).contains("another password"));
    node.shell("echo " + password + " > /root/password");
    assertTrue(cluster.pcctl(restore).contains("pcctl stack start lan"));
    assertEquals("", node.shell("docker service ls --quiet --filter name=lan_"));

    before.forEach((app, rows) -> assertTrue(app.awaitRows(node, "first") >= rows, app.toString()));
    assertEquals("kept", CounterApp.POSTGRES.exec(node, "application", "cat /local/file"));
    assertEquals("cat", node.shell("cat /opt/docker/photos/1.jpg"));
    assertEquals("dog", node.shell("cat /opt/docker/photos/2.jpg"));
    assertTrue(cluster.pcctl("user ls").contains("anna"));
    assertTrue(cluster.findings().contains(FindingCode.CLUSTER_PAUSED));
    assertTrue(cluster.refusal("backup run").contains("paused"));
    cluster.pcctl("cluster resume --yes");
    cluster.pcctl("stack start lan");
    cluster.pcctl("backup run sqlite");
    assertEquals(
        3,
        cluster.read(BackupList.class, "backup history sqlite").backups().stream()
            .filter(it -> it.reason() == BackupAction.Reason.MANUAL)
            .count());
  }

  /**
   * Follows the troubleshooting guide's steps for nodes that have all started in another subnet.
   */
  private static void backUpAfterSubnetHasChanged(RealLab lab, BackupCluster cluster) {
    cluster.first().shell("echo dog > /opt/docker/photos/2.jpg; sync /opt/docker/photos/2.jpg");
    for (RealNode node : lab.nodes()) {
      node.shell(
          "ip address flush dev eth0; ip address add %s/24 dev eth0"
              .formatted(node.address().replaceFirst(".*\\.", "192.0.2.")));
    }
    Parallel.forEach(
        lab.nodes(),
        node ->
            node.runWithin(
                Duration.ofMinutes(3),
                "systemctl",
                "restart",
                "docker",
                "glusterd",
                "personal-containers-agent",
                "personal-containers-manager"));
    for (RealNode node : lab.nodes()) {
      Await.until(
          Duration.ofMinutes(2),
          "doctor to name the old address",
          () ->
              node.run("pcctl", "cluster", "doctor", "--local")
                  .out()
                  .contains("changed from " + node.address()));
    }
    lab.nodes().forEach(node -> node.shell("ip address add " + node.address() + "/24 dev eth0"));
    Await.until(
        Duration.ofMinutes(6),
        "the cluster to be healthy",
        () -> cluster.first().run("pcctl", "cluster", "status").ok());
    cluster.pcctl("backup run");
  }
}
