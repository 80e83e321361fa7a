package org.personalcontainers.transport.identity;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.transport.disk.DurableFile;

/**
 * A private key with its certificate, which is either self-signed or issued by the cluster CA. The
 * key never leaves its machine.
 */
public final class TlsIdentity {
  private static final String FILE = "identity.pem";

  private final PrivateKey key;
  private final List<X509Certificate> chain;

  private TlsIdentity(PrivateKey key, List<X509Certificate> chain) {
    this.key = key;
    this.chain = List.copyOf(chain);
    validate();
  }

  private void validate() {
    try {
      if (!EcKeys.isPair(key, EcKeys.requireP256(certificate().getPublicKey()))) {
        throw new InvalidCredentialException("the certificate does not match the private key");
      }
      certificate().verify(chain.getLast().getPublicKey());
    } catch (GeneralSecurityException e) {
      throw new InvalidCredentialException("invalid certificate signature: " + e.getMessage(), e);
    }
  }

  /** Generates a new key with a self-signed certificate. */
  public static TlsIdentity selfSigned(String name) {
    KeyPair pair = EcKeys.generate();
    CertificateSubject subject = CertificateSubject.selfSigned(name);
    return new TlsIdentity(
        pair.getPrivate(), List.of(X509Certificates.createSelfSigned(subject, pair)));
  }

  /**
   * Returns the same key with a member certificate. Throws {@link InvalidCredentialException} if
   * the certificate is for another key.
   */
  public TlsIdentity withCertificate(X509Certificate certificate, X509Certificate ca) {
    TlsIdentity member = new TlsIdentity(key, List.of(certificate, ca));
    if (member.member().isEmpty()) {
      throw new InvalidCredentialException("not a cluster member certificate");
    }
    return member;
  }

  public X509Certificate certificate() {
    return chain.getFirst();
  }

  /** Returns the cluster CA certificate, or empty if the identity is self-signed. */
  public Optional<X509Certificate> caCertificate() {
    return chain.size() == 2 ? Optional.of(chain.getLast()) : Optional.empty();
  }

  public Optional<ClusterId> cluster() {
    return caCertificate()
        .flatMap(issuer -> CertificateSubject.of(issuer.getSubjectX500Principal()))
        .map(subject -> new ClusterId(subject.cluster()));
  }

  /** Returns this identity as other members authenticate it, or empty if it is self-signed. */
  public Optional<RemotePeer.Certified> member() {
    return PeerAuthenticator.of(this)
        .flatMap(authenticator -> authenticator.authenticate(certificate()));
  }

  public PublicKey publicKey() {
    return certificate().getPublicKey();
  }

  public KeyFingerprint fingerprint() {
    return KeyFingerprint.of(publicKey());
  }

  PrivateKey key() {
    return key;
  }

  List<X509Certificate> chain() {
    return chain;
  }

  /** Returns the private key and the certificates in PEM. */
  public String pem() {
    List<PemCodec.Block> blocks = new ArrayList<>();
    blocks.add(new PemCodec.Block(PemCodec.KEY, key.getEncoded()));
    chain.forEach(certificate -> blocks.add(PemCodec.of(certificate)));
    return PemCodec.write(blocks);
  }

  /** Returns only the private key in PEM. */
  public String keyPem() {
    return PemCodec.write(List.of(new PemCodec.Block(PemCodec.KEY, key.getEncoded())));
  }

  /**
   * Parses the output of {@link #pem}. Throws only {@link InvalidCredentialException} for invalid
   * input.
   */
  public static TlsIdentity fromPem(String text) {
    List<PemCodec.Block> blocks = PemCodec.read(text);
    if (blocks.size() < 2 || blocks.size() > 3 || !blocks.getFirst().label().equals(PemCodec.KEY)) {
      throw new InvalidCredentialException("expected a private key followed by its certificates");
    }
    try {
      List<X509Certificate> chain = new ArrayList<>();
      for (PemCodec.Block block : blocks.subList(1, blocks.size())) {
        chain.add(X509Certificates.parse(block.content()));
      }
      return new TlsIdentity(EcKeys.privateKey(blocks.getFirst().content()), chain);
    } catch (GeneralSecurityException e) {
      throw new InvalidCredentialException(
          "cannot parse the key or certificate: " + e.getMessage(), e);
    }
  }

  /** Writes the identity atomically and restricts the directory to its owner. */
  public void store(Path directory) throws IOException {
    Files.createDirectories(directory);
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    new DurableFile(file(directory)).write(pem().getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns the file that {@link #store} writes. */
  public static Path file(Path directory) {
    return directory.resolve(FILE);
  }

  /**
   * Returns empty if the file does not exist. An invalid file is an error and is never replaced.
   */
  public static Optional<TlsIdentity> load(Path directory) throws IOException {
    Path file = file(directory);
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(fromPem(Files.readString(file, StandardCharsets.US_ASCII)));
    } catch (InvalidCredentialException | java.nio.charset.CharacterCodingException e) {
      throw new IOException(
          file + ": " + e.getMessage() + "; restore the file, or delete it to join as a new node",
          e);
    }
  }

  @Override
  public String toString() {
    return certificate().getSubjectX500Principal() + " " + fingerprint().shortened();
  }
}
