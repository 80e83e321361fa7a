package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/** Tests the influxdb stack with InfluxDB and Telegraf. */
@RealNodes(2)
class InfluxdbOnNodesTest {
  private final CatalogueCluster cluster;

  InfluxdbOnNodesTest(RealLab lab) {
    cluster = CatalogueCluster.bootstrap(lab);
    cluster.load("influxdb", "telegraf");
    cluster.deploy("influxdb", "INFLUXDB_VERSION=1.6.7-alpine", "TELEGRAF_VERSION=1.39.0-alpine");
  }

  @AfterEach
  void removeStack() {
    cluster.pcctl("stack", "rm", "influxdb", "--yes");
  }

  @Test
  void storesPointsFromEachNodeAndAppliesChangedSettings() {
    awaitEachNode("usage_idle", "cpu", "cpu = 'cpu-total'");
    awaitEachNode("used", "disk", "path = '/'");
    awaitEachNode("bytes_recv", "net", "interface = 'docker_gwbridge'");
    awaitEachNode(
        "uptime_ns", "docker_container_status", "\"com.docker.stack.namespace\" = 'influxdb'");
    String rejected = influx("SHOW USERS", "-password", "wrong").text();
    assertTrue(rejected.contains("authorization failed"), rejected);

    cluster.deploy("influxdb", "ADMIN_PASSWORD=it's-new", "RETENTION=2d");
    String policies = influx("SHOW RETENTION POLICIES", "-password", "it's-new").text();
    assertTrue(policies.contains("48h"), policies);
  }

  @Test
  void collectsFromHaproxyThatIsDeployedLater() {
    awaitEachNode("used", "mem", "used > 0");
    cluster.load("haproxy");
    cluster.deploy("haproxy", "HAPROXY_VERSION=3.0.11");
    awaitEachNode("\"http_response.2xx\"", "haproxy", "proxy = 'stats' AND sv = 'FRONTEND'");
    String logs = cluster.pcctl("stack", "logs", "influxdb", "telegraf");
    assertFalse(logs.contains("[inputs.exec]"), logs);
    cluster.pcctl("stack", "rm", "haproxy", "--yes");
  }

  private void awaitEachNode(String field, String measurement, String condition) {
    String query =
        "SELECT last(%s) FROM %s WHERE %s AND time > now() - 1m GROUP BY host"
            .formatted(field, measurement, condition);
    Await.until(
        Duration.ofMinutes(4),
        Duration.ofSeconds(5),
        query,
        () -> {
          String rows = influx(query).out();
          return cluster.nodes().stream().allMatch(node -> rows.contains("host=" + node.name()));
        });
  }

  private CommandResult influx(String query, String... options) {
    List<String> command =
        new ArrayList<>(List.of("pcctl", "stack", "exec", "influxdb", "influxdb", "influx"));
    command.addAll(List.of("-database", "telegraf", "-execute", query));
    command.addAll(List.of(options));
    return RetryingCli.run(cluster.first(), command.toArray(String[]::new));
  }
}
