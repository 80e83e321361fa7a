package org.personalcontainers.transport.identity;

import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import org.personalcontainers.core.cert.StorageCertificates;
import org.personalcontainers.core.ledger.ClusterId;

/**
 * The certificate authority for Gluster, which signs only nodes. Gluster accepts every certificate
 * of its CA on the management port, so it must not trust the cluster CA, which also signs users.
 */
public final class StorageCa {
  private static final String KIND = "storage";

  private final CertificateSubject subject;
  private final KeyPair key;
  private Set<String> lastTrusted = Set.of();
  private String lastCaCertificate = "";

  private StorageCa(CertificateSubject subject, KeyPair key) {
    this.subject = subject;
    this.key = key;
  }

  public static StorageCa create(ClusterId cluster) {
    return new StorageCa(
        new CertificateSubject(cluster.value(), "storageca", "authority"), EcKeys.generate());
  }

  /** Parses the output of {@link #pem}. */
  public static StorageCa fromPem(String text) {
    TlsIdentity identity = TlsIdentity.fromPem(text);
    return new StorageCa(
        CertificateSubject.of(identity.certificate().getSubjectX500Principal()).orElseThrow(),
        new KeyPair(identity.publicKey(), identity.key()));
  }

  /** Returns the private key and a certificate in PEM. */
  public String pem() {
    return EcKeys.pem(key.getPrivate())
        + CertificatePemCodec.encode(X509Certificates.createCa(subject, key));
  }

  /**
   * Issues a node's certificate, and a CA certificate that permits only the trusted names. OpenSSL
   * enforces this for clients and servers, whereas Gluster checks a CRL only on the server.
   */
  public StorageCertificates issue(
      PublicKey nodeKey, String name, SortedSet<String> trusted, Instant notAfter) {
    if (!trusted.contains(name)) {
      throw new IllegalArgumentException(name + " is not one of the trusted names " + trusted);
    }
    var issuer = new X509Certificates.Issuer(subject, key.getPublic(), key.getPrivate());
    return new StorageCertificates(
        CertificatePemCodec.encode(
            X509Certificates.createMember(
                node(name), CertificateRole.AGENT, nodeKey, notAfter, issuer)),
        caCertificate(trusted));
  }

  /** When a node joins, all nodes get the same certificate, which grows with the cluster. */
  private synchronized String caCertificate(SortedSet<String> trusted) {
    if (!lastTrusted.equals(trusted)) {
      lastCaCertificate =
          CertificatePemCodec.encode(
              X509Certificates.createCa(subject, key, trusted.stream().map(this::node).toList()));
      lastTrusted = Set.copyOf(trusted);
    }
    return lastCaCertificate;
  }

  /** Returns the common name of a node's certificate. */
  public static Optional<String> commonName(X509Certificate certificate) {
    return CertificateSubject.of(certificate.getSubjectX500Principal())
        .filter(name -> name.kind().equals(KIND))
        .map(CertificateSubject::name);
  }

  private CertificateSubject node(String name) {
    return new CertificateSubject(subject.cluster(), KIND, name);
  }
}
