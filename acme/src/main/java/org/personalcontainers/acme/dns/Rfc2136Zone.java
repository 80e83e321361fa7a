package org.personalcontainers.acme.dns;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.value.DomainName;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/**
 * A zone on a self-hosted name server, changed by dynamic updates (RFC 2136) that are signed with a
 * TSIG key (RFC 8945).
 */
public final class Rfc2136Zone implements WritableZone {
  private static final long TTL_SECONDS = 60;

  private final Name zone;
  private final InetSocketAddress address;
  private final SimpleResolver server;
  private final AuthoritativeServers nameServers;

  /**
   * Creates a client for one zone.
   *
   * @param server the name server that accepts updates
   * @param algorithm for example hmac-sha256
   * @param key the name of the key on that server
   * @param secret the key in base64
   */
  public Rfc2136Zone(
      DomainName zone, InetSocketAddress server, String algorithm, String key, DnsCredential secret)
      throws IOException {
    this.zone = Name.fromString(zone.value(), Name.root);
    this.address = server;
    this.server = new SimpleResolver(server);
    this.server.setTimeout(AuthoritativeServers.TIMEOUT);
    this.server.setTSIGKey(tsigKey(algorithm, key, secret));
    SimpleResolver unsigned = new SimpleResolver(server);
    unsigned.setTimeout(AuthoritativeServers.TIMEOUT);
    this.nameServers = new AuthoritativeServers(zone, unsigned, server.getPort());
  }

  private static TSIG tsigKey(String algorithm, String key, DnsCredential secret)
      throws IOException {
    try {
      return new TSIG(
          Name.fromString(algorithm, Name.root),
          Name.fromString(key, Name.root),
          secret.decodeBase64());
    } catch (IllegalArgumentException e) {
      throw new IOException("the secret for TSIG key " + key + " is not valid base64", e);
    }
  }

  @Override
  public void add(ChallengeRecord challenge) throws IOException {
    Update update = new Update(zone);
    update.add(record(challenge));
    apply(update);
  }

  @Override
  public void remove(ChallengeRecord challenge) throws IOException {
    Update update = new Update(zone);
    update.delete(record(challenge));
    apply(update);
  }

  @Override
  public boolean isPropagated(ChallengeRecord challenge) throws IOException {
    return nameServers.allServe(challenge);
  }

  /** A query would also find a wildcard, but the prerequisite of an empty update does not. */
  @Override
  public List<String> read(String name, RecordType type) throws IOException {
    Name owner = Name.fromString(name, Name.root);
    int code = Type.value(type.name());
    Update probe = new Update(zone);
    probe.present(owner, code);
    Message response = send(probe);
    if (response.getRcode() == Rcode.NXRRSET && response.isVerified()) {
      return List.of();
    }
    check(response);
    return AuthoritativeServers.values(server, name, code);
  }

  @Override
  public void write(String name, RecordType type, String value) throws IOException {
    Update update = new Update(zone);
    update.replace(Name.fromString(name, Name.root), Type.value(type.name()), TTL_SECONDS, value);
    apply(update);
  }

  private static Record record(ChallengeRecord challenge) throws IOException {
    return new TXTRecord(
        Name.fromString(challenge.name(), Name.root), DClass.IN, TTL_SECONDS, challenge.text());
  }

  private void apply(Update update) throws IOException {
    check(send(update));
  }

  private void check(Message response) throws IOException {
    if (response.getRcode() != Rcode.NOERROR) {
      throw new IOException(
          "name server %s rejected the update of zone %s: %s"
              .formatted(address.getHostString(), zone.toString(true), reason(response)));
    }
    if (!response.isVerified()) {
      throw new IOException(
          "the response from name server "
              + address.getHostString()
              + " is not signed with the TSIG key");
    }
  }

  private Message send(Update update) throws IOException {
    try {
      return server.send(update);
    } catch (IOException e) {
      throw new IOException(
          "name server %s does not respond on port %d: %s"
              .formatted(address.getHostString(), address.getPort(), ExceptionMessages.of(e)),
          e);
    }
  }

  private static String reason(Message response) {
    String code = Rcode.string(response.getRcode());
    Optional<String> tsigError =
        Optional.ofNullable(response.getTSIG())
            .filter(signature -> signature.getError() != Rcode.NOERROR)
            .map(signature -> code + ", " + Rcode.TSIGstring(signature.getError()));
    return tsigError.orElseGet(() ->
        response.getRcode() == Rcode.NOTAUTH
            ? code + "; the server is not authoritative for the zone, or does not have the key"
            : code);
  }
}
