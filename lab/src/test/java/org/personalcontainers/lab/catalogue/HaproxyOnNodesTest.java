package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.cluster.AvailabilityProbe;
import org.personalcontainers.lab.cluster.IngressContract;
import org.personalcontainers.lab.cluster.LabIngress;
import org.personalcontainers.lab.cluster.PebbleServer;
import org.personalcontainers.lab.cluster.ProbeConnection;
import org.personalcontainers.lab.cluster.UiRouteClient;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/** Runs the haproxy stack with a real HAProxy, and Pebble as the ACME server. */
@RealNodes(1)
class HaproxyOnNodesTest extends IngressContract {
  private static final String DOMAIN = LabIngress.DOMAIN;

  private String acmeSection = "";

  @Override
  protected void deployIngress() {
    catalogue().load("haproxy");
    catalogue().deploy("haproxy", "HAPROXY_VERSION=3.0.11");
  }

  private CatalogueCluster catalogue() {
    return new CatalogueCluster(cluster);
  }

  /** Deploys podinfo with x-external-host-names, and returns the warnings. */
  private String deploy(String name, String labels) {
    CommandResult result =
        RetryingCli.run(
            pi1,
            "sh",
            "-c",
            """
            pcctl stack deploy - --name %1$s --yes <<'END'
            x-external-host-names: [%1$s.lab.test]
            x-container-port: 9898
            services:
              application: {image: "%2$s", deploy: {labels: {%3$s}}}
            END
            """
                .formatted(name, LabIngress.PODINFO, labels));
    assertTrue(result.ok(), result.toString());
    return result.err();
  }

  private void awaitStatus(String host, String expected) {
    Await.until(TIMEOUT, host + " to return " + expected, () -> status(host, "/").equals(expected));
  }

  private void applyIngress(String section) {
    pi1.shell(
        "{ pcctl cluster show --output yaml | sed '/^ingress:/,$d'; cat; } > /root/cluster.yml"
            + " <<'END'\n"
            + section
            + "END");
    catalogue().pcctl("cluster", "apply", "--file", "/root/cluster.yml", "--yes");
  }

  private String certificate(String host) {
    return pi1.shell(
        "openssl s_client -connect %s:443 -servername %s < /dev/null 2>&1"
                .formatted(pi1.address(), host)
            + " | openssl x509 -noout -subject -serial");
  }

  @Test
  @Order(20)
  void reloadKeepsOpenConnections() throws IOException {
    ingress.deployApp(pi1);
    List<AvailabilityProbe> probes = startProbes();
    try (ProbeConnection idle = ProbeConnection.tls(pi1.address(), 443, DOMAIN)) {
      assertEquals(200, idle.get("/version"));
      deploy("plain", "");
      awaitStatus("plain.lab.test", "200");
      assertEquals(200, idle.get("/version"));
    }
    probes.forEach(IngressContract::assertNoFailures);
  }

  @Test
  @Order(21)
  void skipsServiceWithUnsupportedMiddlewareAndWarns() {
    String warnings =
        deploy(
            "plain",
            "traefik.http.routers.plain.middlewares: lan,"
                + " traefik.http.middlewares.lan.ipallowlist.sourcerange: 192.0.2.0/24");
    assertTrue(warnings.contains("HAProxy does not serve service plain_application"), warnings);
    awaitStatus("plain.lab.test", "404");
    assertEquals("200", status(DOMAIN, "/"));
  }

  /** The health gate reports a wrong port by this status. */
  @Test
  @Order(22)
  void returns502IfContainerRefusesConnections() {
    deploy("plain", "traefik.http.services.plain.loadbalancer.server.port: 81");
    awaitStatus("plain.lab.test", "502");
  }

  @Test
  @Order(23)
  void servesInternalNameOnlyOnInternalEntryPoint() {
    applyIngress("ingress:\n  internal: {address: 127.0.0.1}\n");
    deploy("plain", "traefik.http.routers.plain.entrypoints: internal");
    String internal = STATUS + " --connect-to ::127.0.0.1:8443";
    Await.until(
        TIMEOUT, "the internal route", () -> curl("plain.lab.test", "/", internal).equals("200"));
    assertEquals("404", status("plain.lab.test", "/"));
    assertEquals("404", curl(DOMAIN, "/", internal));
    catalogue().pcctl("stack", "rm", "plain", "--yes");
  }

  @Test
  @Order(24)
  void replacesPlaceholderWithAcmeCertificateWithoutFailedRequests() {
    assertTrue(certificate(DOMAIN).contains("placeholder.invalid"), certificate(DOMAIN));
    acmeSection = PebbleServer.start(cluster, pi1, pi1).ingressSection();
    List<AvailabilityProbe> probes = startProbes();
    applyIngress(acmeSection);
    String verified = STATUS + " --no-insecure --cacert /root/root.pem";
    Await.until(TIMEOUT, "a certificate", () -> curl(DOMAIN, "/", verified).equals("200"));
    String first = certificate(DOMAIN);
    catalogue().pcctl("cert", "renew", DOMAIN);
    Await.until(TIMEOUT, "a new certificate", () -> !certificate(DOMAIN).equals(first));
    assertEquals("200", curl(DOMAIN, "/", verified));
    probes.forEach(IngressContract::assertNoFailures);
    assertTrue(certificate("other.lab.test").contains("placeholder.invalid"));
  }

  @Test
  @Order(25)
  void servesStatsOnlyOnUnpublishedPort() {
    for (String path : List.of("/stats;csv", "/metrics")) {
      String url = "http://tasks.haproxy_haproxy:8404" + path;
      String stats = catalogue().pcctl("app", "exec", "podinfo", "wget", "-qO-", url);
      assertTrue(stats.contains("podinfo_app:podinfo"), stats);
    }
    assertFalse(pi1.run("curl", "-s", "http://" + pi1.address() + ":8404/stats").ok());
  }

  @Test
  @Order(26)
  void keepsRoutesWhileAgentRestarts() {
    List<AvailabilityProbe> probes = startProbes();
    pi1.shell("systemctl restart personal-containers-agent");
    deploy("plain", "");
    awaitStatus("plain.lab.test", "200");
    probes.forEach(IngressContract::assertNoFailures);
  }

  @Test
  @Order(27)
  void servesApiAtClusterDomainOnSelectedEntryPoint() {
    UiRouteClient client = new UiRouteClient(pi1, pi1);
    String settings =
        acmeSection + "  domain: lab.test\n  internal: {address: 127.0.0.1, challenge: http}\n";
    applyIngress(settings + "  ui: public\n");
    client.awaitServed("");
    client.assertProxiesRequests();

    applyIngress(settings + "  ui: internal\n");
    client.awaitServed("--connect-to ::127.0.0.1:8443");
    client.awaitWhoami("", "HTTP/2 404");
  }

  @Test
  @Order(28)
  void switchesToTraefikOnlyAfterHaproxyIsStopped() {
    CommandResult rejected = pi1.run("pcctl", "stack", "deploy", "core", "--yes");
    assertNotEquals(0, rejected.exitCode());
    assertTrue(rejected.err().contains("pcctl stack stop haproxy"), rejected.toString());
    String before = certificate(DOMAIN);
    catalogue().pcctl("stack", "stop", "haproxy", "--yes");
    catalogue().deploy("core");
    awaitStatus("plain.lab.test", "200");
    assertEquals(before, certificate(DOMAIN));
  }
}
