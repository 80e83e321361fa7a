package org.personalcontainers.acme.dns;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.value.DomainName;
import org.shredzone.acme4j.toolbox.JSON;
import org.shredzone.acme4j.toolbox.JSONBuilder;

/** A zone hosted at DigitalOcean, updated through API v2. The token needs the domain:* scopes. */
public final class DigitalOceanZone implements WritableZone {
  private static final URI API = URI.create("https://api.digitalocean.com/v2/");

  /** The lowest TTL that DigitalOcean accepts. */
  private static final int TTL_SECONDS = 30;

  private final DomainName zone;
  private final DnsApiClient client;
  private final AuthoritativeServers nameServers;
  private final String recordsPath;

  public DigitalOceanZone(DomainName zone, DnsCredential token) throws IOException {
    this(zone, API, token, DnsApiClient.defaultSslContext(), AuthoritativeServers.forZone(zone));
  }

  /**
   * Creates a client for the given API endpoint.
   *
   * @param api the base URL of the API
   * @param nameServers the zone's authoritative name servers
   */
  public DigitalOceanZone(
      DomainName zone,
      URI api,
      DnsCredential token,
      SSLContext trust,
      AuthoritativeServers nameServers) {
    this.zone = zone;
    this.client =
        new DnsApiClient(
            api, token, trust, response -> response.get("message").map(JSON.Value::asString));
    this.nameServers = nameServers;
    this.recordsPath = "domains/" + zone + "/records";
  }

  @Override
  public void add(ChallengeRecord challenge) throws IOException, InterruptedException {
    if (findRecordIds(challenge).isEmpty()) {
      JSONBuilder record = new JSONBuilder();
      record.put("type", "TXT");
      record.put("name", challenge.nameIn(zone));
      record.put("data", challenge.text());
      record.put("ttl", TTL_SECONDS);
      client.post(recordsPath, record);
    }
  }

  @Override
  public void remove(ChallengeRecord challenge) throws IOException, InterruptedException {
    for (String id : findRecordIds(challenge)) {
      client.delete(recordsPath + "/" + id);
    }
  }

  @Override
  public boolean isPropagated(ChallengeRecord challenge) throws IOException {
    return nameServers.allServe(challenge);
  }

  private List<String> findRecordIds(ChallengeRecord challenge)
      throws IOException, InterruptedException {
    return find(challenge.name(), RecordType.TXT).stream()
        .filter(record -> record.get("data").asString().equals(challenge.text()))
        .map(record -> record.get("id").asString())
        .toList();
  }

  private List<JSON> find(String name, RecordType type) throws IOException, InterruptedException {
    return client
        .get(recordsPath + "?type=" + type + "&per_page=200&name=" + DnsApiClient.urlEncode(name))
        .get("domain_records")
        .asArray()
        .stream()
        .map(JSON.Value::asObject)
        .toList();
  }

  @Override
  public List<String> read(String name, RecordType type) throws IOException, InterruptedException {
    return find(name, type).stream().map(record -> record.get("data").asString()).toList();
  }

  @Override
  public void write(String name, RecordType type, String value)
      throws IOException, InterruptedException {
    String relative =
        name.equals(zone.value())
            ? "@"
            : name.substring(0, name.length() - zone.value().length() - 1);
    client.replace(
        recordsPath,
        find(name, type),
        new JSONBuilder()
            .put("type", type.name())
            .put("name", relative)
            .put("data", value)
            .put("ttl", TTL_SECONDS));
  }
}
