package org.personalcontainers.manager.workload.certificates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.acme.AcmeRequest;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.UiRoute;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.encryption.StoreEncryption;
import org.personalcontainers.transport.identity.ClusterCa;

/** Tests certificate orders with an in-memory store, a fake ACME server and fake nodes. */
final class CertificateControllerTest {
  private static final CertificateDomain BLOG = new CertificateDomain("blog.example.org");

  private CertificateTestCluster cluster =
      new CertificateTestCluster(Optional.of(new EmailAddress("me@example.org")));
  private FakeAcmeServer server = new FakeAcmeServer(cluster);

  private void runPass() throws InterruptedException {
    try {
      cluster.controller(server).runPass();
    } catch (CertificatePassAbortedException e) {
      cluster.events.add("pass aborted: " + e.getMessage());
    }
  }

  private void issueCertificate() throws InterruptedException {
    cluster.deploy(BLOG.value());
    runPass();
    cluster.installBundles();
    runPass();
    cluster.installBundles();
  }

  private AcmeOrderRecord order() {
    return Optional.ofNullable(cluster.repository().orders().get(BLOG)).orElseThrow();
  }

  private CertificateRecord certificate() {
    return Optional.ofNullable(cluster.repository().certificates().get(BLOG)).orElseThrow();
  }

  @Test
  void routeToWebUiFollowsSpecAndManagers() throws InterruptedException {
    DocumentContent ca = DocumentContent.of(ClusterCa.create(new ClusterId("test")).pem());
    cluster
        .leader()
        .commit(
            1,
            List.of(
                new DocumentWrite.Put(new DocumentName("authority"), DocumentWrite.ABSENT, ca)));
    cluster.raftMembers.add(new NodeName("pi1"));
    cluster.setUi(IngressSpec.Ui.PUBLIC);
    runPass();
    UiRoute first = cluster.repository().bundle().ui().orElseThrow();
    assertEquals("[cluster.example.org]", cluster.repository().orders().keySet().toString());
    runPass();
    assertEquals(Optional.of(first), cluster.repository().uiRoute());

    cluster.raftMembers.add(new NodeName("pi2"));
    runPass();
    UiRoute second = cluster.repository().uiRoute().orElseThrow();
    assertEquals(cluster.raftMembers, second.managers().keySet());
    assertNotEquals(first.client().key(), second.client().key());
    assertEquals(
        Optional.of(cluster.repository().bundle().content()), cluster.state().certificateBundle());

    cluster.setUi(IngressSpec.Ui.OFF);
    runPass();
    assertEquals(Optional.empty(), cluster.repository().bundle().ui());
  }

  @Test
  void issuesCertificateOnceAllNodesHaveChallengeResponse() throws InterruptedException {
    cluster.deploy(BLOG.value());
    runPass();
    assertEquals(1, cluster.repository().bundle().keyAuthorizations().size());
    assertEquals(
        Optional.of(cluster.repository().bundle().content()), cluster.state().certificateBundle());
    cluster.installedBundles.put(new NodeName("pi1"), cluster.state().certificateBundle());
    runPass();
    assertEquals(
        0,
        server.count(AcmeRequest.FinalizeOrder.class),
        "pi2 does not have the challenge response yet");
    cluster.installBundles();
    runPass();
    assertEquals(Set.of(BLOG), cluster.repository().bundle().certificates().keySet());
    assertTrue(cluster.repository().bundle().keyAuthorizations().isEmpty());
    assertTrue(cluster.repository().orders().isEmpty());
    assertEquals(
        Optional.of(cluster.repository().bundle().content()), cluster.state().certificateBundle());
    runPass();
    assertEquals(2, server.requests.size());
  }

