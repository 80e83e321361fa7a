package org.personalcontainers.lab.cluster;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.drill.SplitBrainInjector;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;

/** Uses the web UI in Chromium, on a three-node cluster with the core stack. */
@RealNodes(3)
class WebUiOnNodesTest {
  /** New nodes get a copy of this join.yml. */
  private static final String USE_SINGLE_USE_KEY =
      """
      key=$(pcctl cluster key --uses 1 -o json | sed -nE 's/.*"key": "([^"]+)".*/\\1/p')
      sed -i "s|^key: .*|key: ${key:?}|" /etc/personal-containers/join.yml
      """;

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
    lab.node("pi1").shell(USE_SINGLE_USE_KEY);
    lab.addNodes(2);
    bootstrapper.writeJoinFiles();
    browser.run("tests/decisions.spec.ts");
  }
}
