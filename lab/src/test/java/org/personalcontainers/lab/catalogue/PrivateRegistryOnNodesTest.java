package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Pushes to the registry stack through the ingress, and runs the image on every node. */
@RealNodes(2)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PrivateRegistryOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String HOST = "registry." + CatalogueCluster.DOMAIN;
  private static final String BLOBS = "/opt/docker/services/registry/docker/registry/v2/blobs";

  private CatalogueCluster cluster;
  private RealNode first;
  private String password;

  @BeforeAll
  void deployRegistry(RealLab lab) {
    // Docker accepts the self-signed certificate on loopback.
    lab.nodes().forEach(node -> node.shell("echo 127.0.0.1 " + HOST + " >> /etc/hosts"));
    cluster = CatalogueCluster.withTraefik(lab);
    first = cluster.first();
    cluster.load("registry");
    cluster.deploy(
        "registry", "DOMAIN=" + CatalogueCluster.DOMAIN, "REGISTRY_VERSION=2.8.3", "GC_HOUR=24");
    password = cluster.password("registry", "ADMIN_PASSWORD");
    awaitRegistry();
  }

  private void awaitRegistry() {
    for (RealNode node : cluster.nodes()) {
      Await.until(
          TIMEOUT,
          "the registry on " + node,
          () -> cluster.curl(node, HOST, "/v2/", "-uadmin:" + password).ok());
    }
  }

  /** Returns the image's digest. Leaves neither the image nor the login on the node. */
  private String push(String repository) {
    return first
        .outputWithin(
            TIMEOUT,
            "sh",
            "-c",
            """
            set -e
            export DOCKER_CONFIG=$(mktemp -d -p /run)
            cd $DOCKER_CONFIG
            echo %3$s | docker login %1$s -u admin --password-stdin > /dev/null
            echo %2$s > word
            tar -c word -C / usr/bin/busybox | docker import - %1$s/%2$s:1 > /dev/null
            docker push %1$s/%2$s:1 | grep -o 'sha256:[0-9a-f]*'
            docker rmi %1$s/%2$s:1 > /dev/null
            cd /; rm -r $DOCKER_CONFIG
            """
                .formatted(HOST, repository, password))
        .strip();
  }

  @Test
  @Order(1)
  void rejectsRequestsWithoutPassword() {
    for (String login : List.of("-uadmin:wrong", "-XGET")) {
      String response = cluster.curl(first, HOST, "/v2/_catalog", login).text();
      assertTrue(response.contains("UNAUTHORIZED"), response);
    }
  }

  @Test
  @Order(2)
  void scheduledGarbageCollectionDeletesOnlyDeletedImages() {
    String kept = push("kept");
    String deleted = push("deleted");
    CommandResult result =
        cluster.curl(
            first, HOST, "/v2/deleted/manifests/" + deleted, "-XDELETE", "-uadmin:" + password);
    assertTrue(result.ok() && isStored(deleted), result.text());

    // The hour must not end before the registry has restarted.
    int hour = OffsetTime.now(ZoneOffset.UTC).plusMinutes(2).getHour();
    cluster.deploy("registry", "GC_HOUR=" + hour);
    awaitCollections(1);
    assertFalse(isStored(deleted));
    assertTrue(isStored(kept));

    cluster.pcctl("stack", "exec", "registry", "registry", "kill", "-USR1", "1");
    awaitCollections(2);
    push("after");
  }

  private boolean isStored(String digest) {
    return first.output("find", BLOBS).contains(digest.replace("sha256:", ""));
  }

  private void awaitCollections(int count) {
    Await.until(
        TIMEOUT,
        count + " garbage collections",
        () ->
            cluster
                    .pcctl("stack", "logs", "registry", "--tail", "1000")
                    .lines()
                    .filter(line -> line.contains("garbage collection finished with exit code 0"))
                    .count()
                >= count);
    awaitRegistry();
  }

  @Test
  @Order(3)
  void everyNodePullsPushedImageWithoutManualLoginOrPull() {
    push("web");
    for (RealNode node : cluster.nodes()) {
      assertEquals("", node.output("docker", "image", "ls", "--quiet", HOST + "/web"));
    }
    first.shell(
        """
        cat > /tmp/pulled.yml <<'END'
        services:
          web:
            image: %s/web:1
            command: [/usr/bin/busybox, sleep, infinity]
            stop_grace_period: 1s
            deploy: {mode: global}
        END
        """
            .formatted(HOST));
    cluster.deploy("/tmp/pulled.yml");
    for (RealNode node : cluster.nodes()) {
      assertEquals(
          "web",
          node.shell("docker exec $(docker ps -qf name=pulled_web) busybox cat /word").strip());
    }
    cluster.pcctl("stack", "rm", "pulled", "--yes");
    cluster.pcctl("stack", "rm", "registry", "--yes");
    Await.until(TIMEOUT, "the logout", () -> !cluster.pcctl("registry", "ls").contains(HOST));
  }
}
