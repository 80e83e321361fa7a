package org.personalcontainers.core.spec;

import java.util.Base64;

/** The API token or TSIG key for updating a DNS zone. */
public record DnsCredential(String value) {
  private static final int MAX_LENGTH = 4096;

  public DnsCredential {
    value = value.strip();
    if (value.isEmpty()
        || value.length() > MAX_LENGTH
        || !value.chars().allMatch(DnsCredential::isPrintable)) {
      throw new IllegalArgumentException(
          "the value must be one line of printable ASCII characters without spaces");
    }
  }

  private static boolean isPrintable(int character) {
    return character > ' ' && character < 0x7f;
  }

  /** Decodes a TSIG key. Throws if the value is not base64. */
  public byte[] decodeBase64() {
    try {
      return Base64.getDecoder().decode(value);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("the value is not a base64-encoded key", e);
    }
  }

  @Override
  public String toString() {
    return "DnsCredential[***]";
  }
}
