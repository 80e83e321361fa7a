package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.BackupMessages;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.spec.NodeName;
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
    assertTrue(cluster.pcctl("user ls").contains("anna"));
    assertTrue(cluster.findings().contains(FindingCode.CLUSTER_PAUSED));
    assertTrue(cluster.refusal("backup run").contains("paused"));
    cluster.pcctl("cluster resume --yes");
    cluster.pcctl("stack start lan");
    cluster.pcctl("backup run sqlite");
    assertEquals(
        2,
        cluster.read(BackupList.class, "backup history sqlite").backups().stream()
            .filter(it -> it.reason() == BackupAction.Reason.MANUAL)
            .count());
  }
}
