package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.index.ApiEndpoints;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

class ApiRouterTest {
  private final ApiRouter router = ApiFixture.of("nothing-to-do").api().router();

  private ServerResponse send(String method, RequestTarget target, String body)
      throws InterruptedException {
    ServerRequest request =
        new ServerRequest(
            method,
            target.path(),
            target.query(),
            body.getBytes(StandardCharsets.UTF_8),
            new RemotePeer.Anonymous());
    return router.handle(request, new Caller("anna", UserRole.ADMIN, "local"));
  }

  private static ApiError error(ErrorCode code, ServerResponse response) {
    ApiError error = JsonCodec.of(ApiError.class).read(response.body());
    assertEquals(code, error.code(), error.toString());
    assertEquals(code.status(), response.status());
    return error;
  }

  @Test
  void everyDeclaredEndpointHasExactlyOneHandler() {
    assertEquals(
        ApiEndpoints.all().stream()
            .filter(endpoint -> endpoint.routing() != ApiEndpoint.Routing.SOCKET)
            .map(ApiEndpoint::toString)
            .sorted()
            .toList(),
        router.routes().stream().map(route -> route.endpoint().toString()).sorted().toList());
  }

  @Test
  void everyPathParameterIsDeclared() {
    for (ApiEndpoint<?, ?> endpoint : ApiEndpoints.all()) {
      assertEquals(
          endpoint.match(endpoint.path()).orElseThrow().size(),
          endpoint.parameters().stream().filter(endpoint::isPathParameter).count(),
          endpoint.toString());
    }
  }

  @Test
  void unknownParameterIsRejectedWithTheValidOnes() throws InterruptedException {
    ApiError error =
        error(
            ErrorCode.BAD_REQUEST,
            send("DELETE", RequestTarget.of("/v1/stacks/blog").with("dry", "yes"), ""));
    assertEquals("unknown query parameter \"dry\" for DELETE /v1/stacks/{stack}", error.message());
    assertEquals("valid parameters: dry_run", error.remedy());
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /v1/cluster/resume, dry_run, true",
    "POST, /v1/nodes/pi2/drain, dry_run, yes",
    "POST, /v1/nodes/pi2/drain, node, pi3",
    "POST, /v1/nodes/pi9/admit, fingerprint, x",
    "GET, /v1/status, wait, -1",
    "GET, /v1/status, wait, 99999999999999999999"
  })
  void invalidQueryIsRejectedAndNamed(String method, String path, String name, String value)
      throws InterruptedException {
    ApiError error =
        error(ErrorCode.BAD_REQUEST, send(method, RequestTarget.of(path).with(name, value), ""));
    assertTrue(error.message().contains('"' + name + '"'), error.message());
  }

  @Test
  void dryRunFalseAppliesTheChange() throws InterruptedException {
    ServerResponse response =
        send("POST", RequestTarget.of("/v1/nodes/pi2/drain").with("dry_run", "false"), "");
    assertEquals(
        ApplySpecResult.Outcome.CHANGED,
        JsonCodec.of(ApplySpecResult.class).read(response.body()).outcome());
  }

  @Test
  void hugeWaitIsAccepted() throws InterruptedException {
    assertEquals(
        200, send("GET", RequestTarget.of("/v1/status").with("wait", "9".repeat(18)), "").status());
  }

  @Test
  void invalidPathParameterAndBodyAreBadRequests() throws InterruptedException {
    error(ErrorCode.BAD_REQUEST, send("GET", RequestTarget.of("/v1/nodes/No Name"), ""));
    error(
        ErrorCode.BAD_REQUEST,
        send("POST", RequestTarget.of("/v1/keys"), "{\"ttlSeconds\": 9223372036854775807}"));
  }

  @Test
  void wrongMethodListsTheAllowedOnes() throws InterruptedException {
    ServerResponse response = send("DELETE", RequestTarget.of("/v1/spec"), "");
    error(ErrorCode.METHOD_NOT_ALLOWED, response);
    assertEquals("GET, PUT", response.headers().get("Allow"));
    error(ErrorCode.UNKNOWN_ENDPOINT, send("GET", RequestTarget.of("/v1/nowhere"), ""));
  }
}
