package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Tests the logging stack with Telegraf and VictoriaLogs. */
@RealNodes(2)
class LoggingOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final Duration INTERVAL = Duration.ofSeconds(3);
  private static final String HOST = "logs." + CatalogueCluster.DOMAIN;
  private static final String TELEGRAF = "telegraf:1.39.0-alpine";
  private static final String TELEGRAF_VERSION = "TELEGRAF_VERSION=1.39.0-alpine";

  private final String marker = UUID.randomUUID().toString().replace("-", "");
  private final CatalogueCluster cluster;
  private String login = "";

  LoggingOnNodesTest(RealLab lab) {
    cluster = CatalogueCluster.withTraefik(lab);
    cluster.load("telegraf", "victoriametrics/victoria-logs");
  }

  @AfterEach
  void removeStack() {
    cluster.first().run("docker", "service", "rm", "job_once");
    cluster.first().run("docker", "rm", "-f", "remote-logs");
    cluster.pcctl("stack", "rm", "logging", "--yes");
  }

  @Test
  void findsEachLineOfShortLivedContainersOnceAfterTheyAreGone() {
    cluster.deploy(
        "logging",
        "DOMAIN=" + CatalogueCluster.DOMAIN,
        TELEGRAF_VERSION,
        "VICTORIALOGS_VERSION=v1.52.2");
    login = "admin:" + cluster.password("logging", "ADMIN_PASSWORD");
    cluster
        .first()
        .shell(
            """
            docker service create --detach --no-resolve-image --name job_once --mode global \
              --container-label com.docker.stack.namespace=job --restart-condition none \
              %s echo 'say "%s"'
            """
                .formatted(TELEGRAF, marker));
    cluster.nodes().forEach(node -> awaitLine(jobLine(node)));
    awaitLine("{stack=logging,service=logging_collector,stream=stderr}");
    String anonymous = cluster.curl(cluster.first(), HOST, "/select/logsql/query?query=*").err();
    assertTrue(anonymous.contains("401"), anonymous);

    cluster.pcctl("stack", "restart", "logging", "collector", "--yes");
    cluster.nodes().forEach(node -> awaitNewLine(node, "restarted"));
    assertSkipsOldLinesAfterCrash(cluster.nodes().getLast());

    cluster.first().output("docker", "service", "rm", "job_once");
    for (RealNode node : cluster.nodes()) {
      Await.until(
          TIMEOUT,
          INTERVAL,
          "the container is gone",
          () -> node.output("docker", "ps", "-aqf", "name=job_once").isEmpty());
      assertEquals(1, find(jobLine(node)).size(), node.toString());
    }
  }

  private void assertSkipsOldLinesAfterCrash(RealNode node) {
    node.shell(
        """
        echo '{"log":"old %s","stream":"stdout","time":"'$(date -ud -10min +%%FT%%TZ)'"}' \
          >> $(docker inspect -f '{{.LogPath}}' $(docker ps -aqf name=job_once))
        """
            .formatted(marker));
    awaitLine("old " + marker);
    String collector = node.output("docker", "ps", "-qf", "name=logging_collector");
    Await.until(
        TIMEOUT,
        INTERVAL,
        "the collector has recorded that it is running",
        () ->
            node.run(
                    "docker",
                    "exec",
                    collector,
                    "test",
                    "/state/running",
                    "-nt",
                    "/state/positions.json")
                .ok());
    node.output("docker", "kill", collector);
    awaitNewLine(node, "crashed");
    assertEquals(1, find("old " + marker).size());
  }

  /** A second VictoriaLogs receives the lines, because it implements Loki's push API. */
  @Test
  void sendsToLokiUrlInsteadOfRunningVictoriaLogs() {
    RealNode remote = cluster.first();
    remote.shell(
        "docker run -d --name remote-logs -p 19428:9428 victoriametrics/victoria-logs:v1.52.2"
            + " -httpAuth.username=123 -httpAuth.password=token");
    String url = "http://" + remote.address() + ":19428";
    cluster.deploy(
        "logging",
        TELEGRAF_VERSION,
        "LOKI_URL=" + url + "/insert/loki/api/v1/push",
        "LOKI_USER=123",
        "LOKI_PASSWORD=token");
    assertFalse(cluster.pcctl("stack", "ps", "logging").contains("victorialogs"));
    RealNode other = cluster.nodes().getLast();
    other.output("docker", "run", "--name", marker, "--network=none", TELEGRAF, "echo", marker);
    String query = "query={node=%s,container=\"%s\"}".formatted(other.name(), marker);
    Await.until(
        TIMEOUT,
        INTERVAL,
        query,
        () ->
            remote
                .run("curl", "-u123:token", "--data-urlencode", query, url + "/select/logsql/query")
                .out()
                .contains("\"_msg\":\"" + marker + "\""));
    other.output("docker", "rm", marker);
  }

  private String jobLine(RealNode node) {
    return "{stack=job,service=job_once,node=%s} ='say \"%s\"'".formatted(node.name(), marker);
  }

  private void awaitNewLine(RealNode node, String word) {
    node.output(
        "docker", "run", "--name", marker, "--network=none", TELEGRAF, "echo", word, marker);
    awaitLine("{node=%s} %s %s".formatted(node.name(), word, marker));
    node.output("docker", "rm", marker);
  }

  private void awaitLine(String query) {
    Await.until(TIMEOUT, INTERVAL, query, () -> !find(query).isEmpty());
  }

  private List<String> find(String query) {
    CommandResult result =
        cluster.curl(
            cluster.first(),
            HOST,
            "/select/logsql/query",
            "-u",
            login,
            "--data-urlencode",
            "query=" + query);
    return result.ok() ? result.out().lines().toList() : List.of();
  }
}
