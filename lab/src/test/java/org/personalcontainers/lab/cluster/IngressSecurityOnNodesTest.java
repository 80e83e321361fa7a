package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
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

/**
 * Tests basic authentication, security headers and the dashboard with a real Traefik. Slow, because
 * compiling podinfo takes minutes.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class IngressSecurityOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String PASSWORD = "correct-horse-7";
  private static final String OTHER_PASSWORD = "battery-staple-8";
  private static final String PROTECTED = "protected.lab.test";
  private static final String ADMIN = "admin.lab.test";

  private RealLab cluster;
  private RealNode pi1;

  @BeforeAll
  void bootstrap(RealLab lab) {
    cluster = lab;
    pi1 = lab.node("pi1");
    LabIngress ingress = new LabIngress(lab);
    ingress.loadIfMissing(System.out::println);
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    ingress.deploy(pi1);
    deploy(PASSWORD);
    cluster.nodes().forEach(ingress::awaitServing);
  }

  private String deploy(String password) {
    CommandResult result =
        pi1.runWithin(
            TIMEOUT,
            "sh",
            "-c",
            "echo %s | pcctl app deploy %s --name protected --port 9898 --domain %s --auth me"
                .formatted(password, LabIngress.PODINFO, PROTECTED));
    assertTrue(result.ok(), result.toString());
    return result.out();
  }

  /** Returns the status line and headers of the response. */
  private String responseHeaders(RealNode node, String domain, String path, String options) {
    return pi1.run(
            "sh",
            "-c",
            "curl -sk -m 5 -o /dev/null -D - %s --resolve %s:443:%s https://%s%s"
                .formatted(options, domain, node.address(), domain, path))
        .out();
  }

  private String status(RealNode node, String domain, String path, String options) {
    return responseHeaders(node, domain, path, options).replaceFirst("(?s)^\\S+ (\\d+).*", "$1");
  }

  private void await(String status, RealNode node, String domain, String path, String options) {
    Await.until(
        TIMEOUT,
        node + " to return " + status + " for " + domain + path + " " + options,
        () -> status(node, domain, path, options).equals(status));
  }

  private static String credentials(String password) {
    return "-u me:" + password;
  }

  @Test
  @Order(1)
  void requiresPasswordOnEveryNode() {
    for (RealNode node : cluster.nodes()) {
      await("200", node, PROTECTED, "/version", credentials(PASSWORD));
      assertEquals("401", status(node, PROTECTED, "/version", ""));
      assertEquals("401", status(node, PROTECTED, "/version", credentials(OTHER_PASSWORD)));
      assertEquals("401", status(node, PROTECTED, "/version", "-u you:" + PASSWORD));
    }
  }

  @Test
  @Order(2)
  void doesNotForwardPasswordToContainer() {
    String output =
        pi1.shell(
            "curl -sk %s --resolve %s:443:%s https://%s/headers"
                .formatted(credentials(PASSWORD), PROTECTED, pi1.address(), PROTECTED));
    assertTrue(output.contains("X-Forwarded-Host"), output);
    assertFalse(output.contains("Authorization"), output);
  }

  @Test
  @Order(3)
  void sendsHstsHeader() {
    for (String domain : List.of(LabIngress.DOMAIN, PROTECTED)) {
      String headers = responseHeaders(pi1, domain, "/version", "");
      assertTrue(
          headers
              .toLowerCase(java.util.Locale.ROOT)
              .contains("strict-transport-security: max-age=15552000\r\n"),
          headers);
    }
  }

  @Test
  @Order(4)
  void rejectsOldTlsVersions() {
    String options = "--tls-max 1.%d --ciphers DEFAULT@SECLEVEL=0";
    assertEquals("200", status(pi1, LabIngress.DOMAIN, "/version", options.formatted(2)));
    assertEquals("", status(pi1, LabIngress.DOMAIN, "/version", options.formatted(1)));
  }

  @Test
  @Order(5)
  void updatesServiceOnlyWhenPasswordChanges() {
    String before = serviceVersion("protected_app");
    assertTrue(deploy(PASSWORD).startsWith("No changes"));
    assertEquals(before, serviceVersion("protected_app"));
    deploy(OTHER_PASSWORD);
    assertNotEquals(before, serviceVersion("protected_app"));
    await("200", pi1, PROTECTED, "/version", credentials(OTHER_PASSWORD));
    await("401", pi1, PROTECTED, "/version", credentials(PASSWORD));
  }

  private String serviceVersion(String name) {
    return pi1.shell("docker service inspect " + name + " -f '{{.Version.Index}}'");
  }

  @Test
  @Order(6)
  void storesNoPlaintextPassword() {
    for (RealNode node : cluster.nodes()) {
      String found =
          node.shell(
              "grep -rlF -e %s -e %s /var/lib/personal-containers /var/log /run/log /etc /opt/docker 2>/dev/null; "
                      .formatted(PASSWORD, OTHER_PASSWORD)
                  + "docker service inspect $(docker service ls -q) | grep -F -e %s -e %s; true"
                      .formatted(PASSWORD, OTHER_PASSWORD));
      assertEquals("", found, node.toString());
    }
  }

  @Test
  @Order(7)
  void disablesDashboardWithoutCredentials() {
    for (RealNode node : cluster.nodes()) {
      assertEquals("404", status(node, ADMIN, "/dashboard/", ""));
      assertEquals("404", status(node, ADMIN, "/api/rawdata", ""));
    }
  }

  @Test
  @Order(8)
  void servesDashboardWithPassword() {
    String output =
        pi1.shell(
            "echo "
                + PASSWORD
                + " | pcctl app deploy a --domain a.lab.test --auth me --show | sed -n 's/.*users:"
                + " //p'");
    String login = output.strip().replace("\"", "").replace("$$", "$");
    pi1.shell(
        "printf 'DOMAIN=lab.test\\nDASHBOARD_AUTH=%s\\n' \"'"
            + login.replace("$", "\\$")
            + "'\" > core.env");
    new LabIngress(cluster).deployCore(pi1, "--env-file", "core.env");
    for (RealNode node : cluster.nodes()) {
      await("200", node, ADMIN, "/dashboard/", credentials(PASSWORD));
      await("401", node, ADMIN, "/dashboard/", "");
      assertEquals("401", status(node, ADMIN, "/api/rawdata", ""));
      assertEquals("200", status(node, ADMIN, "/api/rawdata", credentials(PASSWORD)));
      assertEquals("200", status(node, LabIngress.DOMAIN, "/version", ""));
    }
    String headers = responseHeaders(pi1, ADMIN, "/", credentials(PASSWORD));
    assertTrue(headers.contains("/dashboard/"), headers);
  }

  @Test
  @Order(9)
  void exposesMetricsOnlyInternally() {
    for (RealNode node : cluster.nodes()) {
      assertFalse(
          pi1.run("curl", "-s", "-m", "3", "http://" + node.address() + ":8080/metrics").ok());
      assertEquals("404", status(node, "other.lab.test", "/metrics", ""));
    }
    String inside =
        pi1.shell(
            "pid=$(docker inspect -f '{{.State.Pid}}' $(docker ps -q --filter name=core_traefik)); "
                + "nsenter -t $pid -n curl -s http://127.0.0.1:8080/metrics | grep -c ^traefik_");
    assertTrue(Integer.parseInt(inside.strip()) > 5, inside);
  }
}
