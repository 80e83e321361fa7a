package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.transport.http.ServerResponse;

class WebUiHandlerTest {
  private WebUiHandler handler = new WebUiHandler("/web-ui", _ -> ServerResponse.text(503, "API"));

  private ServerResponse send(String method, String path, String encoding)
      throws InterruptedException {
    return handler.handle(
        UserApiFixture.ANONYMOUS
            .with("accept-encoding", encoding)
            .request(method, path, new TreeMap<>(), new byte[0]));
  }

  private static byte[] body(ServerResponse response) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    response.streamBody().orElseThrow().writeTo(out);
    return out.toByteArray();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/login", "/stacks/blog/logs", "/v1x", "/index.html.gz"})
  void servesIndexForEveryRouteWithSecurityHeaders(String path) throws Exception {
    ServerResponse response = send("GET", path, "");
    Map<String, String> headers = response.headers();

    assertEquals("index", new String(body(response), StandardCharsets.UTF_8));
    assertEquals("no-cache", headers.get("Cache-Control"));
    assertTrue(
        headers
            .getOrDefault("Content-Security-Policy", "")
            .startsWith("default-src 'none'; script-src 'self';"));
    assertEquals("same-origin", headers.get("Cross-Origin-Opener-Policy"));
    assertFalse(headers.containsKey("Strict-Transport-Security"));
  }

  @Test
  void compressesAssetOnlyIfClientAcceptsIt() throws Exception {
    ServerResponse gzip = send("GET", "/assets/app-1a.js", "gzip, deflate, br");
    ServerResponse plain = send("GET", "/assets/app-1a.js", "gzip;q=0, br");

    byte[] unzipped = new GZIPInputStream(new ByteArrayInputStream(body(gzip))).readAllBytes();
    assertEquals("script", new String(unzipped, StandardCharsets.UTF_8));
    assertEquals("gzip", gzip.headers().get("Content-Encoding"));
    assertEquals("text/javascript; charset=utf-8", gzip.type());
    assertEquals("public, max-age=31536000, immutable", gzip.headers().get("Cache-Control"));
    assertEquals("script", new String(body(plain), StandardCharsets.UTF_8));
    assertFalse(plain.headers().containsKey("Content-Encoding"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/assets/old-2b.js", "/assets/../index.html", "/assets/%2e%2e/index.html"})
  void returns404ForMissingAssetAndPathTraversal(String path) throws Exception {
    ServerResponse response = send("GET", path, "gzip");
    assertEquals(404, response.status());
    assertFalse(response.headers().containsKey("Cache-Control"));
  }

  @Test
  void passesOtherRequestsToApi() throws Exception {
    assertEquals(503, send("GET", "/v1/status", "").status());
    assertEquals(503, send("GET", "/metrics", "").status());
    assertEquals(503, send("POST", "/login", "").status());
  }

  @Test
  void logoutClearsCookieEvenWithoutLeader() throws Exception {
    assertTrue(send("DELETE", "/v1/session", "").cookie().orElseThrow().contains("=; Max-Age=0;"));
  }

  @Test
  void explainsBuildWithoutUi() throws Exception {
    handler = new WebUiHandler("/missing", handler.api());
    assertTrue(UserApiFixture.text(send("GET", "/", "")).contains("does not include the web UI"));
  }
}
