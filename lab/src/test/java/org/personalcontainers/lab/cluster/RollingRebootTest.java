package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Reboots nodes under a request stream and two database writers. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RollingRebootTest {
  private RealLab lab;
  private MaintainedCluster cluster;
  private DatabaseStack databases;
  private RequestStream requests;

  @BeforeAll
  void deploy(RealLab newLab) {
    lab = newLab;
    cluster = new MaintainedCluster(lab);
    CatalogueCluster.bootstrap(lab);
    databases = DatabaseStack.deploy(lab);
    requests = new RequestStream(lab);
  }

  @AfterAll
  void stop() {
    requests.close();
    databases.close();
  }

  @Test
  @Order(1)
  void rebootsEveryNodeAndLosesNoCommit() {
    List<String> before = cluster.bootIds();
    cluster.start("cluster reboot");
    cluster.awaitEnd(Operation.State.SUCCEEDED);

    assertTrue(Collections.disjoint(before, cluster.bootIds()));
    System.out.println(databases.verify());
    for (DatabaseStack.Database database : DatabaseStack.Database.values()) {
      System.out.println(database + " answers after " + databases.interruptions(database));
    }
    List<String> failed = requests.takeFailures();
    assertTrue(
        failed.size() <= 3, "only one request is open at each move of the address: " + failed);
  }

  @Test
  @Order(2)
  void replicasSpreadByThemselvesAndDatabasesOnRequest() {
    cluster.pcctl("node drain pi2 --yes");
    cluster.pcctl("node drain pi3 --yes");
    assertEquals(1, requests.nodes().size());
    requests.takeFailures();
    cluster.pcctl("node activate pi2 --yes");
    cluster.pcctl("node activate pi3 --yes");
    MaintainedCluster.await(
        "the replicas to spread",
        () ->
            requests.nodes().size() == 2
                && cluster
                        .read("/v1/operations", OperationList.class)
                        .orElseThrow()
                        .operations()
                        .getLast()
                        .state()
                    == Operation.State.SUCCEEDED);
    assertEquals(1, databaseNodes());

    cluster.pcctl("cluster rebalance --yes");
    assertEquals(2, databaseNodes());
    assertEquals(List.of(), requests.takeFailures());
  }

  private long databaseNodes() {
    return databases.awaitCommits().stream().map(CommitLog.Writer::address).distinct().count();
  }

  /** All nodes lose power, and the drained one stays off. */
  @Test
  @Order(3)
  void survivesPowerCutAndStopsAtNodeThatDoesNotReturn() {
    RealNode leader = cluster.leader();
    RealNode victim =
        lab.nodes().stream()
            .filter(node -> !node.name().equals(leader.name()))
            .findFirst()
            .orElseThrow();
    List<RealNode> others =
        lab.nodes().stream().filter(node -> !node.name().equals(victim.name())).toList();
    others.forEach(node ->
        node.shell(
            """
            cd /etc/systemd/system && mkdir -p personal-containers-manager.service.d
            printf '[Service]\\nEnvironment=JDK_JAVA_OPTIONS=-Dpersonal-containers.operation-timeout=75\\n' > personal-containers-manager.service.d/test.conf
            sync -f /
            """));
    cluster.start("cluster reboot");
    cluster.follow(_ ->
        !leader
            .output("docker", "node", "inspect", victim.toString(), "-f", "{{.Spec.Availability}}")
            .equals("active"));
    lab.kill(lab.nodes().stream().map(RealNode::name).toList());
    lab.boot(others.stream().map(RealNode::name).toList(), BrickDiskState.ATTACHED);
    List<String> boots = others.stream().map(MaintainedCluster::bootId).toList();

    OperationList.Item failed = cluster.awaitEnd(Operation.State.FAILED);
    cluster.awaitFinding(FindingCode.OPERATION_FAILED);
    assertEquals(boots, others.stream().map(MaintainedCluster::bootId).toList());
    requests.awaitAnswer();
    databases.awaitCommits();
    assertFalse(leader.run("pcctl", "cluster", "reboot", "--yes", "--no-wait").ok());

    lab.boot(victim.name(), BrickDiskState.ATTACHED);
    String boot = MaintainedCluster.bootId(victim);
    others.forEach(node ->
        node.shell(
            "systemctl revert personal-containers-manager && systemctl restart personal-containers-manager"));
    cluster.pcctl("operation retry " + failed.id() + " --yes");
    OperationList.Item resumed =
        cluster.follow(it -> it.progress().filter(progress -> progress.done() > 0).isPresent());
    cluster.pcctl("operation cancel " + resumed.id() + " --yes");
    assertNotEquals(boot, MaintainedCluster.bootId(victim));
    ClusterHealthCheck.await(lab, MaintainedCluster.TIMEOUT);
    databases.verify();
  }
}
