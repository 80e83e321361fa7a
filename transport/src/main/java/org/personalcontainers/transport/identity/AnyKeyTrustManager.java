package org.personalcontainers.transport.identity;

import java.security.cert.X509Certificate;
import java.util.Optional;

/** Accepts any certificate. The peer is authenticated after the handshake. */
final class AnyKeyTrustManager extends ChainTrustManager {
  private final Optional<X509Certificate> ca;

  AnyKeyTrustManager(Optional<X509Certificate> ca) {
    this.ca = ca;
  }

  /** If a server names no CA, a browser asks its user to choose from all their certificates. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return ca.stream().toArray(X509Certificate[]::new);
  }

  @Override
  void check(X509Certificate[] chain) {
    // TLS itself verifies that the peer has the private key.
  }
}
