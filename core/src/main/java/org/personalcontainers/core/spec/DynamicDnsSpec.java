package org.personalcontainers.core.spec;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.StoredDefault;

/**
 * Keeps the public domains in the DNS zones at an address of the cluster.
 *
 * @param adopt further names, whose existing records the cluster may change
 * @param urlSecret the secret with a URL to request when the address changes
 * @param lookup the services that respond with their client's address; empty for the defaults
 */
public record DynamicDnsSpec(
    boolean enabled,
    List<DomainName> adopt,
    Optional<SecretName> urlSecret,
    List<URI> lookup,
    @StoredDefault("\"public\"") Address address) {
  /** The address to which the records point. */
  public enum Address {
    /** That of the router, as the lookup services see it. */
    PUBLIC,
    /** The floating address, or else that of the first ingress node. */
    LAN
  }

  public DynamicDnsSpec {
    adopt = List.copyOf(adopt);
    lookup = List.copyOf(lookup);
  }
}
