package org.personalcontainers.lab.cluster;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.drill.SplitBrainInjector;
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

    BrowserTests browser = new BrowserTests(lab, LabIngress.PODINFO, LabIngress.DOMAIN);
    browser.run("tests/cluster.spec.ts");

    lab.node("pi1").shell("echo original > /opt/docker/app.yml && sync /opt/docker/app.yml");
    SplitBrainInjector.inject(lab.nodes(), "hostname >> app.yml; diverge app.yml $DATA");
    lab.node("pi1")
        .shell("pcctl cluster key revoke $(pcctl cluster key ls | awk 'NR == 2 {print $1}')");
    lab.addNodes(1);
    bootstrapper.writeJoinFiles();
    browser.run("tests/decisions.spec.ts");
  }
}
