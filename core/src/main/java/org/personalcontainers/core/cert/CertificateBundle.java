package org.personalcontainers.core.cert;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The certificates and challenge responses that every ingress node must have.
 *
 * @param certificates the certificates by name
 * @param keyAuthorizations the HTTP-01 challenge responses by token
 * @param ui empty if the ingress does not serve the web UI
 */
public record CertificateBundle(
    SortedMap<CertificateDomain, TlsCertificate> certificates,
    SortedMap<ChallengeToken, String> keyAuthorizations,
    Optional<UiRoute> ui) {
  private static final int MAX_KEY_AUTHORIZATION_LENGTH = 300;

  public CertificateBundle {
    certificates = SortedCopies.copy(certificates);
    keyAuthorizations = SortedCopies.copy(keyAuthorizations);
    if (keyAuthorizations.values().stream()
        .anyMatch(keyAuthorization -> keyAuthorization.length() > MAX_KEY_AUTHORIZATION_LENGTH)) {
      throw new IllegalArgumentException(
          "challenge response is longer than " + MAX_KEY_AUTHORIZATION_LENGTH + " characters");
    }
  }

  /** Creates a bundle without a route to the web UI. */
  public CertificateBundle(
      SortedMap<CertificateDomain, TlsCertificate> certificates,
      SortedMap<ChallengeToken, String> keyAuthorizations) {
    this(certificates, keyAuthorizations, Optional.empty());
  }

  public static CertificateBundle none() {
    return new CertificateBundle(Collections.emptySortedMap(), Collections.emptySortedMap());
  }

  /** Returns the bundle without the temporary challenge responses. */
  public CertificateBundle withoutChallenges() {
    return new CertificateBundle(certificates, Collections.emptySortedMap(), ui);
  }

  /** Returns a hash that identifies the bundle and reveals nothing about the keys. */
  public ContentHash content() {
    StringBuilder all = new StringBuilder();
    certificates.forEach((name, certificate) ->
        all.append(name)
            .append('\n')
            .append(ContentHash.of(certificate.chain()).value())
            .append(ContentHash.of(certificate.key().value()).value())
            .append('\n'));
    keyAuthorizations.forEach((token, keyAuthorization) ->
        all.append(token).append('=').append(keyAuthorization).append('\n'));
    ui.ifPresent(route -> all.append(route.content().value()));
    return ContentHash.of(all.toString());
  }

  @Override
  public String toString() {
    return "CertificateBundle" + certificates.keySet();
  }
}
