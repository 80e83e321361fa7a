package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** A node gets another address from the router. */
@RealNodes(3)
class ChangedAddressOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @Test
  void statusAndDoctorNameBothAddresses(RealLab lab) {
    CatalogueCluster.bootstrap(lab);
    ClusterHealthCheck.await(lab, TIMEOUT);
    RealNode pi1 = lab.node("pi1");
    RealNode pi3 = lab.node("pi3");
    String old = pi3.address();
    String next = old.replaceFirst("[0-9]+$", "99");
    String change = "address has changed from " + old + " to " + next;
    // The other nodes learn its MAC address when they probe it, as this does.
    Await.until(TIMEOUT, "a probe of pi3", () -> pi1.run("pcctl", "cluster", "doctor").ok());

    pi3.shell("ip address del %s/24 dev eth0; ip address add %s/24 dev eth0".formatted(old, next));

    Await.until(
        TIMEOUT,
        "the status to name the addresses",
        () -> pi1.run("pcctl", "cluster", "status").out().contains(change));
    Await.until(
        TIMEOUT,
        "the changed address to be the only failure of the node's doctor",
        () ->
            pi3.runWithin(TIMEOUT, "pcctl", "cluster", "doctor")
                .out()
                .matches("(?s).*" + change + ".*, 1 failed.*"));

    pi3.reboot();

    ClusterHealthCheck.await(lab, TIMEOUT);
    assertEquals("2", pi3.shell("journalctl --list-boots --quiet | wc -l"));

    keepNewAddress(pi1, pi3, next);
  }

  /** Follows the other remedy, and then that of the status. */
  private static void keepNewAddress(RealNode pi1, RealNode pi3, String next) {
    pi3.shell("ip address flush dev eth0; ip address add " + next + "/24 dev eth0");
    pi1.outputWithin(
        TIMEOUT,
        "sh",
        "-c",
        "pcctl cluster show --output yaml | sed s/%s/%s/ | pcctl cluster apply --yes --no-wait --file -"
            .formatted(pi3.address(), next));
    Await.until(
        TIMEOUT,
        "the status to ask for a rejoin",
        () -> pi1.run("pcctl", "cluster", "status").out().contains("docker swarm leave --force"));
    pi3.shell("docker swarm leave --force");
    try {
      Await.until(
          TIMEOUT, "the cluster to be healthy", () -> pi1.run("pcctl", "cluster", "status").ok());
    } finally {
      System.out.println(pi1.run("pcctl", "cluster", "status").out());
    }
    pi3.shell("echo written > /opt/docker/file");
  }
}
