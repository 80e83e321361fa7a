package org.personalcontainers.core.api.cluster;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.status.DnsRecordState;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.IpAddress;

/**
 * The result of the last update of the DNS records.
 *
 * @param address the address of the records; empty if it is unknown, or if dynamic DNS is off
 */
public record DynamicDnsStatus(
    Optional<IpAddress> address, SortedMap<DomainName, DnsRecordState> names, List<String> errors) {
  public static final DynamicDnsStatus OFF =
      new DynamicDnsStatus(Optional.empty(), new TreeMap<>(), List.of());
}
