package org.personalcontainers.lab.cluster;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;

/** Goes from an empty cluster to a backed-up app with the forms of the web UI. */
@RealNodes(3)
class NewcomerInBrowserTest {
  @Test
  void setsUpAppsWithoutYaml(RealLab lab) throws Exception {
    CatalogueCluster.bootstrap(lab).load("traefik", LabIngress.PODINFO, "gitea/gitea");
    try (DuckDnsStandIn duckDns = new DuckDnsStandIn(lab)) {
      duckDns.replaceLetsEncrypt(lab.node("pi1"));
      ClusterHealthCheck.await(lab, Duration.ofMinutes(3));
      new BrowserTests(lab, LabIngress.PODINFO, LabIngress.DOMAIN).run("tests/newcomer.spec.ts");
    }
  }
}
