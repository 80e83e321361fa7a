package org.personalcontainers.core.cert;

import java.time.Duration;

/** A node's certificate for Gluster and the certificate of the storage CA, in PEM. */
public record StorageCertificates(String node, String authority) {
  public static final Duration VALIDITY = Duration.ofDays(730);

  /** The leader renews a certificate this long before it expires. */
  public static final Duration RENEW_BEFORE = VALIDITY.dividedBy(2);
}
