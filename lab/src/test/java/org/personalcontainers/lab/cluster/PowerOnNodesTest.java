package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.diagnostic.DiagnosticResult.Outcome;
import org.personalcontainers.core.doctor.DiagnosticReport;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.cluster.DatabaseStack.Database;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.NetemProfile;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Runs the self-test and the shutdown under writers on block volumes and on the shared volume. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PowerOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Lists the two indices that a heal reads, without their base files. */
  private static final String LIST_PENDING =
      "find /gluster -path '*/.glusterfs/indices/*' -type f ! -name 'xattrop-*' ! -name 'dirty-*' ! -path '*/entry-changes/*'";

  private RealLab lab;
  private MaintainedCluster cluster;
  private DatabaseStack databases;
  private List<DiagnosticResult> firstResults;

  @BeforeAll
  void deploy(RealLab newLab) {
    lab = newLab;
    cluster = new MaintainedCluster(lab);
    CatalogueCluster.bootstrap(lab);
    firstResults = selfTest();
    databases = DatabaseStack.deploy(lab, DatabaseStack.SMALL_MIB, DatabaseStack.Load.LIGHT);
  }

  @AfterAll
  void stop() {
    databases.close();
  }

  @Test
  @Order(0)
  void selfTestMovesVolumeOnClusterWithoutApps() {
    assertEquals(
        List.of("pi1", "pi2", "pi3", "pi1"), nodes(firstResults, "volume", Outcome.PASSED));
  }

  @Test
  @Order(1)
  void selfTestPassesAndLeavesNothingBehind() {
    List<CommitLog.Writer> writers = databases.awaitCommits();

    List<DiagnosticResult> results = selfTest();

    assertEquals(List.of("pi1", "pi2", "pi3"), nodes(results, "network", Outcome.PASSED));
    assertEquals(List.of("pi1", "pi2", "pi3", "pi1"), nodes(results, "volume", Outcome.PASSED));
    databases.verifyUninterrupted(writers);
    assertFalse(cluster.pcctl("volume ls").contains("selftest"));
    for (RealNode node : lab.nodes()) {
      assertEquals(
          "",
          node.shell(
              "find /gluster /var/lib/personal-containers* -xdev -ignore_readdir_race -name '*selftest*'"));
    }
  }

  @Test
  @Order(2)
  void selfTestReportsOnlyTheThrottledNode() {
    NodeName slow = new NodeName("pi2");
    lab.slow(slow, new NetemProfile(Optional.of("20mbit"), Optional.empty(), Optional.empty()));
    try {
      assertEquals(List.of("pi2"), nodes(selfTest(), "network", Outcome.WARNING));
    } finally {
      lab.restoreSpeed(slow);
    }
  }

  @Test
  @Order(3)
  void doctorReadsThePageSizeAndTheDisks() {
    String report = lab.node("pi1").run("pcctl", "cluster", "doctor").text();
    assertTrue(report.matches("(?s).*ok +page-size +all.*ok +sd-card +all.*"), report);
  }

  @Test
  @Order(4)
  void shutsDownCleanlyAndStartsUnattended() {
    deployWriter("stopped", "1s").stop();
    deployWriter("writer", "10m");
    for (RealNode node : lab.nodes()) {
      // Runs at boot before a heal can remove the marks.
      node.output(
          "sh",
          "-c",
          "printf %s \"$1\" > /etc/systemd/system/glusterd.service.d/test.conf",
          "sh",
          "[Service]\nExecStartPre=" + LIST_PENDING + " -fprint /run/pending\n");
    }

    String services = lab.node("pi1").output("docker", "service", "ls");

    shutDown();
    boot("pi1", "pi2", "pi3");

    Await.until(
        TIMEOUT,
        "a healthy cluster",
        () ->
            cluster
                .read("/v1/status", ClusterStatus.class)
                .filter(it -> it.health().health() == HealthState.HEALTHY)
                .isPresent());
    lab.nodes().forEach(node -> assertEquals("", node.output("cat", "/run/pending")));
    assertEquals(services, lab.node("pi1").output("docker", "service", "ls"));
    cluster.pcctl("stack ps writer");
    cluster.pcctl("stack rm writer --yes");
  }

  @Test
  @Order(5)
  void shutsDownAndStartsWithoutOneNode() {
    lab.kill(List.of(new NodeName("pi3")));
    databases.awaitCommits();
    cluster.awaitFinding(FindingCode.NODE_UNREACHABLE);

    shutDown();
    boot("pi1", "pi2");

    lab.boot(new NodeName("pi3"), BrickDiskState.ATTACHED);
    ClusterHealthCheck.await(lab, TIMEOUT);
    assertEquals(3, LabStack.runningNodes(lab).size());
  }

  /** Writes to the shared volume, and ignores SIGTERM. */
  private LabStack deployWriter(String name, String gracePeriod) {
    LabStack stack = new LabStack(lab, name);
    stack.deploy(
        """
        services:
          app:
            image: %s
            entrypoint: [sh, -c, 'while :; do echo line >> /data/log; sleep 0.2; done']
            stop_grace_period: %s
            volumes: [/opt/docker/%s:/data]
            deploy: {replicas: 3, restart_policy: {condition: on-failure}}
        """
            .formatted(DatabaseStack.SQLITE_IMAGE, gracePeriod, name));
    return stack;
  }

  private void shutDown() {
    Instant start = Instant.now();
    cluster.pcctl("cluster shutdown --yes --timeout 15");
    // Shorter than the timer of a node that has lost the leader.
    Await.until(
        Duration.ofSeconds(45),
        "the nodes to power off",
        () -> LabStack.runningNodes(lab).isEmpty());
    printTime("The shutdown", start);
  }

  /** Checks that PostgreSQL starts without a recovery, and that no commit is lost. */
  private void boot(String... nodes) {
    Instant start = Instant.now();
    lab.boot(Stream.of(nodes).map(NodeName::new).toList(), BrickDiskState.ATTACHED);
    RealNode node = databases.node(databases.awaitCommit(Database.POSTGRES));
    printTime("The start", start);
    String log =
        node.shell("docker logs " + databases.stack().container(node, "postgres") + " 2>&1");
    assertTrue(log.contains("database system was shut down at"), log);
    System.out.println(databases.verify());
    OperationList.Item shutdown =
        cluster.read("/v1/operations", OperationList.class).orElseThrow().operations().stream()
            .filter(it -> it.kind() == OperationList.Kind.SHUT_DOWN)
            .toList()
            .getLast();
    cluster.pcctl("operation show " + shutdown.id());
    assertEquals(Operation.State.SUCCEEDED, shutdown.state());
  }

  private List<DiagnosticResult> selfTest() {
    Instant start = Instant.now();
    cluster.pcctl("cluster selftest");
    printTime("The self-test", start);
    return cluster.read("/v1/selftest", DiagnosticReport.class).orElseThrow().results();
  }

  private static List<String> nodes(List<DiagnosticResult> results, String check, Outcome outcome) {
    return results.stream()
        .filter(it -> it.check().equals(check) && it.outcome() == outcome)
        .map(it -> it.node().orElseThrow().value())
        .toList();
  }

  private static void printTime(String what, Instant start) {
    System.out.println(what + " took " + Duration.between(start, Instant.now()).toSeconds() + "s");
  }
}
