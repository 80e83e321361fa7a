package org.personalcontainers.agent.docker.client;

import com.github.dockerjava.transport.DockerHttpClient;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.StreamedResponse;

/**
 * The transport for docker-java. It uses one connection per request, so that slow requests do not
 * block others. The stock transports are unsuitable: they repeat a POST after a 503 and have no
 * timeout on a Unix socket, although a request hangs for as long as the swarm leader is frozen.
 */
record DockerSocketTransport(
    Path socket, Duration timeout, OptionalInt maxBytes, String querySuffix)
    implements DockerHttpClient {
  private static final String MULTIPLEXED = "application/vnd.docker.multiplexed-stream";

  /** Returns a transport that reads each response completely, within the timeout and size limit. */
  static DockerHttpClient buffered(Path socket, Duration timeout, int maxBytes) {
    return new DockerSocketTransport(socket, timeout, OptionalInt.of(maxBytes), "");
  }

  /**
   * Returns a transport for events and logs. The timeout covers only the response headers.
   *
   * @param querySuffix appended to each request's query
   */
  static DockerHttpClient streaming(Path socket, Duration timeout, String querySuffix) {
    return new DockerSocketTransport(socket, timeout, OptionalInt.empty(), querySuffix);
  }

  @Override
  public Response execute(Request request) {
    if (request.hijackedInput() != null) {
      throw new UnsupportedOperationException("cannot send standard input to " + request.path());
    }
    long deadline = System.nanoTime() + timeout.toNanos();
    try (BoundedHttpClient client = BoundedHttpClient.unix(socket);
        InputStream input = request.body()) {
      byte[] body = input == null ? new byte[0] : input.readAllBytes();
      String path = request.path() + querySuffix;
      StreamedResponse response =
          client.stream(request.method(), path, request.headers(), body, timeout);
      return new SocketResponse(response, body(response, deadline));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private InputStream body(StreamedResponse response, long deadline) throws IOException {
    if (maxBytes.isPresent()) {
      try (response) {
        return response.buffer(maxBytes.getAsInt(), Duration.ofNanos(deadline - System.nanoTime()));
      }
    }
    return List.of(MULTIPLEXED).equals(response.headers().get("content-type"))
        ? withFullReads(response.body())
        : response.body();
  }

  /**
   * docker-java reports each read of up to 1024 bytes as a frame. With full reads, a shorter frame
   * marks the end of one of Docker's frames.
   */
  private static InputStream withFullReads(InputStream body) {
    return new FilterInputStream(body) {
      @Override
      public int read(byte[] target, int offset, int length) throws IOException {
        int count = in.readNBytes(target, offset, length);
        return count == 0 && length > 0 ? -1 : count;
      }
    };
  }

  @Override
  public void close() {
    // Each connection is closed with its response.
  }

  private record SocketResponse(StreamedResponse response, InputStream body) implements Response {
    @Override
    public int getStatusCode() {
      return response.status();
    }

    @Override
    public Map<String, List<String>> getHeaders() {
      return response.headers();
    }

    @Override
    public InputStream getBody() {
      return body;
    }

    @Override
    public void close() {
      response.close();
    }
  }
}
