package org.personalcontainers.acme.dns;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.acme.dns.WritableZone.RecordType;
import org.personalcontainers.core.acme.AddressUpdate;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.DnsRecordState;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.IpAddress;

/** Updates address records. A TXT record beside each one names the cluster that created it. */
public record AddressUpdater(
    WritableZone zone, DomainName apex, ClusterName owner, IpAddress address) {
  private static final String MARKER = "_personal-containers.";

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
      if (request.dryRun()) {
        // No such record exists, but the provider checks the credential.
        updater.zone.remove(new ChallengeRecord(updater.apex, "credential-check"));
      }
      for (DomainName name :
          updater.zone.sharesRecords() ? List.of(updater.apex) : request.names()) {
        boolean adopted = request.adopted().contains(name);
        states.put(
            name,
            request.dryRun()
                ? updater.check(name.value(), adopted)
                : updater.update(name.value(), adopted));
      }
    } catch (IOException e) {
      error = Optional.of(ExceptionMessages.of(e));
    }
    System.out.write(
        JsonCodec.of(AddressUpdate.Result.class).write(new AddressUpdate.Result(states, error)));
    System.out.flush();
  }

  /** Points the name to the address, unless its record belongs to someone else. */
  public DnsRecordState update(String name, boolean adopted)
      throws IOException, InterruptedException {
    DnsRecordState state = check(name, adopted);
    if (state == DnsRecordState.CURRENT) {
      if (!adopted && !zone.sharesRecords() && !isMarked(name)) {
        zone.write(MARKER + name, RecordType.TXT, owner.value());
      }
      if (!hasAddress(name)) {
        zone.write(name, RecordType.A, address.value());
      }
    }
    return state;
  }

  /** Returns the state that an update would have. */
  private DnsRecordState check(String name, boolean adopted)
      throws IOException, InterruptedException {
    if (zone.sharesRecords()) {
      // The challenges need the only TXT record, so there is none for the owner.
      return adopted || hasAddress(name) ? DnsRecordState.CURRENT : DnsRecordState.NOT_OWNED;
    }
    if (!zone.read(name, RecordType.CNAME).isEmpty()) {
      return DnsRecordState.ALIAS;
    }
    if (adopted || isMarked(name)) {
      return DnsRecordState.CURRENT;
    }
    if (!zone.read(name, RecordType.A).isEmpty()) {
      return DnsRecordState.NOT_OWNED;
    }
    // A new record would override the user's wildcard, which may lead to a proxy or a tunnel.
    String wildcard = name.equals(apex.value()) ? name : name.replaceFirst("[^.]+", "*");
    if (!zone.read(wildcard, RecordType.CNAME).isEmpty()) {
      return DnsRecordState.ALIAS;
    }
    return zone.read(wildcard, RecordType.A).isEmpty()
        ? DnsRecordState.CURRENT
        : DnsRecordState.NOT_OWNED;
  }

  private boolean isMarked(String name) throws IOException, InterruptedException {
    return zone.read(MARKER + name, RecordType.TXT).contains(owner.value());
  }

  private boolean hasAddress(String name) throws IOException, InterruptedException {
    return zone.read(name, RecordType.A).equals(List.of(address.value()));
  }
}
