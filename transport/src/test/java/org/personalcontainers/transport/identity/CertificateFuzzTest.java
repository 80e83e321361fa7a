package org.personalcontainers.transport.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.DictionaryEntries;
import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.provider.MethodSource;

/** Tampered certificates and PEM data must never authenticate a member or crash the parser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CertificateFuzzTest {
  private static final int ROUNDS = 3_000;

  private final TestCluster cluster = new TestCluster("c-1");
  private final TlsIdentity agent = cluster.member(CertificateRole.AGENT, "pi1");
  private final PeerAuthenticator authenticator = PeerAuthenticator.of(agent).orElseThrow();
  private final X509Certificate valid =
      cluster.member(CertificateRole.MANAGER, "pi2").certificate();

  @Test
  void rejectsTamperedCertificate() throws Exception {
    assertTrue(authenticator.authenticate(valid).isPresent());
    int parsed = 0;
    for (int seed = 0; seed < ROUNDS; seed++) {
      byte[] bytes = tamper(valid.getEncoded(), new Random(seed));
      try {
        X509Certificate certificate = X509Certificates.parse(bytes);
        parsed++;
        boolean same = isSame(certificate, valid);
        assertEquals(same, authenticator.authenticate(certificate).isPresent(), "seed " + seed);
      } catch (CertificateException e) {
        // The bytes are no longer a certificate.
      }
    }
    assertTrue(
        parsed > 0 && parsed < ROUNDS, parsed + " of " + ROUNDS + " were still certificates");
  }

  /** Compares as the JDK does, which ignores the unused bits of a signature. */
  private static boolean isSame(X509Certificate one, X509Certificate other)
      throws CertificateException {
    return Arrays.equals(one.getTBSCertificate(), other.getTBSCertificate())
        && Arrays.equals(one.getSignature(), other.getSignature());
  }

  private static byte[] tamper(byte[] valid, Random random) {
    byte[] bytes = valid.clone();
    int times = 1 + random.nextInt(3);
    for (int i = 0; i < times; i++) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
    }
    return random.nextInt(8) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes;
  }

  List<byte[]> certificates() throws CertificateException {
    return List.of(valid.getEncoded());
  }

  @MethodSource("certificates")
  @FuzzTest
  void fuzzesCertificates(byte[] bytes) {
    try {
      X509Certificate certificate = X509Certificates.parse(bytes);
      assertEquals(isSame(certificate, valid), authenticator.authenticate(certificate).isPresent());
    } catch (CertificateException _) {
      // The input is invalid.
    }
  }

  Stream<byte[]> identities() {
    return Stream.of(agent.pem()).map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @DictionaryEntries({
    "-----BEGIN ",
    "-----END ",
    "CERTIFICATE-----",
    "PRIVATE KEY-----",
    "\n",
    "=",
    "AAAA"
  })
  @MethodSource("identities")
  @FuzzTest
  void fuzzesPem(byte[] bytes) {
    try {
      TlsIdentity.fromPem(new String(bytes, StandardCharsets.ISO_8859_1));
    } catch (InvalidCredentialException _) {
      // The input is invalid.
    }
  }

  /** A forger can choose everything except the CA key. */
  @Test
  void rejectsForgedCertificate() {
    CertificateSubject caSubject = CertificateSubject.ca(cluster.ca().cluster());
    CertificateSubject target =
        CertificateSubject.member(cluster.ca().cluster(), CertificateRole.MANAGER, "pi2");
    TlsIdentity forger = TlsIdentity.selfSigned("pi2");
    X509Certificate selfSigned = forge(target, caSubject, forger.publicKey(), forger.key());
    X509Certificate signedByMember = forge(target, caSubject, forger.publicKey(), agent.key());
    assertEquals(Optional.empty(), authenticator.authenticate(selfSigned));
    assertEquals(Optional.empty(), authenticator.authenticate(signedByMember));
  }

  private X509Certificate forge(
      CertificateSubject subject, CertificateSubject issuer, PublicKey key, PrivateKey signer) {
    PublicKey caKey = cluster.ca().certificate().getPublicKey();
    return X509Certificates.createMember(
        subject,
        CertificateRole.MANAGER,
        key,
        ClusterCa.NO_EXPIRY,
        new X509Certificates.Issuer(issuer, caKey, signer));
  }

  /** Subjects with additional or different attributes are rejected, even if the CA signed them. */
  @Test
  void rejectsSubjectInOtherFormat() {
    assertEquals(Optional.empty(), subject("CN=pi2,OU=manager,O=c-1,C=DE"));
    assertEquals(Optional.empty(), subject("CN=pi2,OU=agent+OU=manager,O=c-1"));
    assertEquals(Optional.empty(), subject("OU=manager,CN=pi2,O=c-1"));
    assertEquals(Optional.empty(), subject("CN=pi2\\,OU=manager,O=c-1"));
    assertEquals(Optional.empty(), subject("CN=Pi2,OU=manager,O=c-1"));
    assertEquals(Optional.empty(), subject(""));
    assertEquals(
        Optional.of(CertificateRole.MANAGER),
        subject("CN=pi2,OU=manager,O=c-1").flatMap(CertificateSubject::role));
    assertEquals(
        Optional.empty(), subject("CN=pi2,OU=root,O=c-1").flatMap(CertificateSubject::role));
  }

  private static Optional<CertificateSubject> subject(String name) {
    return CertificateSubject.of(new javax.security.auth.x500.X500Principal(name));
  }

  @Test
  void rejectsOversizedInput() {
    assertThrows(CertificateException.class, () -> X509Certificates.parse(new byte[20_000]));
    assertThrows(InvalidCredentialException.class, () -> PemCodec.read("a".repeat(70_000)));
  }

  /** The year has two encodings, and the JDK must read both. */
  @Test
  void expiryTimesRoundTrip() {
    for (String time :
        List.of("1970-01-01T00:00:01Z", "2049-12-31T23:59:59Z", "2050-01-01T00:00:00Z")) {
      X509Certificate certificate =
          cluster.ca().issue(agent.publicKey(), CertificateRole.USER, "p", Instant.parse(time));
      assertEquals(Instant.parse(time), certificate.getNotAfter().toInstant());
    }
  }
}
