package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.cluster.ClusterInfo;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Changes the leader and cuts a node's power during a backup, and during a restore. */
@RealNodes(3)
class InterruptedBackupTest {
  private static final Duration TIMEOUT = BackupCluster.TIMEOUT;

  /** restic sees this directory in its sandbox. A tmpfs on it empties it at a power cut. */
  private static final String CACHE = "/var/cache/personal-containers/restic";

  /** Pauses a job after the restic command that the file "hold" names. */
  private static final String PAUSING_RESTIC =
      """
      #!/bin/sh
      /usr/bin/restic "$@" || exit
      cd "$RESTIC_CACHE_DIR"
      while [ "$(cat hold 2>/dev/null)" = "$3" ]; do touch held; sleep 0.2; done
      """;

  private RealLab lab;
  private BackupCluster cluster;

  @BeforeEach
  void deploy(RealLab newLab) {
    lab = newLab;
    cluster = new BackupCluster(lab, CounterApp.POSTGRES);
    cluster.pcctl("backup init " + cluster.login());
    cluster.disableSchedule();
    for (RealNode node : lab.nodes()) {
      node.output(
          "sh",
          "-c",
          "printf %s \"$1\" > $2 && chmod 755 $2 && sync -f $2",
          "sh",
          PAUSING_RESTIC,
          "/usr/local/bin/restic");
    }
  }

  @Test
  void backupAndRestoreSurvivePowerCutAndLeaderChange() {
    CounterApp app = CounterApp.POSTGRES;
    app.exec(cluster.first(), "application", "echo kept > /local/file; sync");
    long before = app.awaitRows(cluster.first(), "first");
    interrupt("backup", "backup run postgres --no-wait --output json");
    ClusterHealthCheck.await(lab, TIMEOUT);
    // The app has a local volume, so it starts only after its node has rejoined the swarm.
    assertTrue(app.awaitRows(cluster.first(), "first") >= before);
    app.exec(cluster.first(), "application", "echo changed > /local/file; touch /local/new");
    cluster.setNote(app, "second");
    app.exec(
        cluster.first(),
        "db",
        "cd /var/lib/postgresql/data; echo evidence > broken; rm -r PG_VERSION base/*/[0-9]*");

    interrupt("restore", "backup restore postgres --yes --output json");

    assertTrue(app.awaitRows(cluster.first(), "first") >= before);
    assertEquals(
        "kept", app.exec(cluster.first(), "application", "cat /local/*; test ! -e /local/new"));
    BackupList.Item kept =
        cluster.read(BackupList.class, "backup history postgres").backups().getFirst();
    assertEquals(BackupAction.Reason.RESTORE, kept.reason());
    assertEquals(
        "evidence",
        cluster.pcctl("backup download " + kept.id() + " db:/var/lib/postgresql/data/broken"));
  }

  /**
   * While a job has run the restic command, changes the leader and cuts the power of the job's
   * node.
   */
  private void interrupt(String restic, String command) {
    lab.nodes()
        .forEach(node ->
            node.shell(
                "mkdir -p %1$s; mount -t tmpfs cache %1$s; echo %2$s > %1$s/hold"
                    .formatted(CACHE, restic)));
    cluster.first().shell("systemd-run --quiet pcctl " + command);
    Predicate<RealNode> held = node -> node.run("test", "-e", CACHE + "/held").ok();
    Await.until(TIMEOUT, "restic " + restic, () -> lab.nodes().stream().anyMatch(held));
    OperationId id =
        cluster.read(OperationList.class, "operation ls").operations().stream()
            .map(OperationList.Item::id)
            .max(Comparator.naturalOrder())
            .orElseThrow();
    NodeName leader = leader().orElseThrow();
    lab.node(leader).output("systemctl", "stop", "personal-containers-manager");
    Await.until(
        TIMEOUT, "another leader", () -> leader().filter(it -> !it.equals(leader)).isPresent());
    lab.node(leader).output("systemctl", "start", "personal-containers-manager");
    RealNode victim = lab.nodes().stream().filter(held).findFirst().orElseThrow();
    lab.kill(List.of(victim.name()));
    LabStack.runningNodes(lab).forEach(node -> node.shell("rm " + CACHE + "/hold"));
    lab.boot(victim.name(), BrickDiskState.ATTACHED);
    cluster.pcctl("operation show " + id + " --watch");
  }

  private Optional<NodeName> leader() {
    return lab.nodes().stream()
        .flatMap(node ->
            DaemonSocket.MANAGER
                .get(node, "/v1/cluster", JsonCodec.of(ClusterInfo.class))
                .flatMap(ClusterInfo::leader)
                .filter(node.name()::equals)
                .stream())
        .findFirst();
  }
}
