package org.personalcontainers.transport.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the client against a server that sends literal bytes. */
@Timeout(60)
class BoundedHttpClientTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final String CHUNKED = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

  @TempDir Path directory;
  private ServerSocketChannel server;
  private BoundedHttpClient client;

  @BeforeEach
  void listen() throws IOException {
    Path socket = directory.resolve("s.sock");
    server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(socket));
    client = BoundedHttpClient.unix(socket, 10);
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    server.close();
  }

  private static <T> FutureTask<T> start(ClientConnection.BlockingCall<T> call) {
    FutureTask<T> task = new FutureTask<>(call::call);
    Thread.startVirtualThread(task);
    return task;
  }

  /** Reads a request without a body, sends the response and returns the request. */
  private static String respond(SocketChannel connection, String response) throws IOException {
    ByteBuffer request = ByteBuffer.allocate(4096);
    connection.read(request);
    connection.write(UTF_8.encode(response));
    return UTF_8.decode(request.flip()).toString();
  }

  private FutureTask<ClientResponse> get(String response) throws IOException {
    FutureTask<ClientResponse> call = start(() -> client.get("/", TIMEOUT));
    try (SocketChannel connection = server.accept()) {
      respond(connection, response);
    }
    return call;
  }

  @Test
  void readsEveryKindOfBody() throws Exception {
    for (String response :
        List.of(
            CHUNKED + "1\r\na\r\n2;x=y\r\nbc\r\n0\r\n\r\n",
            "HTTP/1.0 200 OK\r\n\r\nabc",
            "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\nabc")) {
      assertEquals("abc", get(response).get().text(), response);
    }
  }

  @Test
  void reportsUnknownOutcomeForInvalidOrOversizedResponse() throws IOException {
    for (String response :
        List.of(
            "",
            "SSH-2.0-OpenSSH\r\n",
            "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nabc",
            "HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\n",
            "HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n",
            "HTTP/1.1 200 OK\r\n" + "A: b\r\n".repeat(100) + "\r\n",
            "HTTP/1.1 200 OK\r\nA: " + "b".repeat(30_000) + "\r\n\r\n",
            "HTTP/1.1 100 Continue\r\n\r\n".repeat(11) + "HTTP/1.1 204 OK\r\n\r\n",
            "HTTP/1.0 200 OK\r\n\r\n12345678901",
            CHUNKED + "b\r\n12345678901\r\n0\r\n\r\n",
            CHUNKED + "1\r\na\r\n")) {
      ExecutionException failure = assertThrows(ExecutionException.class, get(response)::get);
      assertInstanceOf(NoResponseException.class, failure.getCause(), response);
    }
  }

  @Test
  void doesNotReuseConnectionWithUnexpectedInput() throws Exception {
    FutureTask<ClientResponse> first = start(() -> client.get("/", TIMEOUT));
    try (SocketChannel connection = server.accept()) {
      respond(connection, "HTTP/1.1 204 OK\r\n\r\nHTTP/1.1 500 Extra\r\n\r\n");
      assertEquals(204, first.get().status());
      assertEquals("new", get("HTTP/1.0 200 OK\r\n\r\nnew").get().text());
    }
  }

  @Test
  void sendsHeadersAndReadsLinesAsTheyArrive() throws Exception {
    FutureTask<StreamedResponse> call =
        start(() -> client.stream("GET", "/e", Map.of("Last-Event-ID", "7"), new byte[0], TIMEOUT));
    try (SocketChannel connection = server.accept()) {
      String request = respond(connection, CHUNKED + "6\r\none\r\nt\r\n");
      assertTrue(request.contains("\r\nLast-Event-ID: 7\r\n"), request);
      try (StreamedResponse response = call.get()) {
        assertEquals(Optional.of("one"), response.readLine(TIMEOUT));
        connection.write(UTF_8.encode("4\r\nwo\n\n\r\n0\r\n\r\n"));
        assertEquals(Optional.of("two"), response.readLine(TIMEOUT));
        assertEquals(Optional.of(""), response.readLine(TIMEOUT));
        assertEquals(Optional.empty(), response.readLine(TIMEOUT));
      }
    }
  }

  @Test
  void timesOutIfStreamStalls() throws Exception {
    FutureTask<StreamedResponse> call =
        start(() -> client.stream("GET", "/e", Map.of(), new byte[0], TIMEOUT));
    try (SocketChannel connection = server.accept()) {
      respond(connection, CHUNKED);
      try (StreamedResponse response = call.get()) {
        assertThrows(SocketTimeoutException.class, () -> response.readLine(Duration.ofMillis(50)));
      }
    }
  }

  @Test
  void closesConnectionIfCallerIsInterrupted() throws IOException {
    FutureTask<ClientResponse> call = start(() -> client.get("/", Duration.ofHours(1)));
    try (SocketChannel connection = server.accept()) {
      respond(connection, "");
      call.cancel(true);
      assertEquals(-1, connection.read(ByteBuffer.allocate(1)));
    }
  }

  @Test
  void rejectsRequestsThatCouldBeSmuggled() {
    assertThrows(IllegalArgumentException.class, () -> client.get("/a b", TIMEOUT));
    for (Map<String, String> headers :
        List.of(Map.of("A", "b\r\nC: d"), Map.of("A: b", "c"), Map.of("content-Length", "1"))) {
      assertThrows(
          IllegalArgumentException.class,
          () -> client.call("GET", "/", headers, new byte[0], TIMEOUT));
    }
  }

  @Test
  void returnsLateResultAndClosesConnection() throws IOException {
    try (SocketChannel channel = SocketChannel.open()) {
      String result =
          ClientConnection.withDeadline(
              channel,
              System.nanoTime(),
              () -> {
                RawClient.eventually("the deadline expires", () -> !channel.isOpen());
                return "late";
              });
      assertEquals("late", result);
      assertFalse(channel.isOpen());
    }
  }

  @Test
  void doesNotSendOnConnectionOpenedLate() throws IOException {
    HttpConnector unix = HttpConnector.unix(directory.resolve("s.sock"));
    HttpConnector late =
        new HttpConnector(
            unix.address(),
            "there",
            "there",
            channel -> {
              ClientConnection connection = unix.handshake().run(channel);
              RawClient.eventually("the deadline expires", () -> !channel.isOpen());
              return connection;
            });
    Duration timeout = Duration.ofMillis(300);
    long deadline = System.nanoTime() + timeout.toNanos();
    assertThrows(RequestNotSentException.class, () -> late.open(deadline, timeout));
  }
}