  @Test
  void stopsWaitingForNodeWithoutChallengeResponse() throws InterruptedException {
    cluster.deploy(BLOG.value());
    CertificateController controller = cluster.controller(server);
    controller.runPass();
    cluster.installedBundles.put(new NodeName("pi1"), cluster.state().certificateBundle());
    controller.runPass();
    cluster.advanceClock(Duration.ofMinutes(9));
    controller.runPass();
    assertEquals(0, server.count(AcmeRequest.FinalizeOrder.class));
    cluster.advanceClock(Duration.ofMinutes(2));
    controller.runPass();
    assertEquals(1, server.count(AcmeRequest.FinalizeOrder.class));
    assertTrue(
        cluster.events.toString().contains("could not be installed on pi2, pi3"),
        cluster.events::toString);
  }

  @Test
  void storesOrderBeforeContactingServer() throws InterruptedException {
    server.override =
        request -> {
          assertTrue(cluster.repository().orders().containsKey(BLOG));
          return Optional.empty();
        };
    issueCertificate();
    assertEquals(2, server.requests.size());
  }

  @Test
  void ordersNothingWithoutEmail() throws InterruptedException {
    cluster = new CertificateTestCluster(Optional.empty());
    server = new FakeAcmeServer(cluster);
    cluster.deploy(BLOG.value());
    runPass();
    assertEquals(List.of(), server.requests);
    assertEquals(Optional.empty(), cluster.state().certificateBundle());
  }

  @Test
  void backsOffExponentiallyAfterRejection() throws InterruptedException {
    server.override =
        request -> Optional.of(new AcmeResponse.Rejected("no such name", Optional.empty()));
    cluster.deploy(BLOG.value());
    runPass();
    assertEquals("no such name", order().lastFailure().orElseThrow().problem());
    cluster.advanceClock(Duration.ofMinutes(59));
    runPass();
    assertEquals(1, server.requests.size());
    cluster.advanceClock(Duration.ofMinutes(9));
    runPass();
    assertEquals(2, server.requests.size());
    cluster.advanceClock(Duration.ofMinutes(119));
    runPass();
    assertEquals(2, server.requests.size());
  }

  @Test
  void respectsRetryAfter() throws InterruptedException {
    server.override =
        request ->
            Optional.of(
                new AcmeResponse.Rejected(
                    "too many", Optional.of(cluster.now.plus(Duration.ofDays(3)))));
    cluster.deploy(BLOG.value());
    runPass();
    cluster.advanceClock(Duration.ofDays(2));
    runPass();
    assertEquals(1, server.requests.size());
  }

  @Test
  void capsRetryAfterAtEightDays() throws InterruptedException {
    Optional<Instant> nextYear = Optional.of(cluster.now.plus(Duration.ofDays(400)));
    server.override = request -> Optional.of(new AcmeResponse.Rejected("too many", nextYear));
    cluster.deploy(BLOG.value());
    runPass();
    cluster.advanceClock(Duration.ofDays(7));
    runPass();
    assertEquals(1, server.requests.size());
    cluster.advanceClock(Duration.ofDays(1));
    runPass();
    assertEquals(2, server.requests.size());
  }

  @Test
  void ignoresRetryTimeFromClockThatWasAhead() throws InterruptedException {
    server.override = request -> Optional.of(new AcmeResponse.Rejected("no", Optional.empty()));
    cluster.advanceClock(Duration.ofDays(365));
    cluster.deploy(BLOG.value());
    runPass();
    cluster.advanceClock(Duration.ofDays(-365));
    runPass();
    assertEquals(2, server.requests.size());
    runPass();
    assertEquals(2, server.requests.size());
  }

  @Test
  void retriesUnreachableServerWithinMinutes() throws InterruptedException {
    server.override = request -> Optional.of(new AcmeResponse.Inconclusive("no route"));
    cluster.deploy(BLOG.value());
    runPass();
    server.override = request -> Optional.empty();
    cluster.advanceClock(Duration.ofMinutes(2));
    runPass();
    cluster.installBundles();
    runPass();
    assertEquals(FakeAcmeServer.ISSUER, certificate().issuer());
  }

