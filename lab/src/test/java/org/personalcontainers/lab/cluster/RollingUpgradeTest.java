package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.api.cluster.ClusterInfo;
import org.personalcontainers.core.api.cluster.MaintenanceStatus;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostPrerequisites;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.ServiceContainers;

/**
 * Upgrades from an apt repository under a request stream. next-versions.sh describes the versions.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RollingUpgradeTest {
  @TempDir private static Path work = Path.of("");

  private RealLab lab;
  private MaintainedCluster cluster;
  private RequestStream requests;
  private HttpServer server;
  private String original;

  @BeforeAll
  void deploy(RealLab newLab) throws IOException {
    lab = newLab;
    cluster = new MaintainedCluster(lab);
    HostPrerequisites.ensureInstalled("apt-ftparchive", "apt-utils");
    Path script =
        Checkout.file("lab/src/test/resources/org/personalcontainers/lab/cluster/next-versions.sh");
    HostCommand.of(
            "env",
            "--chdir=" + work,
            "bash",
            script.toString(),
            Checkout.file(".").toString(),
            System.getProperty("java.home"))
        .withTimeout(MaintainedCluster.TIMEOUT)
        .runChecked();
    String host = CatalogueCluster.bootstrap(lab).first().address().replaceFirst("\\d+$", "1");
    server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(host, 0),
            work.resolve("repository"),
            SimpleFileServer.OutputLevel.NONE);
    server.start();
    lab.nodes()
        .forEach(node ->
            node.shell(
                "rm -f /etc/apt/sources.list.d/*; echo 'deb [trusted=yes] http://%s:%d /' > /etc/apt/sources.list"
                    .formatted(host, server.getAddress().getPort())));
    requests = new RequestStream(lab);
    original = versions().getFirst();
  }

  @AfterAll
  void stop() {
    requests.close();
    server.stop(0);
  }

  private static String version(RealNode node) {
    return node.output("dpkg-query", "-W", "-f", "${Version}", "personal-containers-agent");
  }

  private List<String> versions() {
    return lab.nodes().stream().map(RollingUpgradeTest::version).sorted().toList();
  }

  private boolean isMigrationPending() {
    return cluster
        .read("/v1/maintenance", MaintenanceStatus.class)
        .orElseThrow()
        .migrationPending();
  }

  private void assertAppAnswered(int addressMoves) {
    List<String> failed = requests.takeFailures();
    assertTrue(failed.size() <= addressMoves, failed.toString());
  }

  @Test
  @Order(1)
  void brokenPackageStopsAtTheFirstNode() {
    cluster.start("cluster upgrade --to 8.0");
    cluster.awaitEnd(Operation.State.FAILED);
    ClusterHealthCheck.await(lab, MaintainedCluster.TIMEOUT);

    cluster.awaitFinding(FindingCode.OPERATION_FAILED);
    assertEquals(Collections.nCopies(3, original), versions());
    assertEquals(
        1,
        lab.nodes().stream()
            .filter(node -> node.run("grep", "-q", "agent:all 8.0", "/var/log/dpkg.log").ok())
            .count());
    assertAppAnswered(1);
  }

  @Test
  @Order(2)
  void rollsBackHalfWayAfterANewLeaderHasWritten() {
    cluster.pcctl("cluster upgrade --yes --no-wait");
    OperationList.Item upgrade =
        cluster.follow(it -> it.progress().filter(progress -> progress.done() > 0).isPresent());
    cluster.pcctl("operation cancel " + upgrade.id() + " --yes");
    assertEquals(List.of(original, original, "9.0"), versions());
    MaintainedCluster.await(
        "the upgraded manager to lead",
        () -> {
          RealNode leader = cluster.leader();
          if (version(leader).equals("9.0")) {
            return true;
          }
          leader.output("systemctl", "stop", "personal-containers-manager");
          MaintainedCluster.await(
              "another leader",
              () ->
                  cluster
                      .read("/v1/cluster", ClusterInfo.class)
                      .flatMap(ClusterInfo::leader)
                      .filter(it -> !it.equals(leader.name()))
                      .isPresent());
          leader.output("systemctl", "start", "personal-containers-manager");
          return false;
        });
    cluster.pcctl("node label pi1 written=by-new --yes");
    cluster.pcctl("cluster updates");
    assertTrue(isMigrationPending());

    cluster.start("cluster upgrade --to " + original);
    cluster.awaitEnd(Operation.State.SUCCEEDED);
    assertEquals(Collections.nCopies(3, original), versions());
    assertTrue(cluster.pcctl("node show pi1").contains("by-new"));
    assertAppAnswered(3);
  }

  @Test
  @Order(3)
  void migratesAfterTheLastNodeAndABackupAndThenRefusesTheOldVersion() {
    ServiceContainers.Service repository = ServiceContainers.create(lab, "restic/rest-server");
    repository.withCommand("--path=/data", "--no-auth").start();
    cluster.pcctl("backup init rest:http://" + repository.address() + ":8000/");
    requests.takeFailures();
    List<String> boots = cluster.bootIds();
    cluster.start("cluster upgrade");
    cluster.awaitEnd(Operation.State.SUCCEEDED);

    assertEquals(Collections.nCopies(3, "9.0"), versions());
    assertEquals(boots, cluster.bootIds());
    assertFalse(isMigrationPending());
    OperationList.Item last =
        cluster.read("/v1/operations", OperationList.class).orElseThrow().operations().getLast();
    assertEquals(OperationList.Kind.BACK_UP, last.kind());
    assertAppAnswered(3);

    cluster.start("cluster upgrade --to " + original);
    cluster.awaitEnd(Operation.State.FAILED);
    assertEquals(Collections.nCopies(3, "9.0"), versions());
  }
}
