package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/** Tests relative bind mounts and a stack of several megabytes on three nodes. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StackFilesOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private static final String SITE =
      """
      set -e
      mkdir -p /srv/site/html/sub; cd /srv/site
      printf local > html/index.html
      printf accent > "html/sub/$(printf 'caf\\303\\251')"
      head -c 1500000 /dev/urandom > html/sub/large.bin
      chmod 4755 html/sub/large.bin
      ln -s /etc/shadow html/link
      printf one > app.conf
      cat > compose.yml <<'END'
      services:
        web:
          image: lab/busybox:1
          command: [/usr/bin/busybox, httpd, -f, -p, '8080', -h, /]
          ports: [{target: 8080, published: 8080, mode: host}]
          volumes: ['./html:/html:ro', './app.conf:/app.conf', './data:/data']
          stop_grace_period: 1s
          deploy: {mode: global, update_config: {parallelism: 3, monitor: 2s}}
      END
      """;

  /** Twelve files of 300 kB, each of which compresses to about a tenth. */
  private static final String DASHBOARDS =
      """
      set -e
      mkdir -p /srv/big; cd /srv/big
      cat > compose.yml <<'END'
      services:
        web:
          image: lab/busybox:1
          command: [/usr/bin/busybox, httpd, -f, -p, '8081', -h, /]
          ports: [{target: 8081, published: 8081, mode: host}]
          stop_grace_period: 1s
          deploy: {mode: global, update_config: {parallelism: 3, monitor: 2s}}
          configs: [d1, d2, d3, d4, d5, d6, d7, d8, d9, d10, d11, d12]
      configs:
      END
      for i in $(seq 12); do
        { head -c 30000 /dev/urandom | base64; yes '"type": "timeseries",' | head -c 260000; } > d$i
        echo "  d$i: {file: d$i}" >> compose.yml
      done
      """;

  private RealLab cluster;

  @BeforeAll
  void bootstrap(RealLab lab) {
    cluster = lab;
    CatalogueCluster.bootstrap(lab);
    lab.nodes().forEach(node -> node.shell(StacksOnNodesTest.IMPORT_IMAGE));
  }

  private static CommandResult deploy(RealNode node, String directory) {
    CommandResult result = RetryingCli.run(node, "pcctl", "stack", "deploy", directory);
    assertTrue(result.ok(), result.toString());
    return result;
  }

  /** Waits until every node serves the content of a file on the client. */
  private static void awaitServed(RealLab lab, RealNode client, String portAndPath, String file) {
    for (RealNode node : lab.nodes()) {
      String compare =
          "curl -s -m 10 http://%s:%s | cmp - %s".formatted(node.address(), portAndPath, file);
      Await.until(TIMEOUT, node + " to serve " + file, () -> client.run("sh", "-c", compare).ok());
    }
  }

  /** Deploys a site from the client, changes its files on both sides, and deploys it again. */
  static void checkRelativeBindMounts(RealLab lab, RealNode client) {
    String html = "/opt/docker/services/site/html";
    client.shell(SITE);
    CommandResult first = deploy(client, "/srv/site");
    assertTrue(first.out().contains(html), first.toString());
    awaitServed(lab, client, "8080/html/index.html", "/srv/site/html/index.html");
    awaitServed(lab, client, "8080/html/sub/large.bin", "/srv/site/html/sub/large.bin");
    awaitServed(lab, client, "8080/html/sub/caf%C3%A9", "/srv/site/html/sub/caf*");
    awaitServed(lab, client, "8080/app.conf", "/srv/site/app.conf");
    assertEquals(
        "755 root docker",
        client.output("stat", "-c", "%a %U %G", html + "/sub/large.bin").strip());
    assertFalse(client.run("test", "-L", html + "/link").ok());

    client.shell(
        "printf changed | tee /srv/changed > "
            + html
            + "/index.html; printf two > /srv/site/app.conf");
    CommandResult second = deploy(client, "/srv/site");
    assertTrue(second.err().contains("./html is not uploaded"), second.toString());
    awaitServed(lab, client, "8080/app.conf", "/srv/site/app.conf");
    awaitServed(lab, client, "8080/html/index.html", "/srv/changed");
  }

  @Test
  void servesRelativeBindMountsFromEveryNodeAndKeepsChangedData() {
    checkRelativeBindMounts(cluster, cluster.node("pi2"));
  }

  @Test
  void deploysUpdatesAndRemovesStackOfSeveralMegabytes() {
    RealNode client = cluster.node("pi3");
    for (int revision = 1; revision <= 2; revision++) {
      client.shell(DASHBOARDS);
      deploy(client, "/srv/big");
      awaitServed(cluster, client, "8081/d12", "/srv/big/d12");
    }

    CommandResult removal = RetryingCli.run(client, "pcctl", "stack", "rm", "big", "--yes");
    assertTrue(removal.ok(), removal.toString());
    Await.until(
        TIMEOUT,
        "the configs to be removed",
        () -> client.output("docker", "config", "ls", "-q", "--filter", "name=big_").isEmpty());
  }
}
