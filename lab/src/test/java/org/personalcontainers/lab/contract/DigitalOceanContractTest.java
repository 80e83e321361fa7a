package org.personalcontainers.lab.contract;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.personalcontainers.acme.dns.AuthoritativeServers;
import org.personalcontainers.acme.dns.DigitalOceanZone;
import org.personalcontainers.acme.dns.WritableZone;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.lab.cluster.KnotServer;
import org.xbill.DNS.SimpleResolver;

/**
 * Runs the zone contract against a fake of DigitalOcean's documented API. See {@link FakeDnsApi}.
 */
class DigitalOceanContractTest extends ZoneContract {
  private final FakeDigitalOcean api = new FakeDigitalOcean();
  private final FakeNameServer nameServer = new FakeNameServer(api::txtRecords);

  DigitalOceanContractTest() throws IOException, GeneralSecurityException {}

  private static final class FakeDigitalOcean extends FakeDnsApi {
    private static final String RECORDS = "/v2/domains/" + KnotServer.ZONE + "/records";

    FakeDigitalOcean() throws IOException, GeneralSecurityException {}

    @Override
    ApiResponse unauthorized() {
      return error(401, "unauthorized", "Unable to authenticate you");
    }

    private static ApiResponse error(int status, String id, String message) {
      return new ApiResponse(status, "{\"id\":\"%s\",\"message\":\"%s\"}".formatted(id, message));
    }

    @Override
    ApiResponse handle(ApiRequest request) {
      return switch (request.method() + " " + request.path().replaceFirst("s/[0-9]+$", "s/")) {
        case "GET " + RECORDS -> new ApiResponse(200, records(request));
        case "POST " + RECORDS -> add(request);
        case "PATCH " + RECORDS + "/" ->
            update(
                    request.path().substring(RECORDS.length() + 1),
                    request.body().get("data").asString())
                ? new ApiResponse(200, "{}")
                : notFound();
        case "DELETE " + RECORDS + "/" ->
            remove(request.path().substring(RECORDS.length() + 1))
                ? new ApiResponse(204, "")
                : notFound();
        default -> notFound();
      };
    }

    private static ApiResponse notFound() {
      return error(404, "not_found", "The resource you were accessing could not be found.");
    }

    private String records(ApiRequest request) {
      return "{\"domain_records\":%s,\"links\":{},\"meta\":{\"total\":0}}"
          .formatted(listAsJson(request, "{\"id\":%d,\"type\":\"TXT\",\"data\":\"%s\"}"));
    }

    /** The API expects a name relative to the zone, and accepts duplicates. */
    private ApiResponse add(ApiRequest request) {
      String name = request.body().get("name").asString();
      if (name.endsWith(ZONE.value())) {
        return error(422, "unprocessable_entity", "Name must be relative to the domain.");
      }
      long id =
          add(
              new DnsRecord(
                  request.body().get("type").asString(),
                  name + "." + ZONE,
                  request.body().get("data").asString()));
      return new ApiResponse(201, "{\"domain_record\":{\"id\":" + id + "}}");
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
    return new DigitalOceanZone(
        zone,
        api.address("/v2/"),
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
    return "Unable to authenticate you";
  }
}
