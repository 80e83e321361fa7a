package org.personalcontainers.lab.contract;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.personalcontainers.acme.dns.AuthoritativeServers;
import org.personalcontainers.acme.dns.CloudflareZone;
import org.personalcontainers.acme.dns.WritableZone;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.value.DomainName;
import org.xbill.DNS.SimpleResolver;

/** Runs the zone contract against a fake of Cloudflare's documented API. See {@link FakeDnsApi}. */
class CloudflareContractTest extends ZoneContract {
  private final FakeCloudflare api = new FakeCloudflare();
  private final FakeNameServer nameServer = new FakeNameServer(api::txtRecords);

  CloudflareContractTest() throws IOException, GeneralSecurityException {}

  private static final class FakeCloudflare extends FakeDnsApi {
    private static final String ID = "023e105f4ecef8ad9ca31a8372d0c353";
    private static final String RECORDS = "/client/v4/zones/" + ID + "/dns_records";

    FakeCloudflare() throws IOException, GeneralSecurityException {}

    @Override
    ApiResponse unauthorized() {
      return error(403, 9109, "Invalid access token");
    }

    private static ApiResponse error(int status, int code, String message) {
      return new ApiResponse(
          status,
          "{\"success\":false,\"errors\":[{\"code\":%d,\"message\":\"%s\"}],\"messages\":[],\"result\":null}"
              .formatted(code, message));
    }

    private static ApiResponse result(String json) {
      return new ApiResponse(
          200, "{\"success\":true,\"errors\":[],\"messages\":[],\"result\":" + json + "}");
    }

    @Override
    ApiResponse handle(ApiRequest request) {
      String name = request.query().getOrDefault("name", "");
      return switch (request.method() + " " + request.path().replaceFirst("s/[0-9]+$", "s/")) {
        case "GET /client/v4/zones" ->
            result(
                name.equals(ZONE.value())
                    ? "[{\"id\":\"%s\",\"name\":\"%s\"}]".formatted(ID, ZONE)
                    : "[]");
        case "GET " + RECORDS ->
            result(listAsJson(request, "{\"id\":\"%d\",\"type\":\"TXT\",\"content\":\"%s\"}"));
        case "POST " + RECORDS -> add(request);
        case "PATCH " + RECORDS + "/" ->
            update(
                    request.path().substring(RECORDS.length() + 1),
                    request.body().get("content").asString())
                ? result("{}")
                : error(404, 81044, "Record does not exist.");
        case "DELETE " + RECORDS + "/" ->
            remove(request.path().substring(RECORDS.length() + 1))
                ? result("{\"id\":\"x\"}")
                : error(404, 81044, "Record does not exist.");
        default -> error(400, 7000, "No route for that URI");
      };
    }

    private ApiResponse add(ApiRequest request) {
      DnsRecord record =
          new DnsRecord(
              request.body().get("type").asString(),
              request.body().get("name").asString(),
              request.body().get("content").asString());
      return contains(record)
          ? error(400, 81058, "An identical record already exists.")
          : result("{\"id\":\"" + add(record) + "\"}");
    }
  }

  @AfterEach
  void close() {
    api.close();
    nameServer.close();
  }

  private WritableZone zone(DomainName zone, String token) throws IOException {
    SimpleResolver resolver = new SimpleResolver("127.0.0.1");
    resolver.setPort(nameServer.port());
    return new CloudflareZone(
        zone,
        api.address("/client/v4/"),
        new DnsCredential(token),
        api.trust(),
        new AuthoritativeServers(zone, resolver, nameServer.port()));
  }

  @Override
  WritableZone zone() throws IOException {
    return zone(ZONE, FakeDnsApi.TOKEN);
  }

  @Override
  WritableZone zoneWithWrongSecret() throws IOException {
    return zone(ZONE, "another-token");
  }

  @Override
  WritableZone unknownZone() throws IOException {
    return zone(new DomainName("other.test"), FakeDnsApi.TOKEN);
  }

  @Override
  Set<String> txtRecords(String name) {
    return api.txtRecords(name);
  }

  @Override
  String expectedErrorText() {
    return "Invalid access token";
  }
}
