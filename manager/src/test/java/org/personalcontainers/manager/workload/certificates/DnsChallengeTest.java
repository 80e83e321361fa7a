package org.personalcontainers.manager.workload.certificates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.acme.AcmeRequest;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.acme.SolverConfig;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.spec.DnsProvider;
import org.personalcontainers.core.spec.DnsSpec;
import org.personalcontainers.core.spec.DnsZone;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.IngressSpec.Challenge;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.secret.SecretRecord;

/** Tests DNS-01 orders with an in-memory store. */
final class DnsChallengeTest {
  private static final DomainName ZONE = new DomainName("example.org");
  private static final CertificateDomain WILDCARD = CertificateDomain.wildcard(ZONE);
  private static final CertificateDomain BLOG = new CertificateDomain("blog.example.org");
  private static final SecretName TOKEN = new SecretName("dns_token");

  private final CertificateTestCluster cluster = new CertificateTestCluster();
  private final FakeAcmeServer server = new FakeAcmeServer(cluster);

  private static Optional<DnsSpec> dns(DomainName... wildcards) {
    TreeMap<DomainName, DnsZone> zones = new TreeMap<>();
    zones.put(ZONE, new DnsZone(new DnsProvider.Cloudflare(), TOKEN));
    return Optional.of(new DnsSpec(zones, new TreeSet<>(List.of(wildcards))));
  }

  private void storeToken(String value) {
    String base64 = Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
    SecretRecord record =
        SecretRecord.of(
            base64, cluster.now, new Caller("me", UserRole.ADMIN, "local"), new Random(1));
    cluster.leader().commit(1, List.of(record.write(TOKEN, DocumentWrite.ABSENT)));
  }

  private void runPass() throws InterruptedException {
    cluster.controller(server).runPass();
  }

  /** Places and finalizes the due orders. */
  private void completeOrders() throws InterruptedException {
    runPass();
    cluster.installBundles();
    runPass();
  }

  private void rejectWildcard() {
    server.override =
        request ->
            request instanceof AcmeRequest.CreateOrder createOrder
                    && createOrder.name().equals(WILDCARD)
                ? Optional.of(new AcmeResponse.Rejected("no", Optional.empty()))
                : Optional.empty();
  }

  private String problem() {
    return cluster.repository().orders().values().stream()
        .flatMap(order -> order.lastFailure().stream())
        .map(AcmeOrderRecord.Failure::problem)
        .reduce("", String::concat);
  }

  @Test
  void ordersWildcardWithSecretWithoutInvolvingNodes() throws InterruptedException {
    cluster.setChallenge(Challenge.HTTP, dns(ZONE));
    storeToken("the-token\n");
    runPass();
    runPass();
    AcmeRequest.CreateOrder createOrder =
        assertInstanceOf(AcmeRequest.CreateOrder.class, server.requests.getFirst());
    assertEquals(WILDCARD, createOrder.name());
    assertEquals(Challenge.DNS, createOrder.challenge());
    AcmeRequest.FinalizeOrder finalizeOrder =
        assertInstanceOf(AcmeRequest.FinalizeOrder.class, server.requests.getLast());
    assertEquals(
        new SolverConfig.Dns(ZONE, new DnsProvider.Cloudflare(), new DnsCredential("the-token")),
        finalizeOrder.solver());
    assertEquals(Set.of(WILDCARD), cluster.repository().bundle().certificates().keySet());
    assertEquals(Set.of(WILDCARD), cluster.repository().certificates().keySet());
    assertEquals(
        Optional.of(cluster.repository().bundle().content()), cluster.state().certificateBundle());
  }

  @Test
  void ordersInternalNameOnlyWithDnsChallenge() throws InterruptedException {
    cluster.deploy(BLOG.value(), "traefik.http.routers.web.entrypoints: internal");
    runPass();
    assertTrue(server.requests.isEmpty());
    assertTrue(cluster.repository().orders().isEmpty());

    cluster.setChallenge(Challenge.HTTP, dns());
    storeToken("token");
    runPass();
    assertEquals(
        Challenge.DNS,
        assertInstanceOf(AcmeRequest.CreateOrder.class, server.requests.getFirst()).challenge());
  }

  @Test
  void ordersInternalNameWithHttpChallengeIfConfigured() throws InterruptedException {
    InternalIngress internal =
        new InternalIngress(Subnet.parse("10.12.0.1/32"), 8443, Challenge.HTTP);
    cluster.setInternal(internal);
    cluster.deploy(BLOG.value(), "traefik.http.routers.web.entrypoints: internal");
    runPass();
    assertEquals(
        Challenge.HTTP,
        assertInstanceOf(AcmeRequest.CreateOrder.class, server.requests.getFirst()).challenge());
  }

  @Test
  void doesNotOrderNameCoveredByWildcard() throws InterruptedException {
    cluster.setChallenge(Challenge.HTTP, dns(ZONE));
    storeToken("token");
    cluster.deploy("blog.example.org");
    runPass();
    runPass();
    assertEquals(Set.of(WILDCARD), cluster.repository().certificates().keySet());
    assertTrue(cluster.repository().orders().isEmpty());
    cluster.deploy("a.blog.example.org");
    runPass();
    assertEquals(
        Set.of(new CertificateDomain("a.blog.example.org")),
        cluster.repository().orders().keySet());
  }

