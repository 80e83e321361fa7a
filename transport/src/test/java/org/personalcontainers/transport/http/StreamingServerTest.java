package org.personalcontainers.transport.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the server's side of streamed responses. */
@Timeout(120)
class StreamingServerTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration SHORT = Duration.ofSeconds(2);
  private static final String GET = "GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";

  @TempDir Path directory;
  private final CountDownLatch resume = new CountDownLatch(1);

  /** Eight connections allow two streams. */
  private BoundedHttpServer serve(Duration timeout, ServerResponse.StreamBody body)
      throws IOException {
    return BoundedHttpServer.unix(
        directory.resolve("s"),
        PosixFilePermissions.fromString("rwx------"),
        new ServerLimits(8, 8, 1024, 0, 0, 0, timeout, timeout, timeout, timeout),
        request ->
            request.path().equals("/")
                ? ServerResponse.stream("text/event-stream", body)
                : ServerResponse.noContent());
  }

  private BoundedHttpServer serveTwoEvents(Duration timeout) throws IOException {
    return serve(
        timeout,
        out -> {
          out.write("data: one\n\n".getBytes(US_ASCII));
          out.flush();
          resume.await();
          out.write("data: two\n\n".getBytes(US_ASCII));
        });
  }

  private RawClient send(String request) throws IOException {
    RawClient client = RawClient.to(directory.resolve("s"));
    client.send(request);
    return client;
  }

  @Test
  void streamOutlastsAllTimeouts() throws IOException {
    try (BoundedHttpServer _ = serveTwoEvents(SHORT);
        RawClient stream = send(GET)) {
      assertTrue(stream.readUntil("data: one").contains("Content-Type: text/event-stream"));
      try (RawClient idle = send("")) {
        assertEquals("", idle.readAll(), "a later connection has timed out");
      }
      resume.countDown();
      assertTrue(stream.readAll().contains("data: two"));
    }
  }

  @Test
  void limitsStreamsButStillServesRequests() throws IOException {
    try (BoundedHttpServer _ = serveTwoEvents(LONG);
        RawClient first = send(GET);
        RawClient second = send(GET)) {
      first.readUntil("data: one");
      second.readUntil("data: one");
      try (RawClient third = send(GET);
          RawClient other = send(GET.replace("GET /", "GET /other"))) {
        String rejected = third.readAll();
        assertEquals(503, RawClient.status(rejected));
        assertFalse(rejected.contains("event-stream"));
        assertEquals(204, RawClient.status(other.readAll()));
      }
      resume.countDown();
      RawClient.eventually("a finished stream frees its slot", this::isStreamServed);
    }
  }

  @Test
  void fileDoesNotCountAsStream() throws IOException {
    ServerResponse.FileBody file = _ -> resume.await();
    try (BoundedHttpServer _ = serve(LONG, file);
        RawClient first = send(GET);
        RawClient second = send(GET);
        RawClient third = send(GET)) {
      for (RawClient client : List.of(first, second, third)) {
        assertEquals(200, RawClient.status(client.readUntil("\r\n")));
      }
    }
  }

  private boolean isStreamServed() {
    try (RawClient client = send(GET)) {
      return client.readAll().contains("data: two");
    } catch (IOException e) {
      return false;
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void endsStreamIfClientStopsReading(boolean hasOwnTimeout) throws Exception {
    CountDownLatch ended = new CountDownLatch(1);
    ServerResponse.StreamBody endless =
        out -> {
          try {
            while (true) {
              out.write(new byte[4096]);
            }
          } finally {
            ended.countDown();
          }
        };
    ServerResponse.StreamBody withOwnTimeout =
        ServerResponse.stream("text/plain", SHORT, endless).streamBody().orElseThrow();
    try (BoundedHttpServer server =
            hasOwnTimeout ? serve(Duration.ofDays(1), withOwnTimeout) : serve(SHORT, endless);
        RawClient _ = send(GET)) {
      ended.await();
      RawClient.eventually("the connection is released", () -> server.connections() == 0);
    }
  }
}
