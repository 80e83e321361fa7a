package org.personalcontainers.acme.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.personalcontainers.core.value.DomainName;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedResolver;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Resolver;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/**
 * The authoritative name servers of a zone. They are queried directly, because a recursive resolver
 * can cache a negative response for an hour.
 */
public final class AuthoritativeServers {
  static final int PORT = 53;
  static final Duration TIMEOUT = Duration.ofSeconds(4);

  private final Name zone;
  private final Resolver resolver;
  private final int port;

  /**
   * Creates a client for the name servers of a zone.
   *
   * @param resolver the resolver for looking up the NS records
   * @param port the port of the name servers
   */
  public AuthoritativeServers(DomainName zone, Resolver resolver, int port) throws IOException {
    this.zone = Name.fromString(zone.value(), Name.root);
    this.resolver = resolver;
    this.port = port;
  }

  /** Finds the name servers through the system resolver. */
  static AuthoritativeServers forZone(DomainName zone) throws IOException {
    return new AuthoritativeServers(zone, systemResolver(), PORT);
  }

  static ExtendedResolver systemResolver() {
    ExtendedResolver system = new ExtendedResolver();
    system.setTimeout(TIMEOUT);
    return system;
  }

  /** Returns the name servers of the closest zone that contains the name. There may be none. */
  static AuthoritativeServers forName(DomainName name) throws IOException {
    Name zone = Name.fromString(name.value(), Name.root);
    while (zone.labels() > 2 && query(systemResolver(), zone, Type.NS).isEmpty()) {
      zone = new Name(zone, 1);
    }
    return new AuthoritativeServers(new DomainName(zone.toString(true)), systemResolver(), PORT);
  }

  /** Returns the addresses of a name according to the first server that responds. */
  Set<InetAddress> addresses(DomainName name) throws IOException {
    for (InetAddress server : addresses()) {
      try {
        return AddressLookup.of(server(server), Name.fromString(name.value(), Name.root));
      } catch (IOException unreachable) {
        // Try the next server.
      }
    }
    return Set.of();
  }

  /**
   * Returns whether all responding servers serve the record. If none responds, the resolver is
   * queried instead.
   */
  boolean allServe(ChallengeRecord challenge) throws IOException {
    Name recordName = Name.fromString(challenge.name(), Name.root);
    int responses = 0;
    for (InetAddress address : addresses()) {
      try {
        if (!serves(server(address), recordName, challenge.text())) {
          return false;
        }
        responses++;
      } catch (IOException unreachable) {
        // Ignore this server: one name server of a zone can be down for days.
      }
    }
    return responses > 0 || serves(resolver, recordName, challenge.text());
  }

  /**
   * Returns the records of a name. It tries two servers and then the resolver, because some routers
   * drop all queries to other name servers.
   */
  List<String> read(String name, int type) throws IOException {
    for (InetAddress address : addresses().stream().limit(2).toList()) {
      try {
        return values(server(address), name, type);
      } catch (IOException unreachable) {
        // Try the next server.
      }
    }
    return values(resolver, name, type);
  }

  static List<String> values(Resolver server, String name, int type) throws IOException {
    return query(server, Name.fromString(name, Name.root), type).stream()
        .filter(record -> record.getType() == type)
        .map(record -> record.rdataToString().replace("\"", ""))
        .toList();
  }

  private Resolver server(InetAddress address) {
    SimpleResolver server = new SimpleResolver(new InetSocketAddress(address, port));
    server.setTimeout(TIMEOUT);
    return server;
  }

  private Set<InetAddress> addresses() throws IOException {
    Set<InetAddress> all = new LinkedHashSet<>();
    for (Record record : query(resolver, zone, Type.NS)) {
      if (record instanceof NSRecord server) {
        all.addAll(find(server.getTarget()));
      }
    }
    return all;
  }

  /**
   * Falls back to the system resolver, because an authoritative-only server cannot resolve server
   * names in other zones.
   */
  private Collection<InetAddress> find(Name server) {
    try {
      Set<InetAddress> found = AddressLookup.of(resolver, server);
      return found.isEmpty() ? findBySystem(server) : found;
    } catch (IOException failure) {
      return findBySystem(server);
    }
  }

  private static List<InetAddress> findBySystem(Name server) {
    try {
      return List.of(InetAddress.getAllByName(server.toString(true)));
    } catch (UnknownHostException unknown) {
      // Treat the server as unreachable and rely on the others.
      return List.of();
    }
  }

  private static boolean serves(Resolver server, Name recordName, String text) throws IOException {
    return query(server, recordName, Type.TXT).stream()
        .filter(TXTRecord.class::isInstance)
        .map(TXTRecord.class::cast)
        .anyMatch(record -> String.join("", record.getStrings()).equals(text));
  }

  /** Returns the answer section. Throws if the server does not respond or returns an error. */
  static List<Record> query(Resolver server, Name recordName, int type) throws IOException {
    Message query = Message.newQuery(Record.newRecord(recordName, type, DClass.IN));
    query.getHeader().setFlag(Flags.RD);
    Message response = server.send(query);
    int code = response.getRcode();
    if (code != Rcode.NOERROR && code != Rcode.NXDOMAIN) {
      throw new IOException("name server returned " + Rcode.string(code) + " for " + recordName);
    }
    return response.getSection(Section.ANSWER);
  }
}
