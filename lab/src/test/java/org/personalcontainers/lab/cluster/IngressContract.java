package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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

/** The HTTPS behavior that every ingress stack must have, with podinfo as the app. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class IngressContract {
  protected static final Duration TIMEOUT = Duration.ofMinutes(2);
  protected static final String STATUS = "-o /dev/null -w '%{http_code}'";

  protected RealLab cluster;
  protected LabIngress ingress;
  protected RealNode pi1;

  protected abstract void deployIngress();

  @BeforeAll
  void bootstrap(RealLab lab) {
    cluster = lab;
    ingress = new LabIngress(lab);
    ingress.load(System.out::println);
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    pi1 = lab.node("pi1");
  }

  @Test
  @Order(1)
  void servesAppOverHttpsOnEveryNode() {
    deployIngress();
    ingress.deployApp(pi1);
    cluster.nodes().forEach(ingress::awaitServing);
  }

  @Test
  @Order(2)
  void redirectsHttpToHttps() {
    for (RealNode node : cluster.nodes()) {
      String output =
          pi1.shell(
              "curl -s -o /dev/null -w '%{redirect_url}' -H 'Host: "
                  + LabIngress.DOMAIN
                  + "' http://"
                  + node.address()
                  + "/a");
      assertEquals("https://" + LabIngress.DOMAIN + "/a", output);
    }
  }

  @Test
  @Order(3)
  void returns404ForUnknownHost() {
    String output =
        pi1.shell("curl -sk -o /dev/null -w '%{http_code}' https://" + pi1.address() + "/");
    assertEquals("404", output);
  }

  @Test
  @Order(4)
  void protectsPathPrefixWithBasicAuthAndSetsHsts() {
    pi1.shell(
        "echo planted > /root/password; pcctl app deploy %s --name locked --port 9898 --domain %s"
                .formatted(LabIngress.PODINFO, LabIngress.DOMAIN)
            + " --route /headers --health /healthz --auth me:@/root/password");
    Await.until(TIMEOUT, "the login", () -> status(LabIngress.DOMAIN, "/headers").equals("401"));
    String response =
        curl(LabIngress.DOMAIN, "/headers", "-i -u me:planted -H 'X-Forwarded-For: 192.0.2.1'");
    assertTrue(response.contains("strict-transport-security: max-age=15552000"), response);
    assertTrue(response.contains("X-Forwarded-Proto"), response);
    assertFalse(response.contains("Authorization") || response.contains("192.0.2.1"), response);
    assertEquals("401", curl(LabIngress.DOMAIN, "/headers", STATUS + " -u me:wrong"));
    for (String path : List.of("/headers", "//headers", "/%68eaders", "/a/../headers")) {
      assertEquals("401", status(LabIngress.DOMAIN, path), path);
    }
    assertEquals("200", status(LabIngress.DOMAIN, "/version"));
    pi1.shell("pcctl app rm locked --yes");
  }

  protected String status(String host, String path) {
    return curl(host, path, STATUS);
  }

  /** Sends a request to the public HTTPS port of the first node. */
  protected String curl(String host, String path, String options) {
    return pi1.shell(
        "curl -sk -m 20 --path-as-is --resolve %1$s:443:%2$s %3$s https://%1$s%4$s || true"
            .formatted(host, pi1.address(), options, path));
  }

  @Test
  @Order(5)
  void updatesSingleReplicaWithoutFailedRequests() {
    List<AvailabilityProbe> probes = startProbes();
    ingress.deployApp(pi1, "--env", "GREETING=one");
    probes.forEach(IngressContract::assertNoFailures);
  }

  @Test
  @Order(6)
  void updatesReplicasWithoutFailedRequests() {
    ingress.deployApp(pi1, "--replicas", "3");
    List<AvailabilityProbe> probes = startProbes();
    ingress.deployApp(pi1, "--replicas", "3", "--env", "GREETING=two");
    probes.forEach(IngressContract::assertNoFailures);
  }

  @Test
  @Order(7)
  void rollsBackCrashingUpdateWithoutFailedRequests() {
    List<AvailabilityProbe> probes = startProbes();
    CommandResult result =
        pi1.runWithin(
            TIMEOUT,
            "sh",
            "-c",
            "pcctl stack deploy - --name podinfo --yes <<'END'\n" + crashingStack() + "END");
    assertEquals(1, result.exitCode(), result.toString());
    assertTrue(result.err().contains("the update failed and was rolled back"), result.toString());
    probes.forEach(IngressContract::assertNoFailures);
  }

  protected List<AvailabilityProbe> startProbes() {
    return cluster.nodes().stream()
        .map(node -> AvailabilityProbe.start(node, LabIngress.DOMAIN, "/version"))
        .toList();
  }

  protected static void assertNoFailures(AvailabilityProbe probe) {
    AvailabilityProbe.Stats stats = probe.stop();
    assertTrue(stats.total() > 0 && stats.failed() == 0, stats.toString());
  }

  /** Returns the app's compose file with a command that crashes. */
  private String crashingStack() {
    return pi1.output(
                "pcctl",
                "app",
                "deploy",
                LabIngress.PODINFO,
                "--port",
                "9898",
                "--domain",
                LabIngress.DOMAIN,
                "--replicas",
                "3",
                "--show")
            .replace("    networks:", "    command: [./podinfo, --no-such-flag]\n    networks:")
        + "\n";
  }
}
