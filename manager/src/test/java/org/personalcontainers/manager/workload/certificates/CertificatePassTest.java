package org.personalcontainers.manager.workload.certificates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.acme.AcmeRequest;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;

/** Tests orders and certificates when the ACME server changes or the number of names grows. */
final class CertificatePassTest {
  private static final CertificateDomain BLOG = new CertificateDomain("blog.example.org");
  private static final IngressSpec.Acme STAGING = new IngressSpec.Acme.LetsEncryptStaging();
  private static final IngressSpec.Acme PRODUCTION = new IngressSpec.Acme.LetsEncrypt();
  private static final URI PRODUCTION_URL =
      URI.create("https://acme-v02.api.letsencrypt.org/directory");
  private static final URI STAGING_URL =
      URI.create("https://acme-staging-v02.api.letsencrypt.org/directory");

  private final CertificateTestCluster cluster = new CertificateTestCluster();
  private final FakeAcmeServer server = new FakeAcmeServer(cluster);

  private void runPass() throws InterruptedException {
    cluster.controller(server).runPass();
  }

  private void issueCertificate() throws InterruptedException {
    cluster.deploy(BLOG.value());
    completeOrders();
  }

  /** Places and finalizes the due orders. */
  private void completeOrders() throws InterruptedException {
    runPass();
    cluster.installBundles();
    runPass();
  }

  private CertificateRecord certificate() {
    return Optional.ofNullable(cluster.repository().certificates().get(BLOG)).orElseThrow();
  }

  private AcmeOrderRecord order(CertificateDomain name) {
    return Optional.ofNullable(cluster.repository().orders().get(name)).orElseThrow();
  }

  private URI lastServer() {
    return server.requests.getLast().account().directory();
  }

  @Test
  void reordersStagingCertificatesFromProduction() throws InterruptedException {
    cluster.setAcmeServer(STAGING);
    issueCertificate();
    assertEquals(STAGING_URL, lastServer());
    cluster.setAcmeServer(PRODUCTION);
    runPass();
    assertEquals(Set.of(BLOG), cluster.repository().bundle().certificates().keySet());
    cluster.installBundles();
    runPass();
    assertEquals(PRODUCTION_URL, lastServer());
    assertEquals(Set.of(), cluster.repository().orders().keySet());
    runPass();
    assertEquals(4, server.requests.size());
  }

  @Test
  void switchToStagingKeepsExistingCertificates() throws InterruptedException {
    issueCertificate();
    cluster.setAcmeServer(STAGING);
    runPass();
    assertEquals(2, server.requests.size());
    cluster.deploy("new.example.org");
    runPass();
    assertEquals(3, server.requests.size());
    assertEquals(STAGING_URL, lastServer());
  }

  @Test
  void switchBackToProductionKeepsTrustedCertificates() throws InterruptedException {
    issueCertificate();
    cluster.setAcmeServer(STAGING);
    runPass();
    cluster.setAcmeServer(PRODUCTION);
    runPass();
    assertEquals(2, server.requests.size());
  }

  @Test
  void reordersPrivateCaCertificatesAfterStaging() throws InterruptedException {
    cluster.setAcmeServer(
        new IngressSpec.Acme.Directory(URI.create("https://ca.example.org/acme")));
    issueCertificate();
    cluster.setAcmeServer(STAGING);
    runPass();
    cluster.setAcmeServer(PRODUCTION);
    runPass();
    assertEquals(3, server.requests.size());
    assertEquals(PRODUCTION_URL, lastServer());
  }

  /** A renewal was rejected, and the operator switches to staging to debug it. */
  private void switchToStagingAfterRejection() throws InterruptedException {
    issueCertificate();
    cluster.advanceClock(Duration.ofDays(64));
    server.override = request -> Optional.of(new AcmeResponse.Rejected("no", Optional.empty()));
    runPass();
    server.override = request -> Optional.empty();
    cluster.setAcmeServer(STAGING);
    completeOrders();
    assertEquals(STAGING_URL, lastServer());
  }

  @Test
  void stagingCertificateDoesNotReplaceTrustedOne() throws InterruptedException {
    switchToStagingAfterRejection();
    assertEquals(FakeAcmeServer.ISSUER, certificate().issuer());
    String problem = order(BLOG).lastFailure().orElseThrow().problem();
    assertTrue(problem.contains("the staging order succeeded"), problem);
    runPass();
    assertEquals(5, server.requests.size(), "the order must not be repeated within a day");
    cluster.setAcmeServer(PRODUCTION);
    completeOrders();
    assertEquals(cluster.now, certificate().notBefore());
    assertEquals(Set.of(), cluster.repository().orders().keySet());
  }

  @Test
  void stagingCertificateReplacesExpiredOne() throws InterruptedException {
    switchToStagingAfterRejection();
    cluster.advanceClock(Duration.ofDays(27));
    completeOrders();
    assertTrue(certificate().issuer().contains("(STAGING)"), certificate()::issuer);
  }

  @Test
  void restartsOrderAfterServerChange() throws InterruptedException {
    cluster.deploy(BLOG.value());
    runPass();
    cluster.installBundles();
    cluster.setAcmeServer(STAGING);
    runPass();
    assertEquals(2, server.count(AcmeRequest.CreateOrder.class));
    assertEquals(0, server.count(AcmeRequest.FinalizeOrder.class));
  }

