package org.personalcontainers.transport.http;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;
import org.personalcontainers.transport.acceptor.Sockets;

/**
 * An HTTP response whose body is read as it arrives. One thread reads. Any thread can close the
 * response, which makes a blocked read fail; so does interrupting the reader.
 */
public final class StreamedResponse implements AutoCloseable {
  private static final int MAX_LINE_BYTES = 1 << 20;

  /** One large read needs a direct buffer of its size. */
  private static final int READ_BYTES = 16 * 1024;

  private final SocketChannel channel;
  private final int status;
  private final SortedMap<String, List<String>> headers = new TreeMap<>();
  private final InputStream body;
  private final long length;
  private byte[] lineBuffer = {};
  private int lineAt;
  private int lineEnd;

  /**
   * Creates a response.
   *
   * @param length the size of the body, or a negative number if it is unknown
   */
  StreamedResponse(SocketChannel channel, HttpResponse head, InputStream body, long length) {
    this.channel = channel;
    this.status = head.getCode();
    this.body = body;
    this.length = length;
    for (Header header : head.getHeaders()) {
      headers
          .computeIfAbsent(header.getName().toLowerCase(Locale.ROOT), name -> new ArrayList<>(1))
          .add(header.getValue());
    }
  }

  public int status() {
    return status;
  }

  /** Returns the headers by lower-case name. */
  public SortedMap<String, List<String>> headers() {
    return headers;
  }

  /** Returns the body, without a timeout or a size limit. Closing it closes the response. */
  public InputStream body() {
    return new FilterInputStream(body) {
      @Override
      public void close() {
        // HttpCore's stream would read to the end, which may never come.
        StreamedResponse.this.close();
      }
    };
  }

  /**
   * Returns a stream to a server that keeps reading after it has responded, as Docker does for a
   * process's standard input. Closing it leaves the response open. Only for Unix sockets.
   */
  public OutputStream hijack() {
    return new FilterOutputStream(Channels.newOutputStream(channel)) {
      @Override
      public void write(byte[] data, int offset, int count) throws IOException {
        for (int at = 0; at < count; at += READ_BYTES) {
          out.write(data, offset + at, Math.min(READ_BYTES, count - at));
        }
      }

      @Override
      public void close() throws IOException {
        channel.shutdownOutput();
      }
    };
  }

  /**
   * Returns the next UTF-8 line without its line break, or empty at the end of the body. It reads
   * ahead, so it cannot be combined with the other ways to read the body.
   *
   * @throws java.net.SocketTimeoutException if no line arrives in time; the response is then closed
   * @throws IOException if the connection is lost or the line is longer than 1 MiB
   */
  public Optional<String> readLine(Duration timeout) throws IOException {
    return ClientConnection.withDeadline(
        channel, System.nanoTime() + timeout.toNanos(), this::nextLine);
  }

  private Optional<String> nextLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    if (!fillLineBuffer()) {
      return Optional.empty();
    }
    boolean complete = false;
    while (!complete && fillLineBuffer()) {
      int start = lineAt;
      while (lineAt < lineEnd && lineBuffer[lineAt] != '\n') {
        lineAt++;
      }
      line.write(lineBuffer, start, lineAt - start);
      if (line.size() > MAX_LINE_BYTES) {
        throw new IOException("response has a line longer than " + MAX_LINE_BYTES + " bytes");
      }
      complete = lineAt++ < lineEnd;
    }
    String text = line.toString(StandardCharsets.UTF_8);
    return Optional.of(text.endsWith("\r") ? text.substring(0, text.length() - 1) : text);
  }

  /** Returns false at the end of the body. */
  private boolean fillLineBuffer() throws IOException {
    if (lineAt >= lineEnd) {
      lineBuffer = lineBuffer.length == 0 ? new byte[READ_BYTES] : lineBuffer;
      lineEnd = body.read(lineBuffer);
      lineAt = 0;
    }
    return lineEnd >= 0;
  }

  /** Reads the whole body, for example that of an error response. */
  public ClientResponse readAll(int maxBytes, Duration timeout) throws IOException {
    return ClientConnection.withDeadline(
        channel, System.nanoTime() + timeout.toNanos(), () -> readAll(maxBytes));
  }

  /**
   * Reads the whole body into small buffers. Unlike one array, they are never copied, which halves
   * the memory for a large body of unknown length.
   */
  public InputStream buffer(int maxBytes, Duration timeout) throws IOException {
    return ClientConnection.withDeadline(
        channel, System.nanoTime() + timeout.toNanos(), () -> buffer(maxBytes));
  }

  /** Reads a body that is too large for memory. */
  public interface BodyParser<T> {
    T parse(InputStream body) throws IOException;
  }

  /** Passes the body to the parser as it arrives, without a size limit. */
  public <T> T parse(Duration timeout, BodyParser<T> parser) throws IOException {
    return ClientConnection.withDeadline(
        channel, System.nanoTime() + timeout.toNanos(), () -> parser.parse(body()));
  }

  private InputStream buffer(int maxBytes) throws IOException {
    List<InputStream> parts = new ArrayList<>();
    long size = 0;
    while (Math.max(size, length) <= maxBytes) {
      byte[] part = body.readNBytes(READ_BYTES);
      parts.add(new ByteArrayInputStream(part));
      size += part.length;
      if (part.length < READ_BYTES && size <= maxBytes) {
        return new SequenceInputStream(Collections.enumeration(parts));
      }
    }
    throw tooLarge(maxBytes);
  }

  private static IOException tooLarge(int maxBytes) {
    return new IOException("response is larger than " + maxBytes + " bytes");
  }

  ClientResponse readAll(int maxBytes) throws IOException {
    int limit = (int) Math.min(length < 0 ? maxBytes : length, maxBytes);
    byte[] bytes = new byte[Math.min(limit, 4096)];
    int size = 0;
    while (size < limit && length <= maxBytes) {
      if (size == bytes.length) {
        // Both arrays exist during the copy, so the old one must be small when the new one has the
        // maximum size.
        bytes = Arrays.copyOf(bytes, size < limit / 8 ? 2 * size : limit);
      }
      int count = body.read(bytes, size, Math.min(READ_BYTES, bytes.length - size));
      if (count < 0) {
        break;
      }
      size += count;
    }
    if (length > maxBytes || body.read() >= 0) {
      throw tooLarge(maxBytes);
    }
    return new ClientResponse(
        status, headers, size == bytes.length ? bytes : Arrays.copyOf(bytes, size));
  }

  /** Closes the connection without reading the rest of the body. */
  @Override
  public void close() {
    Sockets.closeQuietly(channel);
  }
}
