package org.personalcontainers.acme.dns;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.acme.dns.WritableZone.RecordType;
import org.personalcontainers.core.acme.AddressUpdate;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.ClusterName;
import org.personalcontainers.core.spec.DomainName;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.status.DnsRecordState;

/** Updates address records. A TXT record beside each one names the cluster that created it. */
public record AddressUpdater(
    WritableZone zone, DomainName apex, ClusterName owner, IpAddress address) {
  /** Reads an {@link AddressUpdate} from stdin, and prints its result. */
  public static void main(String[] args) throws IOException, InterruptedException {
    AddressUpdate request = JsonCodec.of(AddressUpdate.class).read(System.in.readAllBytes());
    SortedMap<DomainName, DnsRecordState> states = new TreeMap<>();
    Optional<String> error = Optional.empty();
    try {
      var updater =
          new AddressUpdater(
              WritableZoneFactory.of(request.zone()),
              request.zone().zone(),
              request.owner(),
              request.address());
      for (DomainName name : request.names()) {
        states.put(name, updater.update(name.value(), request.adopted().contains(name)));
      }
    } catch (IOException e) {
      error = Optional.of(ExceptionMessages.of(e));
    }
    System.out.write(
        JsonCodec.of(AddressUpdate.Result.class).write(new AddressUpdate.Result(states, error)));
    System.out.flush();
  }

  public DnsRecordState update(String name, boolean adopted)
      throws IOException, InterruptedException {
    if (!zone.read(name, RecordType.CNAME).isEmpty()) {
      return DnsRecordState.ALIAS;
    }
    String marker = "_personal-containers." + name;
    List<String> addresses = zone.read(name, RecordType.A);
    if (!adopted && !zone.read(marker, RecordType.TXT).contains(owner.value())) {
      // A new record would override the user's wildcard, which may lead to a proxy or a tunnel.
      String wildcard = name.equals(apex.value()) ? name : name.replaceFirst("[^.]+", "*");
      if (addresses.isEmpty() && !zone.read(wildcard, RecordType.CNAME).isEmpty()) {
        return DnsRecordState.ALIAS;
      }
      if (!addresses.isEmpty() || !zone.read(wildcard, RecordType.A).isEmpty()) {
        return DnsRecordState.NOT_OWNED;
      }
      zone.write(marker, RecordType.TXT, owner.value());
    }
    if (!addresses.equals(List.of(address.value()))) {
      zone.write(name, RecordType.A, address.value());
    }
    return DnsRecordState.CURRENT;
  }
}
