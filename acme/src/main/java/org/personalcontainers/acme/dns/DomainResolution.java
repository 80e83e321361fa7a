package org.personalcontainers.acme.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.personalcontainers.core.value.DomainName;
import org.xbill.DNS.ExtendedResolver;
import org.xbill.DNS.Name;

/** The result of resolving a domain. */
public sealed interface DomainResolution {
  record Resolved(Set<InetAddress> addresses) implements DomainResolution {
    public Resolved {
      addresses = new LinkedHashSet<>(addresses);
    }
  }

  /** The domain has no address. */
  record NoAddress() implements DomainResolution {}

  /** No name server responded. */
  record Unknown() implements DomainResolution {}

  /**
   * Resolves the name on this machine. If it has no address, the authoritative servers are queried
   * too, because resolvers can cache a negative response for an hour.
   */
  static DomainResolution of(DomainName name) {
    try {
      return new Resolved(new LinkedHashSet<>(List.of(InetAddress.getAllByName(name.value()))));
    } catch (UnknownHostException e) {
      return queryDns(name);
    }
  }

  private static DomainResolution queryDns(DomainName name) {
    try {
      ExtendedResolver system = AuthoritativeServers.systemResolver();
      Set<InetAddress> found = AddressLookup.of(system, Name.fromString(name.value(), Name.root));
      if (found.isEmpty()) {
        found = AuthoritativeServers.forName(name).addresses(name);
      }
      return found.isEmpty() ? new NoAddress() : new Resolved(found);
    } catch (IOException e) {
      return new Unknown();
    }
  }
}
