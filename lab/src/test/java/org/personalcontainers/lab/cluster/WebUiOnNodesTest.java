package org.personalcontainers.lab.cluster;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;

/** Uses the web UI in Chromium, on a three-node cluster with the core stack. */
@RealNodes(3)
class WebUiOnNodesTest {
  @Test
  void managesTheClusterInABrowser(RealLab lab) throws Exception {
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    ClusterHealthCheck.await(lab, Duration.ofMinutes(3));
    LabIngress ingress = new LabIngress(lab);
    ingress.load(System.out::println);
    ingress.deployCore(lab.node("pi1"));

    new BrowserTests(lab, LabIngress.PODINFO, LabIngress.DOMAIN).run("tests/cluster.spec.ts");
  }
}
