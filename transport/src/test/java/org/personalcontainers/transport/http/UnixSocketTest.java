package org.personalcontainers.transport.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.transport.http.HttpConnector.ConnectFailedException;
import org.personalcontainers.transport.identity.RemotePeer;

/** Tests the server and the client on a Unix socket. */
class UnixSocketTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @TempDir Path directory;

  private Path socket() {
    return directory.resolve("some.sock");
  }

  private BoundedHttpServer server(RequestHandler handler) throws IOException {
    return BoundedHttpServer.unix(
        socket(), PosixFilePermissions.fromString("rw-rw----"), ServerLimits.forDaemon(), handler);
  }

  private static ServerResponse echo(ServerRequest request) {
    return new ServerResponse(
        200, request.method() + " " + request.path() + " " + request.query(), request.body());
  }

  @Test
  void exchangesLargeRequestAndResponse() throws IOException {
    byte[] body = new byte[1_000_000];
    new Random(1).nextBytes(body);
    try (BoundedHttpServer _ = server(UnixSocketTest::echo);
        BoundedHttpClient client = BoundedHttpClient.unix(socket())) {
      String path = RequestTarget.of("/v1/nodes/pi 1").with("wait", "2&3=%").toString();
      ClientResponse response = client.call("POST", path, body, TIMEOUT);
      assertEquals("POST /v1/nodes/pi 1 {wait=2&3=%}", response.contentType());
      assertArrayEquals(body, response.body());
      assertEquals(200, response.status());
    }
  }

  @Test
  void passesRetryAfterToClient() throws IOException {
    try (BoundedHttpServer _ =
            server(request ->
                ServerResponse.tooManyRequests(Duration.ofMillis(1_500), "try again later"));
        BoundedHttpClient client = BoundedHttpClient.unix(socket())) {
      ClientResponse response = client.get("/", TIMEOUT);
      assertEquals(429, response.status());
      assertEquals("try again later", response.errorMessage());
      assertEquals(Optional.of(Duration.ofSeconds(2)), response.retryAfter());
    }
    try (BoundedHttpServer _ = server(request -> ServerResponse.noContent());
        BoundedHttpClient client = BoundedHttpClient.unix(socket())) {
      assertEquals(Optional.empty(), client.get("/", TIMEOUT).retryAfter());
    }
  }

  @Test
  void reusesConnection() throws IOException {
    try (BoundedHttpServer server = server(UnixSocketTest::echo);
        BoundedHttpClient client = BoundedHttpClient.unix(socket())) {
      for (int i = 0; i < 50; i++) {
        assertEquals(200, client.get("/v1/" + i, TIMEOUT).status());
        assertEquals(1, server.connections());
      }
    }
  }

  @Test
  void passesHeadersInBothDirections() throws IOException {
    try (BoundedHttpServer _ =
            server(request ->
                ServerResponse.noContent()
                    .withHeader("Cache-Control", request.header("X-Word").orElseThrow()));
        RawClient client = RawClient.to(socket())) {
      client.send("GET / HTTP/1.1\r\nHost: x\r\nx-WORD: a\r\nX-word: b\r\n\r\n");
      assertEquals(
          "HTTP/1.1 204 No Content\r\nCache-Control: a,b\r\n\r\n", client.readUntil("\r\n\r\n"));
    }
  }

  @Test
  void identifiesLocalUser() throws IOException {
    try (BoundedHttpServer _ =
            server(request -> ServerResponse.text(200, request.peer().toString()));
        BoundedHttpClient client = BoundedHttpClient.unix(socket())) {
      String user = System.getProperty("user.name");
      String peer = client.get("/", TIMEOUT).text();
      assertEquals("LocalUser[user=" + user + ", group=", peer.substring(0, 23 + user.length()));
      assertInstanceOf(RemotePeer.LocalUser.class, client.peer(TIMEOUT));
    }
  }

  @Test
  void failsIfNoServerListens() {
    try (BoundedHttpClient client = BoundedHttpClient.unix(socket())) {
      assertThrows(ConnectFailedException.class, () -> client.get("/", TIMEOUT));
    }
  }

  @Test
  void reconnectsAfterServerRestart() throws IOException {
    try (BoundedHttpClient client = BoundedHttpClient.unix(socket())) {
      for (int restart = 0; restart < 3; restart++) {
        try (BoundedHttpServer _ = server(UnixSocketTest::echo)) {
          assertEquals(200, client.get("/", TIMEOUT).status());
        }
        assertThrows(ConnectFailedException.class, () -> client.get("/", TIMEOUT));
      }
    }
  }

  @Test
  void reportsUnknownOutcomeIfServerDoesNotRespond() throws IOException {
    CountDownLatch never = new CountDownLatch(1);
    RequestHandler stuck =
        request -> {
          never.await();
          return ServerResponse.noContent();
        };
    try (BoundedHttpServer _ = server(stuck);
        BoundedHttpClient client = BoundedHttpClient.unix(socket())) {
      RawClient.eventually("the request is sent", () -> timesOutAfterSending(client));
    }
  }

  /** On a busy machine, the timeout can expire before anything is sent. */
  private static boolean timesOutAfterSending(BoundedHttpClient client) {
    IOException failure =
        assertThrows(IOException.class, () -> client.get("/", Duration.ofMillis(200)));
    if (failure instanceof RequestNotSentException) {
      return false;
    }
    assertInstanceOf(NoResponseException.class, failure);
    return true;
  }

  @Test
  void returns500ForFailingHandlerAndKeepsServing() throws IOException {
    RequestHandler failing =
        request -> {
          if (request.path().equals("/bad")) {
            Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {});
            throw new IllegalStateException("handler bug");
          }
          return ServerResponse.noContent();
        };
    try (BoundedHttpServer _ = server(failing);
        BoundedHttpClient client = BoundedHttpClient.unix(socket())) {
      ClientResponse failed = client.get("/bad", TIMEOUT);
      assertEquals(500, failed.status());
      assertEquals("internal server error; see the server log for details", failed.errorMessage());
      assertEquals(204, client.get("/good", TIMEOUT).status());
    }
  }

  @Test
  void replacesStaleSocketButNotActiveOne() throws IOException {
    Files.writeString(socket(), "left behind");
    try (BoundedHttpServer _ = server(UnixSocketTest::echo)) {
      assertEquals(
          "rw-rw----", PosixFilePermissions.toString(Files.getPosixFilePermissions(socket())));
      assertThrows(IOException.class, () -> server(UnixSocketTest::echo));
      try (BoundedHttpClient client = BoundedHttpClient.unix(socket())) {
        assertEquals(200, client.get("/", TIMEOUT).status());
      }
    }
    assertFalse(Files.exists(socket()));
  }

  @Test
  void reusesConnectionAfterEmptyResponse() throws IOException {
    try (BoundedHttpServer server = server(request -> ServerResponse.noContent());
        BoundedHttpClient client = BoundedHttpClient.unix(socket())) {
      assertEquals(204, client.call("PUT", "/x", new byte[5], TIMEOUT).status());
      assertEquals(204, client.call("DELETE", "/x", new byte[0], TIMEOUT).status());
      assertEquals(1, server.connections());
    }
  }
}
