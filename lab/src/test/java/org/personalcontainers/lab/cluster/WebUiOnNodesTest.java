package org.personalcontainers.lab.cluster;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.drill.harness.SplitBrainInjector;
import org.personalcontainers.lab.real.Await;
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

    // The last browser test boots a node, and the mount reconnects to its brick a moment later.
    ClusterHealthCheck.await(lab, Duration.ofMinutes(3));
    Await.until(
        Duration.ofMinutes(1),
        "a new file to reach all bricks",
        () -> {
          lab.node("pi1")
              .shell("cd /opt/docker && rm -f app.yml && echo original > app.yml && sync app.yml");
          return lab.nodes().stream()
              .allMatch(node ->
                  node.run("sh", "-c", "test -s /gluster/volumes/docker/brick.*/app.yml").ok());
        });
    SplitBrainInjector.inject(lab.nodes(), "hostname >> app.yml; diverge app.yml $DATA");
    browser.run("tests/decisions.spec.ts");

    lab.node("pi1").shell(USE_SINGLE_USE_KEY);
    lab.addNodes(2);
    bootstrapper.writeJoinFiles();
    browser.run("tests/admission.spec.ts");
  }
}
