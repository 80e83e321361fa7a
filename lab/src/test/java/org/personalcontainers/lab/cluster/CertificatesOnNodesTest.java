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
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Orders certificates from a real Pebble ACME server, validated through a real Traefik. Slow,
 * because compiling podinfo takes minutes.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CertificatesOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String DOMAIN = LabIngress.DOMAIN;
  private static final String MISDIRECTED = "misdirected.lab.test";
  private static final String MANAGER = "personal-containers-manager";

  private RealLab lab;
  private RealNode pi1;
  private PebbleServer pebble;

  @BeforeAll
  void bootstrap(RealLab realLab) {
    lab = realLab;
    pi1 = lab.node("pi1");
    LabIngress ingress = new LabIngress(lab);
    ingress.load(System.out::println);
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    pebble = PebbleServer.start(lab, pi1, lab.node("pi2"));
    applyIngress("");
    ingress.deploy(pi1);
  }

  private void applyIngress(String moreSettings) {
    pi1.shell(
        "{ pcctl cluster show --output yaml | sed '/^ingress:/,$d'; cat; } > /root/cluster.yml"
            + " <<'END'\n"
            + pebble.ingressSection()
            + moreSettings
            + "END");
    runChecked("pcctl", "cluster", "apply", "--file", "/root/cluster.yml", "--yes");
  }

  private void runChecked(String... arguments) {
    CommandResult result = pi1.runWithin(TIMEOUT, arguments);
    assertTrue(result.ok(), result.toString());
  }

  private List<RealNode> nodes() {
    return lab.nodes();
  }

  /** Trusts only Pebble's root certificate. */
  private void awaitServedWithCertificate(RealNode node) {
    Await.until(
        TIMEOUT,
        node + " to respond with a valid certificate",
        () ->
            pi1.run(
                    "curl",
                    "-s",
                    "-m",
                    "3",
                    "--cacert",
                    "/root/root.pem",
                    "--resolve",
                    DOMAIN + ":443:" + node.address(),
                    "https://" + DOMAIN + "/version")
                .out()
                .contains("6.9.2"));
  }

  private String inspectCertificate(RealNode node, String sniOption, String fields) {
    return pi1.run(
            "sh",
            "-c",
            "openssl s_client -connect %s:443 %s < /dev/null 2>&1 | openssl x509 -noout %s"
                .formatted(node.address(), sniOption, fields))
        .out()
        .strip();
  }

  private String fingerprint(RealNode node) {
    return inspectCertificate(node, "-servername " + DOMAIN, "-fingerprint -sha256");
  }

  private String certificates() {
    return pi1.run("pcctl", "cert", "ls").out();
  }

  private void awaitRow(String domain, String... fragments) {
    Await.until(
        TIMEOUT,
        domain + " to be " + List.of(fragments),
        () ->
            certificates()
                .lines()
                .anyMatch(line ->
                    line.startsWith(domain)
                        && List.of(fragments).stream().allMatch(line::contains)));
  }

  @Test
  @Order(1)
  void servesSameCertificateOnEveryNode() {
    nodes().forEach(this::awaitServedWithCertificate);
    String first = fingerprint(pi1);
    assertTrue(first.contains("="), first);
    for (RealNode node : nodes()) {
      assertTrue(
          inspectCertificate(node, "-servername " + DOMAIN, "-issuer").contains("Pebble"),
          node.toString());
      assertEquals(first, fingerprint(node));
    }
    awaitRow(DOMAIN, "Valid", "3/3");
  }

  @Test
  @Order(2)
  void servesDefaultCertificateForUnknownNames() {
    for (String name : List.of("-servername other.lab.test", "-noservername")) {
      assertEquals("subject=CN=TRAEFIK DEFAULT CERT", inspectCertificate(pi1, name, "-subject"));
    }
  }

  @Test
  @Order(3)
  void storesPrivateKeyOnlyInProtectedFiles() {
    String key = pi1.shell("sed -n 2p /run/personal-containers/ingress/certificates/*.key").strip();
    assertEquals(64, key.length(), "a line of base64");
    String files =
        pi1.shell(
            "grep -rlF '"
                + key
                + "' /run /var/lib/personal-containers /var/log /etc 2>/dev/null || true");
    assertFalse(files.contains("manager.sock"), files);
    for (String file : files.lines().toList()) {
      String mode = pi1.shell("stat -c %a:%U '" + file + "'");
      assertTrue(mode.equals("600:root") || mode.equals("600:pc-manager"), file + " " + mode);
    }
    for (String command :
        List.of(
            "journalctl --no-pager",
            "pcctl events",
            "pcctl cluster status",
            "pcctl cert ls --output json",
            "docker inspect $(docker ps -q)",
            "docker service inspect $(docker service ls -q)",
            "cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ | tr '\\0' '\\n'")) {
      assertFalse(pi1.shell(command + " 2>/dev/null || true").contains(key), command);
    }
    assertEquals("", pi1.shell("ss -Hltn 'sport = :7674'"), "no challenge is pending");
  }

  @Test
  @Order(4)
  void nodeServesCertificateAfterBootWithoutManagers() {
    String before = fingerprint(pi1);
    nodes().forEach(node -> node.shell("systemctl disable --now " + MANAGER));
    RealNode pi3 = lab.node("pi3");
    lab.kill(List.of(pi3.name()));
    lab.boot(pi3.name(), BrickDiskState.ATTACHED);
    awaitServedWithCertificate(pi3);
    assertEquals(before, fingerprint(pi3));
    nodes().forEach(node -> node.shell("systemctl enable --now " + MANAGER));
    awaitRow(DOMAIN, "Valid", "3/3");
  }

  @Test
  @Order(5)
  void nextLeaderCompletesInterruptedOrder() {
    String before = fingerprint(pi1);
    runChecked("pcctl", "cert", "renew", DOMAIN);
    RealNode leader = leader();
    leader.shell("systemctl disable " + MANAGER + "; systemctl kill -s KILL " + MANAGER);
    leader.shell("systemctl stop " + MANAGER);
    Await.until(TIMEOUT, "a new certificate", () -> !fingerprint(pi1).equals(before));
    nodes().forEach(this::awaitServedWithCertificate);
    leader.shell("systemctl enable --now " + MANAGER);
    awaitRow(DOMAIN, "Valid", "3/3");
    Await.until(
        TIMEOUT, "Traefik to load the new certificate", () -> !fingerprint(leader).equals(before));
  }

  private RealNode leader() {
    String output =
        pi1.shell(
            "curl -sf --unix-socket /run/personal-containers/manager.sock"
                + " http://localhost/v1/cluster");
    return nodes().stream()
        .filter(node -> output.contains("\"leader\":\"" + node.name() + "\""))
        .findFirst()
        .orElseThrow(() -> new AssertionError(output));
  }

  @Test
  @Order(6)
  void retriesAfterAcmeServerOutage() {
    String before = fingerprint(pi1);
    pebble.stop();
    runChecked("pcctl", "cert", "renew", DOMAIN);
    awaitRow(DOMAIN, "Failed");
    assertEquals(before, fingerprint(pi1));
    pebble.restart();
    runChecked("pcctl", "cert", "renew", DOMAIN);
    Await.until(TIMEOUT, "a new certificate", () -> !fingerprint(pi1).equals(before));
  }

  @Test
  @Order(7)
  void reportsMisdirectedDomainAndBacksOff() {
    String unusedAddress = pi1.address().replaceFirst("[0-9]+$", "250");
    pebble.resolveAllTo(unusedAddress);
    runChecked(
        "pcctl",
        "app",
        "deploy",
        LabIngress.PODINFO,
        "--name",
        "misdirected",
        "--port",
        "9898",
        "--domain",
        MISDIRECTED);
    awaitRow(MISDIRECTED, "Failed", unusedAddress);
    pebble.resolveAllTo(nodes().get(1).address());
    runChecked("pcctl", "cert", "renew", MISDIRECTED);
    awaitRow(MISDIRECTED, "Valid");
  }

  @Test
  @Order(8)
  void servesApiAtClusterDomainUntilTurnedOff() {
    UiRouteClient client = new UiRouteClient(pi1, lab.node("pi2"));
    applyIngress("  domain: lab.test\n  ui: public\n");
    awaitRow(UiRouteClient.HOST, "Valid", "3/3");
    client.awaitServed("");
    client.assertProxiesRequests();

    pi1.shell(
        "docker service update --detach --label-add 'traefik.http.routers.all.rule=PathPrefix(`/`)' --label-add traefik.http.routers.all.priority=0x7000000000000000 podinfo_app");
    Await.until(
        TIMEOUT,
        "the app to get all other names",
        () ->
            pi1.run("curl", "-sk", "https://" + lab.node("pi2").address() + "/version")
                .out()
                .contains("6.9.2"));
    String cookie = client.managerCookie();
    for (int i = 0; i < 4; i++) {
      assertTrue(client.curl("/v1/whoami", "").contains("browser"));
      assertEquals(cookie, client.managerCookie());
    }

    for (RealNode node : nodes()) {
      node.shell("systemctl stop " + MANAGER);
      long start = System.nanoTime();
      client.awaitServed("");
      Duration failover = Duration.ofNanos(System.nanoTime() - start);
      assertTrue(failover.toSeconds() < 15, "without " + node + ": " + failover);
      node.shell("systemctl start " + MANAGER);
      Await.until(TIMEOUT, node + " to start", () -> node.run("pcctl", "user", "ls").ok());
    }

    String settings = "  domain: lab.test\n  internal: {address: 127.0.0.1, challenge: http}\n";
    String internal = "--connect-to ::127.0.0.1:8443";
    applyIngress(settings + "  ui: internal\n");
    client.awaitServed(internal);
    client.awaitWhoami("", "Not Found");

    applyIngress(settings + "  ui: off\n");
    client.awaitWhoami(internal, "404 page not found");
  }
}