  @Test
  void newLeaderContinuesPlacedOrder() throws InterruptedException {
    cluster.deploy(BLOG.value());
    runPass();
    cluster.elect(CertificateTestCluster.SECOND);
    cluster.installBundles();
    runPass();
    assertEquals(FakeAcmeServer.ISSUER, certificate().issuer());
    assertEquals(1, server.count(AcmeRequest.CreateOrder.class));
  }

  @Test
  void newLeaderRepeatsOrderWithUnknownOutcome() throws InterruptedException {
    cluster.deploy(BLOG.value());
    server.override =
        request -> {
          cluster.elect(CertificateTestCluster.SECOND);
          return Optional.empty();
        };
    CertificateController old = cluster.controller(server);
    try {
      old.runPass();
    } catch (CertificatePassAbortedException expected) {
      cluster.events.add(String.valueOf(expected.getMessage()));
    }
    server.override = request -> Optional.empty();
    runPass();
    cluster.installBundles();
    runPass();
    assertEquals(FakeAcmeServer.ISSUER, certificate().issuer());
  }

  @Test
  void renewsWithNewKeyAtTwoThirdsOfLifetime() throws InterruptedException {
    issueCertificate();
    var before = certificate().certificate();
    cluster.advanceClock(Duration.ofDays(59));
    runPass();
    assertEquals(2, server.requests.size());
    cluster.advanceClock(Duration.ofDays(5));
    runPass();
    cluster.installBundles();
    runPass();
    assertEquals(4, server.requests.size());
    assertNotEquals(before.key(), certificate().certificate().key());
  }

  @Test
  void manualRenewalSkipsBackoff() throws InterruptedException {
    server.override = request -> Optional.of(new AcmeResponse.Rejected("no", Optional.empty()));
    cluster.deploy(BLOG.value());
    runPass();
    server.override = request -> Optional.empty();
    cluster.change(state -> ManualRenewal.of(BLOG, state, cluster.repository(), cluster.now));
    runPass();
    cluster.installBundles();
    runPass();
    assertEquals(FakeAcmeServer.ISSUER, certificate().issuer());
  }

  @Test
  void keepsUnusedCertificateUntilExpiryWithoutRenewal() throws InterruptedException {
    issueCertificate();
    cluster.deploy("other.example.org");
    cluster.advanceClock(Duration.ofDays(80));
    runPass();
    assertTrue(cluster.repository().certificates().containsKey(BLOG));
    assertFalse(cluster.repository().orders().containsKey(BLOG));
    cluster.advanceClock(Duration.ofDays(11));
    runPass();
    assertFalse(cluster.repository().certificates().containsKey(BLOG));
  }

  @Test
  void dropsUnusedOrderWithChallengeResponse() throws InterruptedException {
    cluster.deploy(BLOG.value());
    runPass();
    cluster.deploy("localhost");
    runPass();
    assertTrue(cluster.repository().orders().isEmpty());
    assertEquals(
        Optional.of(cluster.repository().bundle().content()), cluster.state().certificateBundle());
  }

  @Test
  void encryptsAllDocumentsWithPrivateKeys() throws InterruptedException {
    cluster.deploy(BLOG.value());
    runPass();
    assertEquals(2, countEncryptedKeys(), "the account key and the order key");
    cluster.installBundles();
    runPass();
    assertEquals(2, countEncryptedKeys(), "the account key and the certificate key");
  }

  private long countEncryptedKeys() {
    List<StoredDocument> keys =
        cluster.leader().all().values().stream()
            .filter(document -> document.content().text().contains("PRIVATE KEY"))
            .toList();
    keys.forEach(
        document -> assertTrue(StoreEncryption.encrypts(document.name()), document.toString()));
    return keys.size();
  }

  @Test
  void stateAndToStringContainNoPrivateKeys() throws InterruptedException {
    issueCertificate();
    ContentHash content = cluster.state().certificateBundle().orElseThrow();
    assertFalse(cluster.state().toString().contains("PRIVATE"));
    assertFalse(certificate().toString().contains("BEGIN PRIVATE"));
    assertEquals(64, content.value().length());
  }
}
