package org.personalcontainers.transport.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.transport.acceptor.RefusalLog;

/** Sends malformed and slow requests. After each attack, a legitimate request must succeed. */
@Timeout(120)
class ServerAbuseTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final String GET = "GET / HTTP/1.1\r\nHost: x\r\n";
  private static final String POST = "POST / HTTP/1.1\r\nHost: x\r\n";

  @TempDir Path directory;
  private final List<ServerRequest> handled = new CopyOnWriteArrayList<>();
  private BoundedHttpServer server;

  private static ServerLimits limits(Duration idle, Duration request, Duration response) {
    return new ServerLimits(8, 8, 1024, 4096, 1024, 8192, LONG, idle, request, response);
  }

  @BeforeEach
  void start() throws IOException {
    server = serve(limits(LONG, LONG, LONG), request -> ServerResponse.json(request.body()));
  }

  private BoundedHttpServer serve(ServerLimits limits, RequestHandler handler) throws IOException {
    return BoundedHttpServer.unix(
        directory.resolve("s"),
        PosixFilePermissions.fromString("rwx------"),
        limits,
        request -> {
          handled.add(request);
          return handler.handle(request);
        });
  }

  private void serveInstead(ServerLimits limits, RequestHandler handler) throws IOException {
    server.close();
    server = serve(limits, handler);
  }

  @AfterEach
  void assertStillServes() throws IOException {
    try (BoundedHttpClient client = BoundedHttpClient.unix(directory.resolve("s"))) {
      RawClient.assertStillServes(client, new byte[9]);
    } finally {
      server.close();
    }
  }

  private RawClient raw() throws IOException {
    return RawClient.to(directory.resolve("s"));
  }

  private int status(String bytes) throws IOException {
    try (RawClient raw = raw()) {
      raw.send(bytes);
      raw.channel().shutdownOutput();
      return RawClient.status(raw.readAll());
    }
  }

  /** At an early end of input, Jetty's 400 response races with its own close of the connection. */
  @Test
  void doesNotHandleTruncatedRequest() throws IOException {
    for (String truncated : List.of(POST + "Content-Length: 5\r\n\r\nabc", GET + "A: b")) {
      int status = status(truncated);
      assertTrue(status == 0 || status == 400, "expected no response or 400, got " + status);
    }
    assertEquals(List.of(), handled);
  }

  @Test
  void handlesPipelinedRequestsInOrder() throws IOException {
    try (RawClient raw = raw()) {
      raw.send(POST + "Content-Length: 3\r\n\r\none" + POST + "Content-Length: 3\r\n\r\ntwo");
      raw.send(GET + "Connection: Close\r\n\r\n" + GET + "\r\n");
      String all = raw.readAll();
      assertTrue(all.indexOf("one") < all.indexOf("two"), all);
      assertEquals(3, handled.size());
    }
  }

  @Test
  void sendsContinueOnRequest() throws IOException {
    try (RawClient raw = raw()) {
      raw.send(POST + "Connection: close\r\nExpect: 100-continue\r\nContent-Length: 3\r\n\r\n");
      java.nio.ByteBuffer first = java.nio.ByteBuffer.allocate(25);
      while (first.hasRemaining() && raw.channel().read(first) > 0) {
        // Read until the buffer is full.
      }
      assertEquals("HTTP/1.1 100 Continue\r\n\r\n", new String(first.array(), ISO_8859_1));
      raw.send("abc");
      assertEquals(200, RawClient.status(raw.readAll()));
    }
  }

  @Test
  void rejectsRandomBytes() throws IOException {
    Random random = new Random(42);
    for (int i = 0; i < 200; i++) {
      byte[] noise = new byte[1 + random.nextInt(2000)];
      random.nextBytes(noise);
      try (RawClient raw = raw()) {
        raw.send(new String(noise, ISO_8859_1));
        raw.channel().shutdownOutput();
        raw.readAll();
      } catch (IOException e) {
        // The server can close the connection without reading everything.
      }
    }
    assertEquals(List.of(), handled);
    RawClient.eventually("all connections are closed", () -> server.connections() == 0);
  }

  @Test
  void timesOutSlowHeaders() throws IOException {
    serveInstead(limits(LONG, SHORT, LONG), request -> ServerResponse.json(request.body()));
    try (RawClient raw = raw()) {
      long start = System.nanoTime();
      raw.send(GET + "A: ");
      RawClient.eventually("the connection is closed", () -> isClosedAfterWrite(raw));
      assertTrue(System.nanoTime() - start >= SHORT.toNanos());
    }
    assertEquals(List.of(), handled);
  }

  @Test
  void timesOutSlowHeadersOfSecondRequest() throws IOException {
    serveInstead(limits(LONG, Duration.ofSeconds(2), LONG), _ -> ServerResponse.noContent());
    try (RawClient raw = raw()) {
      raw.send(GET + "\r\n");
      assertEquals(204, RawClient.status(raw.readUntil("\r\n\r\n")));
      long before = RefusalLog.PROCESS.count(RefusalLog.Reason.TIMEOUT);
      raw.send(GET);
      assertEquals("", raw.readAll());
      assertEquals(before + 1, RefusalLog.PROCESS.count(RefusalLog.Reason.TIMEOUT));
    }
    serveInstead(limits(LONG, LONG, LONG), request -> ServerResponse.json(request.body()));
  }

  private static boolean isClosedAfterWrite(RawClient raw) {
    try {
      raw.send("a");
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  @Test
  void timesOutSlowBody() throws IOException {
    serveInstead(limits(LONG, SHORT, LONG), request -> ServerResponse.json(request.body()));
    try (RawClient raw = raw()) {
      raw.send(POST + "Content-Length: 1000\r\n\r\nabc");
      assertEquals("", raw.readAll());
    }
  }

  @Test
  void closesIdleConnection() throws IOException {
    serveInstead(limits(SHORT, LONG, LONG), request -> ServerResponse.json(request.body()));
    try (RawClient idle = raw()) {
      assertEquals("", idle.readAll());
    }
    RawClient.eventually("an idle connection is closed after one request", this::isServedAndClosed);
    RawClient.eventually("all connections are closed", () -> server.connections() == 0);
  }

  /** Returns false if the idle timeout expired before the request was sent. */
  private boolean isServedAndClosed() {
    try (RawClient idle = raw()) {
      idle.send(GET + "\r\n");
      return RawClient.status(idle.readAll()) == 200;
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  void closesConnectionThatNeverReads() throws IOException {
    byte[] largeBody = new byte[8 << 20];
    RequestHandler largeResponse =
        request ->
            request.path().equals("/much")
                ? ServerResponse.json(largeBody)
                : ServerResponse.json(request.body());
    serveInstead(limits(LONG, LONG, SHORT), largeResponse);
    try (RawClient raw = raw()) {
      raw.send("GET /much HTTP/1.1\r\nHost: x\r\n\r\n");
      RawClient.eventually("the request is handled", () -> !handled.isEmpty());
      RawClient.eventually("the connection is released", () -> server.connections() == 0);
    }
  }

  @Test
  void rejectsConnectionsOverLimit() throws IOException {
    List<RawClient> clients = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      RawClient raw = raw();
      raw.send(GET);
      clients.add(raw);
    }
    RawClient.eventually("all clients are connected", () -> server.connections() == 8);
    for (int i = 0; i < 20; i++) {
      try (RawClient raw = raw()) {
        assertEquals("", readToEnd(raw));
      }
    }
    for (RawClient raw : clients) {
      raw.close();
    }
    RawClient.eventually("all connections are closed", () -> server.connections() == 0);
  }

  private static String readToEnd(RawClient raw) throws IOException {
    try {
      return raw.readAll();
    } catch (java.net.SocketException e) {
      return "";
    }
  }

  /**
   * The body budget is 8192 bytes. Two bodies use all of it, and the third is rejected before it is
   * read.
   */
  @Test
  void rejectsBodiesOverBudget() throws Exception {
    CountDownLatch hold = new CountDownLatch(1);
    serveInstead(
        limits(LONG, LONG, LONG),
        request -> {
          if (request.path().equals("/held")) {
            hold.await();
          }
          return ServerResponse.json(request.body());
        });
    String large = "POST /held HTTP/1.1\r\nHost: x\r\nContent-Length: 4096\r\n\r\n";
    try (RawClient one = raw();
        RawClient two = raw();
        SocketChannel _ = one.channel()) {
      one.send(large + "x".repeat(4096));
      two.send(large + "x".repeat(4096));
      RawClient.eventually("both requests are in progress", () -> handled.size() == 2);
      assertEquals(503, status(large));
      assertEquals(200, status(GET + "\r\n"));
      hold.countDown();
    }
  }

  /** An interrupt could abort a change halfway, and a freed slot would let handlers pile up. */
  @Test
  void handlerKeepsItsSlotAfterClientDisconnects() throws Exception {
    CountDownLatch resume = new CountDownLatch(1);
    CountDownLatch finished = new CountDownLatch(1);
    serveInstead(
        limits(LONG, LONG, LONG),
        request -> {
          if (request.path().equals("/held")) {
            resume.await();
            finished.countDown();
          }
          return ServerResponse.json(request.body());
        });
    try (RawClient raw = raw()) {
      raw.send("POST /held HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\n\r\na");
      RawClient.eventually("the request is in progress", () -> handled.size() == 1);
    }
    assertEquals(200, status(GET + "\r\n"));
    RawClient.eventually("only the first connection remains", () -> server.connections() == 1);
    resume.countDown();
    finished.await();
  }

  @Test
  void closeInterruptsHandlers() throws Exception {
    CountDownLatch waiting = new CountDownLatch(1);
    CountDownLatch interrupted = new CountDownLatch(1);
    serveInstead(
        limits(LONG, LONG, LONG),
        request -> {
          waiting.countDown();
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            interrupted.countDown();
            throw e;
          }
          return ServerResponse.noContent();
        });
    try (RawClient raw = raw()) {
      raw.send(GET + "\r\n");
      waiting.await();
      server.close();
      assertEquals("", readToEnd(raw));
      interrupted.await();
    }
    server = serve(limits(LONG, LONG, LONG), request -> ServerResponse.json(request.body()));
  }

  @Test
  void daemonLimitsBoundMemory() {
    long max = ServerLimits.forDaemon().maxMemoryBytes();
    System.out.printf("a daemon's server holds at most %.1f MB%n", max / 1e6);
    assertTrue(max < 20_000_000, "must fit in a 32 MB heap");
    ServerLimits doubled =
        new ServerLimits(128, 16, 8192, 1 << 20, 256 << 10, 4 << 20, LONG, LONG, LONG, LONG);
    assertTrue(doubled.maxMemoryBytes() > max, "the bound must grow with the connection limit");
  }
}
