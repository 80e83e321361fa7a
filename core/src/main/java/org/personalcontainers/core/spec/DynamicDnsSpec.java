package org.personalcontainers.core.spec;

import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the public domains in the DNS zones at the cluster's public address.
 *
 * @param adopt further names, whose existing records the cluster may change
 * @param urlSecret the secret with a URL to request when the address changes
 * @param lookup the services that respond with their client's address; empty for the defaults
 */
public record DynamicDnsSpec(
    boolean enabled, List<DomainName> adopt, Optional<SecretName> urlSecret, List<URI> lookup) {
  public DynamicDnsSpec {
    adopt = List.copyOf(adopt);
    lookup = List.copyOf(lookup);
  }
}
