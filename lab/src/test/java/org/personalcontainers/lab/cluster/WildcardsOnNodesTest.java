package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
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
 * Orders a wildcard certificate from a real Pebble, with DNS-01 challenges in a real Knot DNS.
 * Slow, because compiling podinfo takes minutes.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WildcardsOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Renewal starts with a third of this left, which is enough on a busy machine. */
  private static final Duration VALIDITY = Duration.ofMinutes(2);

  private static final String WILDCARD = "*." + KnotServer.ZONE;
  private static final String CHALLENGE_NAME = "_acme-challenge." + KnotServer.ZONE;
  private static final String SECOND = "second." + KnotServer.ZONE;

  /** Two labels below the zone, so the wildcard does not cover it. */
  private static final String MISDIRECTED = "x.misdirected." + KnotServer.ZONE;

  private static final String UNRESOLVABLE = "x.nowhere." + KnotServer.ZONE;
  private static final String MANAGER = "personal-containers-manager";

  private RealLab lab;
  private RealNode pi1;
  private KnotServer dns;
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
    dns = KnotServer.start(lab, lab.node("pi2").address());
    realLab.nodes().forEach(dns::useAsResolverOn);
    pebble = PebbleServer.startWithDns(lab, dns, pi1);
    pi1.shell(
        "{ pcctl cluster show --output yaml | sed '/^ingress:/,$d'; cat; } > /root/cluster.yml"
            + " <<'END'\n"
            + pebble.ingressSection()
            + "  zones:\n    lab.test: {provider: rfc2136, server: "
            + dns.address()
            + ", key: acme, secret: dns_key}\n"
            + "  wildcards: [lab.test]\nstacks:\n  core: {}\nEND");
    runChecked("pcctl", "cluster", "apply", "--file", "/root/cluster.yml", "--yes");
    String core = run("pcctl", "stack", "deploy", "core");
    assertTrue(core.contains("No changes"), "cluster.yml should have deployed the stack: " + core);
  }

  private void runChecked(String... arguments) {
    CommandResult result = pi1.runWithin(TIMEOUT, arguments);
    assertTrue(result.ok(), result.toString());
  }

  private void deploy(String name, String domain) {
    runChecked(
        "pcctl",
        "app",
        "deploy",
        LabIngress.PODINFO,
        "--name",
        name,
        "--port",
        "9898",
        "--domain",
        domain);
  }

  private void awaitRow(String domain, String... fragments) {
    Await.until(
        TIMEOUT,
        domain + " to be " + List.of(fragments),
        () ->
            pi1.run("pcctl", "cert", "ls")
                .out()
                .lines()
                .anyMatch(line ->
                    line.startsWith(domain + " ")
                        && Stream.of(fragments).allMatch(line::contains)));
  }

  private void awaitServed(String domain, RealNode node) {
    Await.until(
        TIMEOUT,
        node + " to serve " + domain,
        () ->
            pi1.run(
                    "curl",
                    "-s",
                    "-m",
                    "3",
                    "--cacert",
                    "/root/root.pem",
                    "--resolve",
                    domain + ":443:" + node.address(),
                    "https://" + domain + "/version")
                .out()
                .contains("6.9.2"));
  }

  private String inspectCertificate(RealNode node, String domain, String fields) {
    return pi1.run(
            "sh",
            "-c",
            "openssl s_client -connect %s:443 -servername %s < /dev/null 2>&1 | openssl x509 -noout %s"
                .formatted(node.address(), domain, fields))
        .out()
        .strip();
  }

  private String fingerprint(RealNode node, String domain) {
    return inspectCertificate(node, domain, "-fingerprint -sha256");
  }

  private String run(String... arguments) {
    String out = pi1.run(arguments).out();
    System.out.println(String.join(" ", arguments) + ":\n" + out);
    return out;
  }

  private void awaitStatus(String text) {
    Await.until(
        TIMEOUT,
        "the status to contain " + text,
        () -> pi1.run("pcctl", "cluster", "status").out().contains(text));
  }

  @Test
  @Order(1)
  void reportsMissingSecretWithRemedy() {
    awaitRow(WILDCARD, "Failed", "pcctl secret set dns_key");
    awaitStatus("pcctl secret set dns_key");
    assertTrue(run("pcctl", "events").contains("pcctl secret set dns_key"));
  }

  @Test
  @Order(2)
  void oneCertificateCoversAllDirectSubdomains() {
    pi1.shell("printf %s '" + KnotServer.SECRET + "' | pcctl secret set dns_key --yes");
    awaitRow(WILDCARD, "Valid", "3/3");
    new LabIngress(lab).deployApp(pi1);
    for (RealNode node : lab.nodes()) {
      awaitServed(LabIngress.DOMAIN, node);
      assertTrue(
          inspectCertificate(node, LabIngress.DOMAIN, "-ext subjectAltName")
              .contains("DNS:*.lab.test"),
          node.toString());
    }
    deploy("second", SECOND);
    awaitServed(SECOND, pi1);
    assertEquals(fingerprint(pi1, LabIngress.DOMAIN), fingerprint(pi1, SECOND));
    String all = run("pcctl", "cert", "ls");
    assertEquals(2, all.lines().filter(line -> !line.isBlank()).count(), all);
    assertEquals(Set.of(), dns.txtRecords(CHALLENGE_NAME), "the challenge record must be removed");
  }

  @Test
  @Order(3)
  void leaksNoTsigKey() {
    for (String command :
        List.of(
            "journalctl --no-pager",
            "pcctl events",
            "pcctl cluster show",
            "pcctl cluster status",
            "pcctl cert ls --output json",
            "cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ | tr '\\0' '\\n'")) {
      assertFalse(pi1.shell(command + " 2>/dev/null || true").contains(KnotServer.SECRET), command);
    }
    assertFalse(
        pi1.run("pcctl", "secret", "rm", "dns_key", "--yes").ok(),
        "the secret is in use by a zone");
  }

  @Test
  @Order(4)
  void nextLeaderCompletesInterruptedOrder() {
    String before = fingerprint(pi1, LabIngress.DOMAIN);
    runChecked("pcctl", "cert", "renew", WILDCARD);
    RealNode leader = leader();
    leader.shell("systemctl disable " + MANAGER + "; systemctl kill -s KILL " + MANAGER);
    leader.shell("systemctl stop " + MANAGER);
    Await.until(
        TIMEOUT, "a new certificate", () -> !fingerprint(pi1, LabIngress.DOMAIN).equals(before));
    leader.shell("systemctl enable --now " + MANAGER);
    awaitRow(WILDCARD, "Valid", "3/3");
    Await.until(
        TIMEOUT,
        "the challenge record to be removed",
        () -> dns.txtRecords(CHALLENGE_NAME).isEmpty());
  }

  private RealNode leader() {
    String output =
        pi1.shell(
            "curl -sf --unix-socket /run/personal-containers/manager.sock"
                + " http://localhost/v1/cluster");
    return lab.nodes().stream()
        .filter(node -> output.contains("\"leader\":\"" + node.name() + "\""))
        .findFirst()
        .orElseThrow(() -> new AssertionError(output));
  }

  @Test
  @Order(5)
  void keepsCertificateAndReportsDnsOutage() {
    String before = fingerprint(pi1, LabIngress.DOMAIN);
    dns.stop();
    runChecked("pcctl", "cert", "renew", WILDCARD);
    awaitRow(WILDCARD, "Failed", dns.address());
    awaitStatus("*.lab.test");
    assertEquals(before, fingerprint(pi1, LabIngress.DOMAIN));
    dns.restart();
    runChecked("pcctl", "cert", "renew", WILDCARD);
    Await.until(
        TIMEOUT, "a new certificate", () -> !fingerprint(pi1, LabIngress.DOMAIN).equals(before));
  }

  @Test
  @Order(6)
  void skipsValidationForMisdirectedDomain() {
    String unusedAddress = pi1.address().replaceFirst("[0-9]+$", "250");
    dns.setAddress(MISDIRECTED, unusedAddress);
    deploy("misdirected", MISDIRECTED);
    awaitRow(MISDIRECTED, "Failed", "resolves to " + unusedAddress, "nothing responds");
    awaitStatus("resolves to " + unusedAddress);
    assertTrue(run("pcctl", "events").contains("resolves to " + unusedAddress));
    assertFalse(
        pebble.logs().contains("http://" + MISDIRECTED), "Pebble must not attempt validation");
    dns.setAddress(MISDIRECTED, lab.node("pi2").address());
    runChecked("pcctl", "cert", "renew", MISDIRECTED);
    awaitRow(MISDIRECTED, "Valid");
    assertTrue(pebble.logs().contains("http://" + MISDIRECTED), "Pebble logs each validation");
    awaitServed(MISDIRECTED, pi1);
  }

  @Test
  @Order(7)
  void skipsOrderForUnresolvableDomain() {
    dns.addNameWithoutAddress(UNRESOLVABLE);
    deploy("nowhere", UNRESOLVABLE);
    awaitRow(UNRESOLVABLE, "Failed", "has no address in DNS");
    dns.setAddress(UNRESOLVABLE, lab.node("pi3").address());
    runChecked("pcctl", "cert", "renew", UNRESOLVABLE);
    awaitRow(UNRESOLVABLE, "Valid");
  }

  @Test
  @Order(8)
  void renewsAutomaticallyBeforeExpiry() {
    pebble.setValidity(VALIDITY);
    String old = fingerprint(pi1, LabIngress.DOMAIN);
    runChecked("pcctl", "cert", "renew", WILDCARD);
    Await.until(
        TIMEOUT,
        "a short-lived certificate",
        () -> !fingerprint(pi1, LabIngress.DOMAIN).equals(old));
    String before = fingerprint(pi1, LabIngress.DOMAIN);
    Await.until(
        VALIDITY,
        "renewal before expiry",
        () -> !fingerprint(pi1, LabIngress.DOMAIN).equals(before));
    awaitServed(LabIngress.DOMAIN, pi1);
  }
}
