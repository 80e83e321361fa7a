package org.personalcontainers.core.value;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;

/** A CA certificate in PEM format. */
public record CaCertificate(String value) {
  private static final int MAX_LENGTH = 16 * 1024;

  public CaCertificate {
    value = value.strip() + "\n";
    if (value.length() > MAX_LENGTH
        || !value.startsWith("-----BEGIN CERTIFICATE-----\n")
        || !isSingleCertificate(value)) {
      throw new InvalidValueException(
          "invalid CA certificate",
          "use a multi-line YAML value (|) with the text from -----BEGIN CERTIFICATE----- to"
              + " -----END CERTIFICATE-----");
    }
  }

  private static boolean isSingleCertificate(String pem) {
    try {
      byte[] bytes = pem.getBytes(StandardCharsets.US_ASCII);
      return CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(bytes))
              .size()
          == 1;
    } catch (CertificateException e) {
      return false;
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
