package org.personalcontainers.core.acme;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.status.DnsRecordState;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.IpAddress;

/**
 * A request to point the address records of one zone to an address.
 *
 * @param adopted the names that the cluster may change although it did not create them
 * @param dryRun changes nothing, but checks that the provider accepts the credential
 */
public record AddressUpdate(
    SolverConfig.Dns zone,
    ClusterName owner,
    IpAddress address,
    List<DomainName> names,
    List<DomainName> adopted,
    boolean dryRun) {

  /** The response. It omits the names that an error has left unchecked. */
  public record Result(SortedMap<DomainName, DnsRecordState> names, Optional<String> error) {}
}