  /** No problem is reported until the wait for the nodes times out. */
  private AcmeOrderRecord waitUntilBlocked(CertificateController controller)
      throws InterruptedException {
    controller.runPass();
    cluster.advanceClock(Duration.ofMinutes(9));
    controller.runPass();
    assertEquals(Optional.empty(), order(BLOG).lastFailure());
    cluster.advanceClock(Duration.ofMinutes(2));
    controller.runPass();
    assertTrue(order(BLOG).remainingBackoff(cluster.now).isPresent(), "the order is backing off");
    return order(BLOG);
  }

  @Test
  void blocksOrderIfNoIngressNodeIsReachable() throws InterruptedException {
    cluster.deploy(BLOG.value());
    CertificateController controller = cluster.controller(server);
    controller.runPass();
    cluster.installedBundles.clear();
    assertEquals(
        "no ingress node is reachable",
        waitUntilBlocked(controller).lastFailure().orElseThrow().problem());
    cluster.installedBundles.put(new NodeName("pi1"), cluster.state().certificateBundle());
    cluster.advanceClock(CertificateSchedule.MIN_RECHECK_DELAY);
    controller.runPass();
    assertEquals(1, server.count(AcmeRequest.CreateOrder.class));
    assertEquals(cluster.now, certificate().notBefore());
  }

  @Test
  void blocksOrderIfNoNodeInstallsChallengeResponse() throws InterruptedException {
    cluster.deploy(BLOG.value());
    CertificateController controller = cluster.controller(server);
    controller.runPass();
    String problem = waitUntilBlocked(controller).lastFailure().orElseThrow().problem();
    assertTrue(
        problem.startsWith("the challenge response could not be installed on pi1, pi2, pi3"),
        problem);
  }

  private void deployNames(int names) {
    cluster.deploy(
        IntStream.range(0, names)
            .mapToObj(number -> "n%03d.example.org".formatted(number))
            .collect(Collectors.joining("`) || Host(`")));
  }

  /** Each issued certificate changes the bundle. */
  @Test
  void queuedOrdersDoNotTimeOut() throws InterruptedException {
    deployNames(20);
    CertificateController controller = cluster.controller(server);
    for (int minute = 0; minute <= 20; minute++) {
      controller.runPass();
      assertTrue(
          cluster.repository().orders().values().stream().noneMatch(AcmeOrderRecord::hasFailed),
          cluster.events::toString);
      cluster.installBundles();
      cluster.advanceClock(Duration.ofMinutes(1));
    }
    assertEquals(20, cluster.repository().certificates().size());
  }

  @Test
  void failedAttemptDoesNotOverwriteConcurrentRenewal() throws InterruptedException {
    cluster.deploy(BLOG.value());
    server.override =
        request -> {
          cluster.change(state -> ManualRenewal.of(BLOG, state, cluster.repository(), cluster.now));
          return Optional.of(new AcmeResponse.Rejected("no", Optional.empty()));
        };
    assertThrows(CertificatePassAbortedException.class, this::runPass);
    assertEquals(Optional.empty(), order(BLOG).lastFailure());
  }

  @Test
  void ordersHundredNamesAndBlocksTheNext() throws InterruptedException {
    deployNames(CertificatePlanner.MAX_CERTIFICATES + 1);
    runPass();
    assertEquals(CertificatePlanner.MAX_CERTIFICATES, server.count(AcmeRequest.CreateOrder.class));
    AcmeOrderRecord last = order(new CertificateDomain("n100.example.org"));
    String problem = last.lastFailure().orElseThrow().problem();
    assertTrue(problem.contains("more than 100 names"), problem);
    assertTrue(last.remainingBackoff(cluster.now).isPresent(), "the order is backing off");
    cluster.setAcmeServer(STAGING);
    runPass();
    assertEquals(
        2 * CertificatePlanner.MAX_CERTIFICATES, server.count(AcmeRequest.CreateOrder.class));
  }

  @Test
  void earlierFailuresDoNotIncreaseRejectionBackoff() throws InterruptedException {
    cluster.deploy(BLOG.value());
    server.override = request -> Optional.of(new AcmeResponse.Inconclusive("DNS lookup failed"));
    for (int attempt = 0; attempt < 12; attempt++) {
      runPass();
      cluster.advanceClock(Duration.ofHours(2));
    }
    server.override = request -> Optional.of(new AcmeResponse.Rejected("no", Optional.empty()));
    runPass();
    Instant next = order(BLOG).lastFailure().orElseThrow().retryAt();
    assertTrue(next.isBefore(cluster.now.plus(Duration.ofMinutes(70))), next::toString);
  }

  /** After an upgrade, the same documents may produce a different bundle. */
  @Test
  void refreshesOutdatedBundleHash() throws InterruptedException {
    issueCertificate();
    ContentHash other = ContentHash.of("something else".getBytes(StandardCharsets.UTF_8));
    cluster.change(state ->
        new StateChangeRequest.Proposal.Accepted(state.withCertificateBundle(other), List.of()));
    runPass();
    assertEquals(
        Optional.of(cluster.repository().bundle().content()), cluster.state().certificateBundle());
  }
}
