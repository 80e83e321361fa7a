package org.personalcontainers.transport.identity;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.ledger.ClusterId;

/** Tests creating, storing and loading keys and certificates. */
class TlsIdentityTest {
  @TempDir Path directory;

  private final TestCluster cluster = new TestCluster("3f1c-77");

  @Test
  void storesIdentityWithOwnerOnlyPermissions() throws IOException {
    Path home = directory.resolve("a/identity");
    assertEquals(Optional.empty(), TlsIdentity.load(home));
    TlsIdentity selfSigned = TlsIdentity.selfSigned("pi1");
    selfSigned.store(home);
    assertEquals("rwx------", permissions(home));
    assertEquals("rw-------", permissions(home.resolve("identity.pem")));
    assertEquals(selfSigned.pem(), TlsIdentity.load(home).orElseThrow().pem());
    TlsIdentity member = cluster.member(CertificateRole.AGENT, "pi1");
    member.store(home);
    assertEquals(member.pem(), TlsIdentity.load(home).orElseThrow().pem());
    try (var files = Files.list(home)) {
      assertEquals(List.of(home.resolve("identity.pem")), files.toList());
    }
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  @Test
  void failsOnCorruptFileWithoutReplacingIt() throws IOException {
    Files.writeString(directory.resolve("identity.pem"), "-----BEGIN nothing");
    assertThrows(IOException.class, () -> TlsIdentity.load(directory));
    Files.write(directory.resolve("identity.pem"), new byte[] {(byte) 0xff, 0});
    assertThrows(IOException.class, () -> TlsIdentity.load(directory));
    assertEquals(2, Files.size(directory.resolve("identity.pem")));
  }

  @Test
  void reportsClusterOnlyForMember() {
    TlsIdentity member = cluster.member(CertificateRole.AGENT, "pi1");
    assertEquals(Optional.of(new ClusterId("3f1c-77")), member.cluster());
    assertEquals(
        Optional.of(new RemotePeer.Certified(CertificateRole.AGENT, "pi1", member.fingerprint())),
        member.member());
    TlsIdentity pending = TlsIdentity.selfSigned("pi1");
    assertEquals(Optional.empty(), pending.cluster());
    assertEquals(Optional.empty(), pending.member());
  }

  @Test
  void rejectsCertificateOfOtherKeyOrCa() {
    TlsIdentity one = TlsIdentity.selfSigned("pi1");
    X509Certificate otherCertificate = cluster.member(CertificateRole.AGENT, "pi2").certificate();
    X509Certificate root = cluster.ca().certificate();
    assertThrows(
        InvalidCredentialException.class, () -> one.withCertificate(otherCertificate, root));
    X509Certificate own =
        cluster.ca().issue(one.publicKey(), CertificateRole.AGENT, "pi1", ClusterCa.NO_EXPIRY);
    X509Certificate wrongRoot = new TestCluster("3f1c-77").ca().certificate();
    assertThrows(InvalidCredentialException.class, () -> one.withCertificate(own, wrongRoot));
    assertEquals("pi1", one.withCertificate(own, root).member().orElseThrow().name());
  }

  /** A node's certificate cannot act as a CA. */
  @Test
  void rejectsMemberAsCa() {
    TlsIdentity member = cluster.member(CertificateRole.AGENT, "pi1");
    assertThrows(InvalidCredentialException.class, () -> ClusterCa.fromPem(member.pem()));
    assertThrows(
        InvalidCredentialException.class,
        () -> ClusterCa.fromPem(TlsIdentity.selfSigned("authority").pem()));
  }

  @Test
  void restoresCaFromPem() {
    ClusterCa restored = ClusterCa.fromPem(cluster.ca().pem());
    assertEquals(new ClusterId("3f1c-77"), restored.cluster());
    TlsIdentity selfSigned = TlsIdentity.selfSigned("x");
    X509Certificate certificate =
        restored.issue(
            selfSigned.publicKey(),
            CertificateRole.USER,
            "x",
            Instant.parse("2049-12-31T23:59:59Z"));
    TlsIdentity user = selfSigned.withCertificate(certificate, cluster.ca().certificate());
    assertEquals(CertificateRole.USER, user.member().orElseThrow().role());
  }

  @Test
  void issuesOnlyForValidNamesAndKeys() throws Exception {
    PublicKey key = TlsIdentity.selfSigned("x").publicKey();
    for (String name :
        List.of("", "Pi1", "pi1,OU=manager", "a.", "_a", "-a", "a".repeat(64), "ä", "a\n")) {
      assertThrows(IllegalArgumentException.class, () -> issue(key, name), name);
    }
    KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
    rsa.initialize(1024);
    assertThrows(
        InvalidCredentialException.class, () -> issue(rsa.generateKeyPair().getPublic(), "pi1"));
    KeyPairGenerator larger = KeyPairGenerator.getInstance("EC");
    larger.initialize(384);
    assertThrows(
        InvalidCredentialException.class, () -> issue(larger.generateKeyPair().getPublic(), "pi1"));
    for (String id : List.of("a b", "a,O=b", "", "a".repeat(64))) {
      assertThrows(IllegalArgumentException.class, () -> ClusterCa.create(new ClusterId(id)), id);
    }
  }

  private X509Certificate issue(PublicKey key, String name) {
    return cluster.ca().issue(key, CertificateRole.AGENT, name, ClusterCa.NO_EXPIRY);
  }

  @Test
  void setsSubjectAndExtensions() throws Exception {
    X509Certificate agent = cluster.member(CertificateRole.AGENT, "pi1").certificate();
    assertEquals("CN=pi1,OU=agent,O=3f1c-77", agent.getSubjectX500Principal().getName());
    assertEquals(List.of(List.of(2, "pi1")), List.copyOf(agent.getSubjectAlternativeNames()));
    assertEquals(-1, agent.getBasicConstraints());
    assertTrue(agent.getKeyUsage()[0]);
    assertFalse(agent.getKeyUsage()[5]);
    assertEquals(ClusterCa.NO_EXPIRY, agent.getNotAfter().toInstant());
    assertEquals(Instant.EPOCH, agent.getNotBefore().toInstant());
    X509Certificate user = cluster.member(CertificateRole.USER, "anna.smith").certificate();
    assertEquals(List.of("1.3.6.1.5.5.7.3.2"), user.getExtendedKeyUsage());
    assertNull(user.getSubjectAlternativeNames(), "a user certificate must have no DNS name");
    X509Certificate root = cluster.ca().certificate();
    assertEquals(0, root.getBasicConstraints());
    assertTrue(root.getKeyUsage()[5]);
    assertTrue(agent.getSerialNumber().signum() > 0);
    assertEquals(127, agent.getSerialNumber().bitLength());
  }

  /**
   * Strict verifiers, such as Python's, reject a certificate without an authority key identifier.
   */
  @Test
  void includesAuthorityKeyIdentifier() {
    byte[] issuer = cluster.ca().certificate().getExtensionValue("2.5.29.14");
    byte[] named =
        cluster.member(CertificateRole.AGENT, "pi1").certificate().getExtensionValue("2.5.29.35");
    assertArrayEquals(tail(issuer), tail(named));
  }

  private static byte[] tail(byte[] value) {
    return Arrays.copyOfRange(value, value.length - 20, value.length);
  }

  @Test
  void toStringHidesSecrets() {
    TlsIdentity identity = TlsIdentity.selfSigned("pi1");
    assertEquals(
        "CN=pi1, OU=unauthenticated, O=unauthenticated " + identity.fingerprint().shortened(),
        identity.toString());
    assertEquals("ClusterCa[3f1c-77]", cluster.ca().toString());
    assertEquals("TlsChannelBinding[***]", new TlsChannelBinding(new byte[] {1}).toString());
  }

  @Test
  void rereadsGroupFile() throws IOException {
    Path file = directory.resolve("group");
    UnixGroups groups = new UnixGroups(file);
    RemotePeer.LocalUser ann = new RemotePeer.LocalUser("ann", "users");
    assertFalse(groups.isMember(ann, "pcctl"));
    Files.writeString(file, "root:x:0:\npcctl:x:990:bob,joann,ann2\nann:x:7:ann\nbroken\n");
    assertFalse(groups.isMember(ann, "pcctl"));
    assertTrue(groups.isMember(ann, "users"));
    assertTrue(groups.isMember(new RemotePeer.LocalUser("bob", "users"), "pcctl"));
    Files.writeString(file, "pcctl:x:990:bob,ann\n");
    assertTrue(groups.isMember(ann, "pcctl"));
  }
}
