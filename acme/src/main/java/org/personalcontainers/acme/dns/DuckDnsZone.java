package org.personalcontainers.acme.dns;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.spec.DnsProvider;
import org.personalcontainers.core.value.DomainName;
import org.xbill.DNS.Type;

/**
 * A name at DuckDNS. It has one address and one TXT record, which all names below it share. The API
 * can only write, so the records are read from the name servers.
 */
public final class DuckDnsZone implements WritableZone {
  private static final String API = "https://www.duckdns.org/update";
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int MAX_RESPONSE_BYTES = 64 * 1024;

  private final DomainName zone;
  private final DnsCredential token;
  private final AuthoritativeServers nameServers;

  public DuckDnsZone(DomainName zone, DnsCredential token) throws IOException {
    if (!DnsProvider.DuckDns.zoneOf(zone).equals(Optional.of(zone))) {
      throw new IOException("zone " + zone + " does not have the form NAME.duckdns.org");
    }
    this.zone = zone;
    this.token = token;
    this.nameServers = AuthoritativeServers.forZone(DnsProvider.DuckDns.PARENT);
  }

  @Override
  public boolean sharesRecords() {
    return true;
  }

  @Override
  public void add(ChallengeRecord challenge) throws IOException, InterruptedException {
    write(challenge.name(), RecordType.TXT, challenge.text());
  }

  /** Writes another text again, so that this checks the token like with any other provider. */
  @Override
  public void remove(ChallengeRecord challenge) throws IOException, InterruptedException {
    String current = String.join("", read(challenge.name(), RecordType.TXT));
    boolean isKept = !current.isEmpty() && !current.equals(challenge.text());
    update(isKept ? "txt=" + DnsApiClient.urlEncode(current) : "txt=none&clear=true");
  }

  @Override
  public boolean isPropagated(ChallengeRecord challenge) throws IOException {
    return nameServers.allServe(challenge);
  }

  @Override
  public List<String> read(String name, RecordType type) throws IOException {
    return nameServers.read(name, Type.value(type.name()));
  }

  @Override
  public void write(String name, RecordType type, String value)
      throws IOException, InterruptedException {
    String parameter =
        switch (type) {
          case A -> "ip=";
          case TXT -> "txt=";
          case CNAME -> throw new IOException("DuckDNS has no CNAME records");
        };
    update(parameter + DnsApiClient.urlEncode(value));
  }

  /** The URL contains the token, so no error quotes it or the response. */
  private void update(String parameters) throws IOException, InterruptedException {
    String name = zone.value().substring(0, zone.value().indexOf('.'));
    URI url =
        URI.create(
            "%s?domains=%s&token=%s&%s"
                .formatted(API, name, DnsApiClient.urlEncode(token.value()), parameters));
    HttpResponse<String> response;
    try (HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build()) {
      response =
          client.send(
              HttpRequest.newBuilder(url).timeout(TIMEOUT).build(),
              BodyHandlers.limiting(BodyHandlers.ofString(), MAX_RESPONSE_BYTES));
    } catch (IOException e) {
      throw new IOException("DuckDNS does not respond: " + ExceptionMessages.of(e));
    }
    if (response.body().startsWith("KO")) {
      throw new IOException("DuckDNS rejected the token, or its account has no name " + zone);
    }
    if (!response.body().startsWith("OK")) {
      throw new IOException(
          "DuckDNS sent an unknown response (HTTP " + response.statusCode() + ")");
    }
  }
}
