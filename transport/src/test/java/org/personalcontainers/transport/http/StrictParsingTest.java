package org.personalcontainers.transport.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ambiguous and malformed requests must be rejected. */
@Timeout(120)
class StrictParsingTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final String GET = "GET / HTTP/1.1\r\nHost: x\r\n";
  private static final String POST = "POST / HTTP/1.1\r\nHost: x\r\n";
  private static final ServerLimits LIMITS =
      new ServerLimits(8, 8, 1024, 4096, 1024, 8192, LONG, LONG, LONG, LONG);

  @TempDir Path directory;
  private final List<ServerRequest> handled = new CopyOnWriteArrayList<>();
  private BoundedHttpServer server;

  @BeforeEach
  void start() throws IOException {
    server =
        BoundedHttpServer.unix(
            directory.resolve("s"),
            PosixFilePermissions.fromString("rwx------"),
            LIMITS,
            request -> {
              handled.add(request);
              return ServerResponse.noContent();
            });
  }

  @AfterEach
  void assertStillServes() throws IOException {
    try (BoundedHttpClient client = BoundedHttpClient.unix(directory.resolve("s"))) {
      assertEquals(204, client.get("/honest", LONG).status());
    } finally {
      server.close();
    }
  }

  private int status(String bytes) throws IOException {
    try (RawClient raw = RawClient.to(directory.resolve("s"))) {
      raw.send(bytes);
      raw.channel().shutdownOutput();
      String response = raw.readAll();
      int status = RawClient.status(response);
      if (status >= 400) {
        assertEquals(status, RawClient.error(response).code().status(), response);
      }
      assertFalse(response.toLowerCase(Locale.ROOT).contains("jetty"), response);
      return status;
    }
  }

  static Stream<Arguments> invalidRequests() {
    String two = "Content-Length: 1\r\nContent-Length: 2\r\n\r\nab";
    return Stream.of(
        Arguments.of("two lengths", 400, POST + two),
        Arguments.of("the same length twice", 400, POST + two.replace('2', '1')),
        Arguments.of("a list of lengths", 400, POST + "Content-Length: 1, 1\r\n\r\na"),
        Arguments.of("a signed length", 400, POST + "Content-Length: +1\r\n\r\na"),
        Arguments.of("a hexadecimal length", 400, POST + "Content-Length: 0x1\r\n\r\na"),
        Arguments.of(
            "a length with non-ASCII digits", 400, POST + "Content-Length: \u00b2\r\n\r\na"),
        Arguments.of(
            "an overflowing length", 400, POST + "Content-Length: " + "9".repeat(19) + "\r\n\r\n"),
        Arguments.of("a long body", 413, POST + "Content-Length: 4097\r\n\r\n"),
        Arguments.of("a very long body", 413, POST + "Content-Length: 999999999999999999\r\n\r\n"),
        Arguments.of("chunks", 400, POST + "Transfer-Encoding: chunked\r\n\r\n0\r\n\r\n"),
        Arguments.of(
            "chunks and a length",
            400,
            POST + "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n"),
        Arguments.of("a hidden header", 400, POST + "Content-Length : 1\r\n\r\na"),
        Arguments.of("a folded header", 400, GET + "A: b\r\n c: d\r\n\r\n"),
        Arguments.of("a header without a name", 400, GET + ": b\r\n\r\n"),
        Arguments.of("a header without a colon", 400, GET + "abc\r\n\r\n"),
        Arguments.of("a bare line feed", 400, "GET / HTTP/1.1\nHost: x\n\n"),
        Arguments.of("a bare carriage return", 400, GET + "A: b\rC: d\r\n\r\n"),
        Arguments.of("a zero byte", 400, GET + "A: b\0\r\n\r\n"),
        Arguments.of("no host", 400, "GET / HTTP/1.1\r\n\r\n"),
        Arguments.of("two hosts", 400, GET + "Host: y\r\n\r\n"),
        Arguments.of("an unknown version", 400, "GET / HTTP/1.5\r\nHost: x\r\n\r\n"),
        Arguments.of("no version", 400, "GET /\r\n\r\n"),
        Arguments.of("another method", 405, "BREW / HTTP/1.1\r\nHost: x\r\n\r\n"),
        Arguments.of("a proxy's tunnel", 400, "CONNECT x:1 HTTP/1.1\r\nHost: x\r\n\r\n"),
        Arguments.of("a proxy's request", 400, "GET http://y/ HTTP/1.1\r\nHost: x\r\n\r\n"),
        Arguments.of("a long line", 431, "GET /" + "a".repeat(1024)),
        Arguments.of("a long header", 431, GET + "A: " + "a".repeat(1024)),
        Arguments.of("many headers", 431, GET + "A: b\r\n".repeat(300) + "\r\n"),
        Arguments.of("TLS", 400, "\u0016\u0003\u0001\u0002\u0000\u0001"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("invalidRequests")
  void rejectsInvalidRequest(String description, int status, String bytes) throws IOException {
    assertEquals(status, status(bytes), description);
    assertEquals(List.of(), handled);
  }

  /** The corpus holds mutated requests, one per line, with bytes escaped as \xNN. */
  @Test
  void neverReturnsServerErrorForCorpus() throws Exception {
    Pattern escape = Pattern.compile("\\\\x([0-9a-f]{2})");
    for (String line :
        Files.readAllLines(Path.of(getClass().getResource("request.corpus").toURI()))) {
      String request =
          escape
              .matcher(line)
              .replaceAll(match ->
                  Matcher.quoteReplacement(
                      Character.toString(Integer.parseInt(match.group(1), 16))));
      assertTrue(status(request) < 500, line);
    }
  }

  @Test
  void neverReturnsServerErrorForMutatedRequest() throws IOException {
    String valid =
        String.join(
            "\r\n",
            "POST /a/%C3%A4?b=%20&c HTTP/1.1",
            "Host: x:1",
            "Expect: 100-continue",
            "Connection: close",
            "Content-Length: 2",
            "",
            "ab");
    List<String> insertions =
        List.of(
            "",
            " ",
            "%",
            "%u0041",
            ":",
            ";",
            "/",
            "..",
            "#",
            "?",
            "[",
            "@",
            "\"",
            ",",
            "\0",
            "\u00ff",
            "\r\n",
            "99999999999",
            "\r\nUpgrade: h2c\r\n");
    for (int at = 0; at < valid.length(); at++) {
      for (String insertion : insertions) {
        String request = valid.substring(0, at) + insertion + valid.substring(at + 1);
        assertTrue(status(request) < 500, request);
      }
    }
  }

  @Test
  void decodesEncodedTarget() throws IOException {
    RequestTarget target = RequestTarget.of("/a b;c+d/\u00e4?#").with("x&y", "1+2 %=\u20ac");
    assertEquals(204, status("GET " + target + " HTTP/1.1\r\nHost: x\r\n\r\n"));
    assertEquals(target, new RequestTarget(handled.getFirst().path(), handled.getFirst().query()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/..",
        "/../a",
        "/a/../b",
        "/a/..",
        "/./a",
        "/a/.",
        "//",
        "//a",
        "/a//b",
        "/a/",
        "/%2e%2e/a",
        "/a/%2E%2e",
        "/a%2fb",
        "/a%2Fb",
        "/%5c",
        "/a\\b",
        "/%00",
        "/%0a",
        "/%0D%0Aa",
        "/%7f",
        "/%",
        "/%4",
        "/%zz",
        "/%+1",
        "/%ff",
        "/%c0%af",
        "/%ed%a0%80",
        "/%C3",
        "/a#b",
        "/\"",
        "/<",
        "/a|b",
        "/ä",
        "*",
        "a",
        "",
        "/?a=1&a=2",
        "/?a=1&%61=2",
        "/?=1",
        "/?a=%zz",
        "/?a=\u00e4",
        "/a;/%2e",
        "/?a=%ff"
      })
  void rejectsInvalidTarget(String target) throws IOException {
    assertEquals(400, status("GET " + target + " HTTP/1.1\r\nHost: x\r\n\r\n"), target);
    assertEquals(List.of(), handled);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/v1/a:b@c,d=e",
        "/a.b",
        "/...",
        "/%C3%A4?a=%25&b=a=b&c",
        "/a+b?x=1+2",
        "/?a=b&",
        "/?a=%0A"
      })
  void acceptsValidTarget(String target) throws IOException {
    assertEquals(204, status("GET " + target + " HTTP/1.1\r\nHost: x\r\n\r\n"), target);
  }
}
