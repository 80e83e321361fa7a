package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Runs the monitoring stack without Grafana, which the lab cannot build. */
@RealNodes
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MonitoringOnNodesTest {
  private static final Path STACK = Path.of("../stacks/monitoring");
  private static final String HOST = "prometheus." + CatalogueCluster.DOMAIN;
  private static final String PASSWORD = "labPassword1234";
  private static final String IDENTITY =
      "/var/lib/personal-containers/agent/prometheus/identity.pem";
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Lab nodes have no sensors, no I/O controller, and here no ACME certificate. */
  private static final Set<String> PANELS_WITHOUT_DATA =
      Set.of(
          "Nodes: Temperature",
          "Containers: Disk writes",
          "Ingress: Time until certificate expiry");

  /** Podinfo has metrics and stores webhooks. The other service has none, which causes an alert. */
  private static final String SERVICES =
      """
      services:
        podinfo:
          image: stefanprodan/podinfo:6.9.2
          command: [./podinfo, --data-path=/tmp]
          networks: [proxy_traefik]
          ports: [{target: 9898, published: 19898, mode: host}]
          deploy:
            placement: {constraints: [node.hostname == pi1]}
            labels: {prometheus.io/scrape: "true", prometheus.io/port: "9898"}
        httpbin:
          image: mccutchen/go-httpbin:2.26.0
          networks: [proxy_traefik]
          labels: {prometheus.io/scrape: "true", prometheus.io/port: "8080", prometheus.io/path: /status/500}
      networks:
        proxy_traefik: {external: true}
      """;

  private CatalogueCluster cluster;

  @BeforeAll
  void deploy(RealLab lab) {
    cluster = CatalogueCluster.withTraefik(lab);
    cluster.load(
        "prom/prometheus",
        "prom/alertmanager",
        "prom/node-exporter",
        "ghcr.io/google/cadvisor",
        "stefanprodan/podinfo",
        "mccutchen/go-httpbin");
    cluster.first().output("sh", "-c", "printf %s \"$1\" > /srv/scraped.yml", "sh", SERVICES);
    cluster.pcctl("stack", "deploy", "/srv/scraped.yml", "--yes");
    String webhook = "http://" + cluster.first().address() + ":19898/store";
    cluster.deploy(
        "monitoring",
        "DOMAIN=" + CatalogueCluster.DOMAIN,
        "ADMIN_PASSWORD=" + PASSWORD,
        "GRAFANA=no",
        "SCRAPE_INTERVAL=15s",
        "ALERT_WEBHOOK_URL=" + webhook,
        "ALERT_EMAIL=me@lab.test",
        "SMTP_SERVER=127.0.0.1:587",
        "SMTP_USER=me",
        "SMTP_PASSWORD=a'b\"c: #d",
        "HEARTBEAT_URL=" + webhook,
        "REMOTE_WRITE_URL=http://tasks.scraped_httpbin:8080/basic-auth/123456/remoteToken",
        "REMOTE_WRITE_USER=123456",
        "REMOTE_WRITE_PASSWORD=remoteToken",
        "PROMETHEUS_VERSION=v3",
        "ALERTMANAGER_VERSION=v0.28.1",
        "NODE_EXPORTER_VERSION=v1.9.0",
        "CADVISOR_VERSION=v0.53.0");
  }

  @Test
  @Order(1)
  void scrapesEveryNodeAndLabeledService() {
    awaitNone(
        "targets that are not up",
        () -> {
          List<String> missing = new ArrayList<>();
          for (RealNode node : cluster.nodes()) {
            missing.addAll(
                missingJobs(
                    "node=\"" + node.name() + "\"",
                    "agent",
                    "manager",
                    "docker",
                    "core_traefik",
                    "monitoring_node-exporter",
                    "monitoring_cadvisor"));
          }
          missing.addAll(
              missingJobs(
                  "", "monitoring_prometheus", "monitoring_alertmanager", "scraped_podinfo"));
          return missing;
        });
  }

  @Test
  @Order(1)
  void stackListReportsLongestStartPeriod() throws IOException {
    JsonNode stacks = JSON.readTree(cluster.pcctl("stack", "ls", "--output", "json"));
    assertEquals(List.of("120"), stacks.findValuesAsText("startPeriodSeconds"));
  }

  @Test
  @Order(2)
  void everyDashboardQueryReturnsData() throws IOException {
    List<JsonNode> dashboards = new ArrayList<>();
    try (var files = Files.list(STACK.resolve("dashboards"))) {
      for (Path file : files.toList()) {
        dashboards.add(JSON.readTree(file.toFile()));
      }
    }
    assertEquals(4, dashboards.size());
    awaitNone(
        "panels without data",
        () -> dashboards.stream().flatMap(dashboard -> emptyPanels(dashboard).stream()).toList());
  }

  private Set<String> emptyPanels(JsonNode dashboard) {
    Set<String> empty = new TreeSet<>();
    for (JsonNode panel : dashboard.path("panels")) {
      String title = dashboard.path("title").asText() + ": " + panel.path("title").asText();
      for (JsonNode target : panel.required("targets")) {
        String expression =
            target
                .required("expr")
                .asText()
                .replace("$__rate_interval", "1m")
                .replaceAll("\\$(node|service)", ".+");
        if (!hasData(expression) && !PANELS_WITHOUT_DATA.contains(title)) {
          empty.add(title);
        }
      }
    }
    return empty;
  }

  @Test
  @Order(3)
  void rulesPassTheirUnitTests() throws IOException {
    String output =
        cluster.pcctl(
            "stack",
            "exec",
            "monitoring",
            "prometheus",
            "sh",
            "-c",
            "cd /tmp && cp /etc/prometheus/rules.yml . && printf %s \"$0\" > test.yml && promtool test rules test.yml",
            Files.readString(STACK.resolve("rules.test.yml")));
    assertTrue(output.contains("SUCCESS"), output);
  }

  @Test
  @Order(4)
  void grafanaDataSourcesAreReachable() throws IOException {
    String file =
        Files.readString(STACK.resolve("grafana/datasources.yml"))
            .replace("${STACK}", "monitoring");
    List<String> urls =
        Pattern.compile("url: (.*)").matcher(file).results().map(url -> url.group(1)).toList();
    assertEquals(2, urls.size());
    urls.forEach(url ->
        cluster.pcctl(
            "stack", "exec", "monitoring", "alertmanager", "wget", "-qO-", url + "/-/ready"));
  }

  @Test
  @Order(5)
  void metricsRequireALoginOrACertificate() {
    RealNode node = cluster.first();
    assertTrue(cluster.curl(node, HOST, "/api/v1/labels").err().contains("401"));
    for (String port : List.of("9090", "9093", "9100", "9323")) {
      assertFalse(node.run("curl", "-sm5", "http://" + node.address() + ":" + port).ok(), port);
    }
    assertFalse(
        node.run("curl", "-ksf", "https://" + node.address() + ":7671/metrics/docker").ok());
  }

  @Test
  @Order(6)
  void writesToRemoteUrlWithCredentials() {
    await("samples to be sent", () -> hasData("prometheus_remote_storage_samples_total > 1000"));
    assertTrue(hasData("prometheus_remote_storage_samples_failed_total == 0"));
  }

  @Test
  @Order(7)
  void scrapesWithReplacedCertificate() {
    RealNode node =
        cluster.nodes().stream()
            .filter(each -> each.run("test", "-e", IDENTITY).ok())
            .findFirst()
            .orElseThrow();
    node.output("rm", IDENTITY);
    await("a new certificate", () -> node.run("test", "-e", IDENTITY).ok());
    long renewed = Instant.now().getEpochSecond() + 1;
    await("a scrape", () -> hasData("up{job=\"manager\"} == 1 and timestamp(up) > " + renewed));
  }

  @Test
  @Order(8)
  void deliversAlertAndHeartbeat() {
    for (String text :
        List.of("Prometheus cannot scrape scraped_httpbin", "\"receiver\":\"heartbeat\"")) {
      await(
          text,
          () ->
              cluster
                  .first()
                  .run("pcctl", "stack", "exec", "scraped", "podinfo", "grep", "-rqF", text, "/tmp")
                  .ok());
    }
  }

  @Test
  @Order(9)
  void scrapesNodeThatJoinsLater(RealLab lab) {
    lab.up(4, List.of());
    cluster.load("prom/node-exporter", "ghcr.io/google/cadvisor", "traefik");
    new LabBootstrapper(lab).writeJoinFiles();
    awaitNone(
        "targets on pi4 that are not up",
        () ->
            missingJobs(
                "node=\"pi4\"",
                "agent",
                "docker",
                "core_traefik",
                "monitoring_node-exporter",
                "monitoring_cadvisor"));
  }

  private List<String> missingJobs(String selector, String... jobs) {
    List<String> up = query("up{" + selector + "} == 1").findValuesAsText("job");
    return List.of(jobs).stream()
        .filter(job -> !up.contains(job))
        .map(job -> job + " " + selector)
        .toList();
  }

  private boolean hasData(String expression) {
    return !query(expression).isEmpty();
  }

  /** Returns no series while the ingress has no route, and fails if the query is invalid. */
  private JsonNode query(String expression) {
    CommandResult result =
        cluster.curl(
            cluster.first(),
            HOST,
            "/api/v1/query",
            "-u",
            "admin:" + PASSWORD,
            "--data-urlencode",
            "query=" + expression);
    assertFalse(result.out().contains("errorType"), expression + ": " + result.out());
    try {
      return JSON.readTree(result.ok() ? result.out() : "{}").at("/data/result");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void await(String description, BooleanSupplier condition) {
    Await.until(Duration.ofMinutes(5), Duration.ofSeconds(5), description, condition);
  }

  private static void awaitNone(String description, Supplier<List<String>> problems) {
    try {
      await("no " + description, () -> problems.get().isEmpty());
    } catch (LabException e) {
      throw new AssertionError(description + ": " + problems.get(), e);
    }
  }
}
