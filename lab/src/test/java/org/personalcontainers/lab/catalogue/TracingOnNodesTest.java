package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Tests the tracing stack with Jaeger and Traefik. Compiling Jaeger takes several minutes. */
@RealNodes(1)
class TracingOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final Duration INTERVAL = Duration.ofSeconds(3);
  private static final String HOST = "jaeger." + CatalogueCluster.DOMAIN;

  @Test
  void traefikSendsTracesUntilStackIsRemoved(RealLab lab) {
    CatalogueCluster cluster = CatalogueCluster.withTraefik(lab);
    cluster.load("jaegertracing/jaeger", "stefanprodan/podinfo");
    RealNode node = cluster.first();
    String app = "traced." + CatalogueCluster.DOMAIN;
    cluster.pcctl(
        "app",
        "deploy",
        "stefanprodan/podinfo:6.9.2",
        "--name=traced",
        "--port=9898",
        "--domain=" + app,
        "--yes");
    cluster.deploy("tracing", "DOMAIN=" + CatalogueCluster.DOMAIN);
    String login = "admin:" + cluster.password("tracing", "ADMIN_PASSWORD");

    String id = UUID.randomUUID().toString().replace("-", "");
    String header = "traceparent: 00-" + id + "-0000000000000001-01";
    Await.until(
        TIMEOUT,
        INTERVAL,
        "Jaeger has the trace",
        () -> {
          cluster.curl(node, app, "/version", "-H", header);
          String trace = cluster.curl(node, HOST, "/api/traces/" + id, "-u", login).out();
          return trace.contains("\"serviceName\":\"traefik\"") && trace.contains("/version");
        });
    String anonymous = cluster.curl(node, HOST, "/api/traces/" + id).err();
    assertTrue(anonymous.contains("401"), anonymous);

    // Traefik adds the header only while it traces requests.
    assertTrue(cluster.curl(node, app, "/headers").out().contains("Traceparent"));
    cluster.pcctl("stack", "rm", "tracing", "--yes");
    Await.until(
        TIMEOUT,
        INTERVAL,
        "Traefik stops tracing",
        () -> {
          CommandResult headers = cluster.curl(node, app, "/headers");
          return headers.ok() && !headers.out().contains("Traceparent");
        });
    cluster.pcctl("app", "rm", "traced", "--yes");
  }
}
