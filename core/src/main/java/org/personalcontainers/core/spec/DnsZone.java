package org.personalcontainers.core.spec;

import org.personalcontainers.core.value.SecretName;

/**
 * The provider and the credentials of a DNS zone.
 *
 * @param secret the cluster secret that contains the API token or TSIG key
 */
public record DnsZone(DnsProvider provider, SecretName secret) {}