  @Test
  void blockedWildcardDoesNotBlockOtherNames() throws InterruptedException {
    cluster.deploy(
        "blog.example.org`) || Host(`x.example.org",
        "traefik.http.routers.web.tls.domains[0].main: \"*.example.org\"");
    runPass();
    assertTrue(problem().contains("needs a DNS zone"), problem());
    assertEquals(3, cluster.repository().orders().size());
    assertEquals(2, server.requests.size());
  }

  @Test
  void renewsCertificateWhileWildcardSecretIsMissing() throws InterruptedException {
    cluster.deploy(BLOG.value());
    completeOrders();
    cluster.setChallenge(Challenge.HTTP, dns(ZONE));
    cluster.advanceClock(Duration.ofDays(64));
    runPass();
    assertTrue(problem().contains("pcctl secret set dns_token"), problem());
    completeOrders();
    assertEquals(
        Optional.of(cluster.now),
        Optional.ofNullable(cluster.repository().certificates().get(BLOG))
            .map(CertificateRecord::notBefore));
  }

  @Test
  void ordersOwnCertificateIfWildcardRenewalIsOverdue() throws InterruptedException {
    cluster.setChallenge(Challenge.HTTP, dns(ZONE));
    storeToken("token");
    cluster.deploy(BLOG.value());
    completeOrders();
    rejectWildcard();
    cluster.advanceClock(Duration.ofDays(70));
    completeOrders();
    assertEquals(Set.of(WILDCARD), cluster.repository().certificates().keySet());
    cluster.advanceClock(Duration.ofDays(6));
    completeOrders();
    assertEquals(Set.of(WILDCARD, BLOG), cluster.repository().bundle().certificates().keySet());
  }

  @Test
  void stagingWildcardDoesNotBlockOtherNames() throws InterruptedException {
    cluster.setChallenge(Challenge.HTTP, dns(ZONE));
    cluster.setAcmeServer(new IngressSpec.Acme.LetsEncryptStaging());
    storeToken("token");
    cluster.deploy(BLOG.value());
    completeOrders();
    assertEquals(Set.of(WILDCARD), cluster.repository().certificates().keySet());
    cluster.setAcmeServer(new IngressSpec.Acme.LetsEncrypt());
    rejectWildcard();
    completeOrders();
    completeOrders();
    assertEquals(Set.of(WILDCARD, BLOG), cluster.repository().certificates().keySet());
  }

  @Test
  void reportsMissingSecretOnceAndUsesItWhenSet() throws InterruptedException {
    cluster.setChallenge(Challenge.DNS, dns());
    cluster.deploy("blog.example.org");
    for (int check = 0; check < 3; check++) {
      runPass();
      cluster.advanceClock(Duration.ofMinutes(2));
    }
    assertTrue(problem().contains("pcctl secret set dns_token"), problem());
    assertEquals(1, cluster.events.size(), cluster.events::toString);
    assertEquals(List.of(), server.requests);
    storeToken("token");
    runPass();
    runPass();
    assertEquals(1, cluster.repository().certificates().size());
  }

  /** Each check writes to every manager's disk. */
  @Test
  void rechecksLastingProblemLessOften() throws InterruptedException {
    cluster.setChallenge(Challenge.DNS, dns());
    cluster.deploy("blog.example.org");
    CertificateController controller = cluster.controller(server);
    Set<Instant> checkTimes = new TreeSet<>();
    for (int minute = 0; minute < 24 * 60; minute++) {
      controller.runPass();
      cluster.repository().orders().values().stream()
          .flatMap(order -> order.lastFailure().stream())
          .forEach(failure -> checkTimes.add(failure.retryAt()));
      cluster.advanceClock(Duration.ofMinutes(1));
    }
    assertTrue(checkTimes.size() < 100, checkTimes.size() + " checks in a day");
    storeToken("token");
    cluster.advanceClock(Duration.ofHours(1));
    runPass();
    runPass();
    assertEquals(1, cluster.repository().certificates().size());
  }

  @Test
  void reportsInvalidSecretWithoutItsValue() throws InterruptedException {
    cluster.setChallenge(Challenge.DNS, dns());
    cluster.deploy("blog.example.org");
    storeToken("two\nlines");
    runPass();
    assertTrue(problem().contains("to set it again"), problem());
    assertFalse(problem().contains("lines\n"), problem());
    assertEquals(List.of(), server.requests);
  }

  @Test
  void requiresZoneForDnsChallenge() throws InterruptedException {
    cluster.setChallenge(Challenge.DNS, dns());
    storeToken("token");
    cluster.deploy("blog.example.net");
    runPass();
    assertTrue(
        problem().contains("add the zone that contains blog.example.net to ingress.zones"),
        problem());
    assertEquals(List.of(), server.requests);
  }

  @Test
  void secretDoesNotAppearInToString() throws InterruptedException {
    cluster.setChallenge(Challenge.DNS, dns(ZONE));
    storeToken("hunter2");
    runPass();
    runPass();
    assertEquals(2, server.requests.size());
    assertFalse(server.requests.toString().contains("hunter2"));
    assertFalse(cluster.state().toString().contains("hunter2"));
  }
}
