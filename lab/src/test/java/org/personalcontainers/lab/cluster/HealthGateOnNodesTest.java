package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/**
 * The leader rolls back an update whose containers run but fail their Traefik health check because
 * of a wrong port. Swarm does not notice such a failure.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HealthGateOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String UNHEALTHY_UPDATE =
      "pcctl app deploy %s --port 9999 --domain %s --health /healthz"
          .formatted(LabIngress.PODINFO, LabIngress.DOMAIN);
  private static final String REASON = "https://" + LabIngress.DOMAIN + "/healthz returns 503";

  private RealLab cluster;
  private LabIngress ingress;
  private RealNode pi1;

  @BeforeAll
  void deployHealthyApp(RealLab lab) {
    cluster = lab;
    ingress = new LabIngress(lab);
    ingress.load(System.out::println);
    pi1 = CatalogueCluster.bootstrap(lab).first();
    ingress.deploy(pi1, "--health", "/healthz");
  }

  private String apps() {
    return pi1.run("pcctl", "app", "ls").out();
  }

  private void awaitUpdateAccepted() {
    Await.until(TIMEOUT, "the update to start", () -> apps().contains("Starting"));
  }

  private void awaitRollbacks(int count) {
    Await.until(TIMEOUT, "the rollback", () -> apps().contains("Rolled back"));
    assertTrue(apps().contains(REASON), apps());
    cluster.nodes().forEach(ingress::awaitServing);
    Await.until(TIMEOUT, "the event", () -> countRollbacks() >= count);
    assertEquals(count, countRollbacks());
  }

  private long countRollbacks() {
    return RetryingCli.run(pi1, "pcctl", "events", "--type", "stack-auto-rolled-back")
        .out()
        .lines()
        .filter(line -> line.contains("rolled back stack podinfo to revision 1"))
        .count();
  }

  @Test
  @Order(1)
  void rollsBackAfterCliIsKilledAndAllManagersRestart() {
    pi1.shell("systemd-run --unit=unhealthy-update " + UNHEALTHY_UPDATE);
    awaitUpdateAccepted();
    pi1.shell("systemctl kill --signal=KILL unhealthy-update");

    cluster.nodes().forEach(node -> node.shell("systemctl stop personal-containers-manager"));
    cluster.nodes().forEach(node -> node.shell("systemctl start personal-containers-manager"));

    awaitRollbacks(1);
  }

  @Test
  @Order(2)
  void waitingCliReportsRollback() {
    CommandResult result = RetryingCli.run(pi1, "sh", "-c", UNHEALTHY_UPDATE);

    assertEquals(1, result.exitCode(), result.toString());
    assertTrue(result.err().contains("the update failed and was rolled back"), result.toString());
    assertTrue(result.err().contains(REASON), result.toString());
    awaitRollbacks(2);
  }
}
