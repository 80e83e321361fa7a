package org.personalcontainers.transport.identity;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Creates X.509 certificates (RFC 5280), signed with ECDSA and SHA-256. */
final class X509Certificates {
  /** A Raspberry Pi can boot with any date, so certificates are valid from 1970. */
  private static final Instant NOT_BEFORE = Instant.EPOCH;

  /** The value for "no expiration date" in RFC 5280, section 4.1.2.5. */
  static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");

  private static final int MAX_BYTES = 16 * 1024;
  private static final byte[] ECDSA_WITH_SHA256 =
      DerEncoder.sequence(DerEncoder.oid("1.2.840.10045.4.3.2"));
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
  private static final byte DIGITAL_SIGNATURE = (byte) 0x80;
  private static final byte KEY_CERT_SIGN = 0x04;

  private X509Certificates() {}

  /** The name and keys of the signer. */
  record Issuer(CertificateSubject subject, PublicKey key, PrivateKey signer) {
    @Override
    public String toString() {
      return subject.toString();
    }
  }

  static X509Certificate createCa(CertificateSubject subject, KeyPair key) {
    return createCa(subject, key, List.of());
  }

  /**
   * Creates a CA certificate. If subjects are given, it is valid only for those (name constraints).
   */
  static X509Certificate createCa(
      CertificateSubject subject, KeyPair key, List<CertificateSubject> permitted) {
    List<byte[]> extensions = new ArrayList<>();
    extensions.add(
        critical(
            "2.5.29.19",
            DerEncoder.sequence(DerEncoder.booleanTrue(), DerEncoder.integer(BigInteger.ZERO))));
    extensions.add(critical("2.5.29.15", DerEncoder.bits(2, KEY_CERT_SIGN)));
    extensions.add(extension("2.5.29.14", DerEncoder.octets(keyId(key.getPublic()))));
    if (!permitted.isEmpty()) {
      byte[][] subtrees =
          permitted.stream()
              .map(name -> DerEncoder.sequence(DerEncoder.explicit(4, name.der())))
              .toArray(byte[][]::new);
      extensions.add(critical("2.5.29.30", DerEncoder.sequence(DerEncoder.explicit(0, subtrees))));
    }
    Issuer issuer = new Issuer(subject, key.getPublic(), key.getPrivate());
    return create(subject, key.getPublic(), NO_EXPIRY, issuer, extensions);
  }

  static X509Certificate createMember(
      CertificateSubject subject,
      CertificateRole role,
      PublicKey key,
      Instant notAfter,
      Issuer issuer) {
    List<byte[]> extensions = tlsExtensions(subject, usages(role));
    extensions.add(extension("2.5.29.14", DerEncoder.octets(keyId(key))));
    extensions.add(
        extension("2.5.29.35", DerEncoder.sequence(DerEncoder.implicit(0, keyId(issuer.key())))));
    return create(subject, key, notAfter, issuer, extensions);
  }

  static X509Certificate createSelfSigned(CertificateSubject subject, KeyPair key) {
    Issuer issuer = new Issuer(subject, key.getPublic(), key.getPrivate());
    List<byte[]> extensions = tlsExtensions(subject, List.of(SERVER_AUTH, CLIENT_AUTH));
    return create(subject, key.getPublic(), NO_EXPIRY, issuer, extensions);
  }

  /** Any derivation is allowed (RFC 7093), because the id only helps to find the issuer. */
  private static byte[] keyId(PublicKey key) {
    return HexFormat.of().parseHex(KeyFingerprint.of(key).value().substring(0, 40));
  }

  static List<String> usages(CertificateRole role) {
    return switch (role) {
      case AGENT, MANAGER -> List.of(SERVER_AUTH, CLIENT_AUTH);
      case USER, METRICS, INGRESS -> List.of(CLIENT_AUTH);
    };
  }

  private static List<byte[]> tlsExtensions(CertificateSubject subject, List<String> usages) {
    byte[][] oids = usages.stream().map(DerEncoder::oid).toArray(byte[][]::new);
    List<byte[]> extensions = new ArrayList<>();
    extensions.add(critical("2.5.29.19", DerEncoder.sequence()));
    extensions.add(critical("2.5.29.15", DerEncoder.bits(7, DIGITAL_SIGNATURE)));
    extensions.add(extension("2.5.29.37", DerEncoder.sequence(oids)));
    if (usages.contains(SERVER_AUTH)) {
      // Only servers get a DNS name. A user name need not be a valid host name.
      extensions.add(extension("2.5.29.17", DerEncoder.sequence(dnsName(subject))));
    }
    return extensions;
  }

  private static byte[] dnsName(CertificateSubject subject) {
    return DerEncoder.implicit(2, subject.name().getBytes(StandardCharsets.US_ASCII));
  }

  private static byte[] extension(String oid, byte[] value) {
    return DerEncoder.sequence(DerEncoder.oid(oid), DerEncoder.octets(value));
  }

  private static byte[] critical(String oid, byte[] value) {
    return DerEncoder.sequence(
        DerEncoder.oid(oid), DerEncoder.booleanTrue(), DerEncoder.octets(value));
  }

  private static X509Certificate create(
      CertificateSubject subject,
      PublicKey key,
      Instant notAfter,
      Issuer issuer,
      List<byte[]> extensions) {
    List<byte[]> parts = new ArrayList<>();
    parts.add(DerEncoder.explicit(0, DerEncoder.integer(BigInteger.TWO)));
    parts.add(DerEncoder.integer(serial()));
    parts.add(ECDSA_WITH_SHA256);
    parts.add(issuer.subject().der());
    parts.add(DerEncoder.sequence(DerEncoder.time(NOT_BEFORE), DerEncoder.time(notAfter)));
    parts.add(subject.der());
    parts.add(key.getEncoded());
    parts.add(DerEncoder.explicit(3, DerEncoder.sequence(extensions.toArray(byte[][]::new))));
    return sign(DerEncoder.sequence(parts.toArray(byte[][]::new)), issuer.signer());
  }

  /** Returns a positive random 127-bit number, so that used serial numbers need not be stored. */
  private static BigInteger serial() {
    return new BigInteger(127, new SecureRandom()).setBit(126);
  }

  private static X509Certificate sign(byte[] content, PrivateKey signer) {
    try {
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(signer);
      signature.update(content);
      byte[] der =
          DerEncoder.sequence(content, ECDSA_WITH_SHA256, DerEncoder.bits(0, signature.sign()));
      // A storage CA that names more than about 170 nodes exceeds the limit for untrusted input.
      return parseAnySize(der);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot sign with ECDSA", e);
    }
  }

  static X509Certificate parse(byte[] der) throws CertificateException {
    if (der.length > MAX_BYTES) {
      throw new CertificateException("certificate is larger than " + MAX_BYTES + " bytes");
    }
    return parseAnySize(der);
  }

  private static X509Certificate parseAnySize(byte[] der) throws CertificateException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
  }
}
