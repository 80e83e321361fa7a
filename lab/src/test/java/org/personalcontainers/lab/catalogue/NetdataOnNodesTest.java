package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Tests the netdata stack with Netdata 1.37. */
@RealNodes(2)
class NetdataOnNodesTest {
  private static final String HOST = "netdata." + CatalogueCluster.DOMAIN;

  private final CatalogueCluster cluster;

  NetdataOnNodesTest(RealLab lab) {
    cluster = CatalogueCluster.withTraefik(lab);
    cluster.load("netdata/netdata");
  }

  @AfterEach
  void removeStack() {
    cluster.pcctl("stack", "rm", "netdata", "--yes");
  }

  @Test
  void servesDashboardAndValuesOfEachNodeOnlyWithLogin() {
    cluster.deploy("netdata", "DOMAIN=" + CatalogueCluster.DOMAIN, "NETDATA_VERSION=v1.37.1");
    String login = "admin:" + cluster.password("netdata", "ADMIN_PASSWORD");
    for (RealNode node : cluster.nodes()) {
      String dashboard = "/host/" + node.name() + "/";
      String memory = dashboard + "api/v1/data?chart=system.ram&after=-20&points=1&format=ssv";
      Await.until(
          Duration.ofMinutes(4),
          Duration.ofSeconds(3),
          memory,
          () ->
              cluster
                  .curl(cluster.first(), HOST, memory, "-u", login)
                  .out()
                  .strip()
                  .matches("[1-9][0-9.]+"));
      assertTrue(
          cluster.curl(cluster.first(), HOST, dashboard, "-u", login).out().contains("<html"));
      String anonymous = cluster.curl(node, HOST, memory).err();
      assertTrue(anonymous.contains("401"), anonymous);
      assertFalse(node.run("curl", "-m5", "http://" + node.address() + ":19999/").ok());
    }
  }
}
