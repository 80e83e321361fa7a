package org.personalcontainers.transport.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.json.JsonCodec;

/** A client that sends arbitrary bytes. */
record RawClient(SocketChannel channel) implements AutoCloseable {
  static RawClient to(Path socket) throws IOException {
    return new RawClient(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
  }

  void send(String bytes) throws IOException {
    ByteBuffer left = ByteBuffer.wrap(bytes.getBytes(ISO_8859_1));
    while (left.hasRemaining()) {
      channel.write(left);
    }
  }

  /** Reads until the server closes the connection. */
  String readAll() throws IOException {
    return new String(Channels.newInputStream(channel).readAllBytes(), ISO_8859_1);
  }

  /** Reads until the text has arrived, and returns everything up to its end. */
  String readUntil(String text) throws IOException {
    StringBuilder received = new StringBuilder();
    while (received.indexOf(text) < 0) {
      int next = Channels.newInputStream(channel).read();
      if (next < 0) {
        throw new EOFException("the connection was closed after: " + received);
      }
      received.append((char) next);
    }
    return received.toString();
  }

  /** Returns the error in the body of a response. */
  static ApiError error(String response) {
    String body = response.substring(response.indexOf("\r\n\r\n") + 4);
    return JsonCodec.of(ApiError.class).read(body.getBytes(ISO_8859_1));
  }

  /** Returns the status of the response, or 0 if there is none. */
  static int status(String response) {
    return response.startsWith("HTTP/1.1 ") ? Integer.parseInt(response.substring(9, 12)) : 0;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  /** Retries, because a legitimate request can also hit the tight limits on a busy machine. */
  static void assertStillServes(BoundedHttpClient client, byte[] body) {
    eventually("a legitimate request is served", () -> isServed(client, body));
  }

  private static boolean isServed(BoundedHttpClient client, byte[] body) {
    try {
      return client.call("POST", "/honest", body, Duration.ofSeconds(30)).status() == 200;
    } catch (IOException e) {
      return false;
    }
  }

  static void eventually(String description, BooleanSupplier condition) {
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError("timed out waiting until " + description);
      }
      LockSupport.parkNanos(1_000_000);
    }
  }
}
