package org.personalcontainers.agent.gluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.cert.StorageCertificates;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.EcKeys;
import org.personalcontainers.transport.identity.StorageCa;
import org.personalcontainers.transport.join.NodePublicKey;

class GlusterTlsConfigurerTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
  private static final String KEY = "/etc/ssl/glusterfs.key";
  private static final SortedSet<String> TRUSTED = new TreeSet<>(List.of("pi1.a", "pi2.b"));

  private final StorageCa ca = StorageCa.fromPem(StorageCa.create(new ClusterId("home")).pem());
  @TempDir Path root;
  private NodeFileSystem files;
  private GlusterTlsConfigurer tls;
  private Instant now = NOW;
  private int restartExitCode;

  @BeforeEach
  void setUp() {
    files = new NodeFileSystem(root);
    tls =
        new GlusterTlsConfigurer(
            files, (_, _, _) -> new CommandRunner.Exited(restartExitCode, "", ""), () -> now);
  }

  private DaemonResult install(Instant leaderTime) throws IOException {
    tls.createKey();
    PublicKey key = new NodePublicKey(tls.observe().key().orElseThrow()).key();
    return tls.install(
        ca.issue(key, "pi1.a", TRUSTED, leaderTime.plus(StorageCertificates.VALIDITY)), TRUSTED);
  }

  private StorageTlsStatus.Certificate certificate() throws IOException {
    return tls.observe().certificate().orElseThrow();
  }

  @Test
  void requestsRenewalAfterHalfOfTheValidity() throws IOException {
    install(NOW);
    assertEquals(
        new StorageTlsStatus.Certificate("pi1.a", TRUSTED, NOW.plus(Duration.ofDays(730)), false),
        certificate());

    now = NOW.plus(Duration.ofDays(366));
    assertTrue(certificate().renewalDue());
    assertEquals(new DaemonResult.Done(), install(now));
    assertFalse(certificate().renewalDue());
  }

  @Test
  void keepsValidCertificateIfLeaderClockIsBehind() throws IOException {
    assertInstanceOf(DaemonResult.Rejected.class, install(Instant.EPOCH));
    install(NOW);
    assertEquals(new DaemonResult.Done(), install(Instant.EPOCH));
    assertFalse(certificate().renewalDue());
  }

  @Test
  void doesNotOverwriteKeyOfOperator() throws IOException {
    files.write(KEY, "the operator's key");
    assertInstanceOf(DaemonResult.Rejected.class, tls.createKey());
    assertEquals(Optional.of("the operator's key"), files.read(KEY));
  }

  @Test
  void reportsPendingRestartUntilGlusterHasRestarted() throws IOException {
    restartExitCode = 1;
    assertThrows(IOException.class, () -> tls.setEnabled(true));
    assertEquals(StorageTlsStatus.Mode.RESTART_PENDING, tls.observe().mode());
    restartExitCode = 0;
    tls.setEnabled(true);
    assertEquals(StorageTlsStatus.Mode.ON, tls.observe().mode());
  }

  /** Gluster verifies certificates with OpenSSL. */
  @Test
  void opensslAcceptsOnlyTrustedNames() throws Exception {
    install(NOW);
    assertTrue(opensslAccepts("pi2.b"));
    assertFalse(opensslAccepts("pi2.c"));
    assertFalse(opensslAccepts("pi2.bb"));
  }

  private boolean opensslAccepts(String name) throws Exception {
    Instant never = ClusterCa.NO_EXPIRY;
    files.write(
        "/peer.pem",
        ca.issue(EcKeys.generate().getPublic(), name, new TreeSet<>(List.of(name)), never).node());
    return new ProcessBuilder("openssl", "verify", "-CAfile", "etc/ssl/glusterfs.ca", "peer.pem")
            .directory(root.toFile())
            .start()
            .waitFor()
        == 0;
  }
}
