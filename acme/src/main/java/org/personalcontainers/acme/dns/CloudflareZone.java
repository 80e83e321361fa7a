package org.personalcontainers.acme.dns;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.value.DomainName;
import org.shredzone.acme4j.toolbox.JSON;
import org.shredzone.acme4j.toolbox.JSONBuilder;

/**
 * A zone hosted at Cloudflare, updated through API v4. The token needs the Zone:Read and DNS:Edit
 * permissions.
 */
public final class CloudflareZone implements WritableZone {
  private static final URI API = URI.create("https://api.cloudflare.com/client/v4/");

  /** The lowest TTL that all Cloudflare plans accept. */
  private static final int TTL_SECONDS = 60;

  private final DomainName zone;
  private final DnsApiClient client;
  private final AuthoritativeServers nameServers;

  public CloudflareZone(DomainName zone, DnsCredential token) throws IOException {
    this(zone, API, token, DnsApiClient.defaultSslContext(), AuthoritativeServers.forZone(zone));
  }

  /**
   * Creates a client for the given API endpoint.
   *
   * @param api the base URL of the API
   * @param nameServers the zone's authoritative name servers
   */
  public CloudflareZone(
      DomainName zone,
      URI api,
      DnsCredential token,
      SSLContext trust,
      AuthoritativeServers nameServers) {
    this.zone = zone;
    this.client = new DnsApiClient(api, token, trust, CloudflareZone::errorMessage);
    this.nameServers = nameServers;
  }

  private static Optional<String> errorMessage(JSON response) {
    boolean success = response.get("success").map(JSON.Value::asBoolean).orElse(false);
    return success
        ? Optional.empty()
        : Optional.of(
                response.get("errors").asArray().stream()
                    .map(error -> error.asObject().get("message").asString())
                    .collect(Collectors.joining("; ")))
            .filter(text -> !text.isEmpty())
            .or(() -> Optional.of("no reason given"));
  }

  @Override
  public void add(ChallengeRecord challenge) throws IOException, InterruptedException {
    String records = recordsPath();
    if (findRecordIds(records, challenge).isEmpty()) {
      JSONBuilder record = new JSONBuilder();
      record.put("type", "TXT");
      record.put("name", challenge.name());
      record.put("content", quoted(challenge));
      record.put("ttl", TTL_SECONDS);
      client.post(records, record);
    }
  }

  @Override
  public void remove(ChallengeRecord challenge) throws IOException, InterruptedException {
    String records = recordsPath();
    for (String id : findRecordIds(records, challenge)) {
      client.delete(records + "/" + id);
    }
  }

  @Override
  public boolean isPropagated(ChallengeRecord challenge) throws IOException {
    return nameServers.allServe(challenge);
  }

  private String recordsPath() throws IOException, InterruptedException {
    return client
        .get("zones?name=" + DnsApiClient.urlEncode(zone.value()))
        .get("result")
        .asArray()
        .stream()
        .findFirst()
        .map(match -> "zones/" + match.asObject().get("id").asString() + "/dns_records")
        .orElseThrow(() ->
            new IOException(
                "Cloudflare zone "
                    + zone
                    + " does not exist, or the API token has no access to it"));
  }

  private List<String> findRecordIds(String records, ChallengeRecord challenge)
      throws IOException, InterruptedException {
    return find(records, challenge.name(), RecordType.TXT).stream()
        .filter(record -> matches(challenge, record.get("content").asString()))
        .map(record -> record.get("id").asString())
        .toList();
  }

  /** Cloudflare stores TXT content in quotes, as in a zone file. Older records have no quotes. */
  private static boolean matches(ChallengeRecord challenge, String content) {
    return content.equals(quoted(challenge)) || content.equals(challenge.text());
  }

  private static String quoted(ChallengeRecord challenge) {
    return '"' + challenge.text() + '"';
  }

  private List<JSON> find(String records, String name, RecordType type)
      throws IOException, InterruptedException {
    return client
        .get(records + "?type=" + type + "&per_page=100&name=" + DnsApiClient.urlEncode(name))
        .get("result")
        .asArray()
        .stream()
        .map(JSON.Value::asObject)
        .toList();
  }

  @Override
  public List<String> read(String name, RecordType type) throws IOException, InterruptedException {
    return find(recordsPath(), name, type).stream()
        .map(record -> record.get("content").asString().replace("\"", ""))
        .toList();
  }

  @Override
  public void write(String name, RecordType type, String value)
      throws IOException, InterruptedException {
    String records = recordsPath();
    client.replace(
        records,
        find(records, name, type),
        new JSONBuilder()
            .put("type", type.name())
            .put("name", name)
            .put("content", type == RecordType.TXT ? '"' + value + '"' : value)
            .put("ttl", TTL_SECONDS));
  }
}
