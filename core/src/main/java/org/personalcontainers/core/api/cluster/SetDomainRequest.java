package org.personalcontainers.core.api.cluster;

import java.util.Optional;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.spec.DnsProvider;
import org.personalcontainers.core.spec.DynamicDnsSpec;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.IpAddress;

/**
 * Makes a domain that of the cluster. An omitted value stays as it is in cluster.yml.
 *
 * @param provider can be omitted for a name at DuckDNS. Without a provider, the user creates the
 *     DNS records, and certificates need port 80
 * @param zone the provider's zone; by default, the last two labels of the domain
 * @param credential the provider's token or TSIG key
 * @param address to which the records point; lan for a cluster without dynamic DNS
 * @param overwrite whether to change records that the cluster did not create. A dry run only lists
 *     them
 */
public record SetDomainRequest(
    DomainName domain,
    Optional<DnsProvider> provider,
    Optional<DomainName> zone,
    Optional<DnsCredential> credential,
    Optional<EmailAddress> email,
    Optional<IpAddress> vip,
    Optional<DynamicDnsSpec.Address> address,
    boolean overwrite) {}
