package org.personalcontainers.agent.logs;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A fake daemon that responds like Docker 26. It returns the configured response for a path, or
 * 404.
 */
final class FakeLogApi implements AutoCloseable {
  private final ServerSocketChannel server;
  private final Map<String, byte[]> responses = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<SocketChannel> open = new CopyOnWriteArrayList<>();

  FakeLogApi(Path socket) throws IOException {
    server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(socket));
    Thread.startVirtualThread(this::serve);
    json(
        "/nodes",
        200,
        "[{\"ID\":\"n1\",\"Description\":{\"Hostname\":\"pi1\"}},"
            + "{\"ID\":\"n2\",\"Description\":{\"Hostname\":\"pi2\"}}]");
  }

  /** Sets the response for a path, regardless of the query. */
  void json(String path, int status, String json) {
    respondWith(
        path,
        "HTTP/1.0 " + status + " So\r\nConnection: close\r\n\r\n",
        json.getBytes(StandardCharsets.UTF_8));
  }

  void frames(String path, byte[]... frames) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] frame : frames) {
      all.writeBytes(frame);
    }
    respondWith(path, head("application/vnd.docker.multiplexed-stream"), all.toByteArray());
  }

  void lines(String path, String text) {
    respondWith(
        path, head("application/vnd.docker.raw-stream"), text.getBytes(StandardCharsets.UTF_8));
  }

  static String head(String type) {
    return "HTTP/1.0 200 OK\r\nContent-Type: " + type + "\r\n\r\n";
  }

  private void respondWith(String path, String head, byte[] body) {
    ByteArrayOutputStream response = new ByteArrayOutputStream();
    response.writeBytes(head.getBytes(StandardCharsets.UTF_8));
    response.writeBytes(body);
    responses.put(path, response.toByteArray());
  }

  /**
   * Encodes one frame of a multiplexed stream.
   *
   * @param stream 1 for stdout, 2 for stderr, 3 for Swarm errors
   */
  static byte[] frame(int stream, String text) {
    try {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      ByteArrayOutputStream frame = new ByteArrayOutputStream();
      DataOutputStream out = new DataOutputStream(frame);
      out.writeInt(stream << 24);
      out.writeInt(bytes.length);
      out.write(bytes);
      return frame.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String line(String second, String node, String task, String text) {
    return "2026-11-30T10:00:%sZ com.docker.swarm.node.id=%s,com.docker.swarm.task.id=%s %s\n"
        .formatted(second, node, task, text);
  }

  List<String> requests() {
    return List.copyOf(requests);
  }

  private void serve() {
    try {
      while (true) {
        SocketChannel client = server.accept();
        open.add(client);
        Thread.startVirtualThread(() -> handle(client));
      }
    } catch (ClosedChannelException e) {
      // The test has finished.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Keeps the connection open for a follow request. */
  private void handle(SocketChannel client) {
    try {
      BufferedReader in =
          new BufferedReader(
              new InputStreamReader(Channels.newInputStream(client), StandardCharsets.UTF_8));
      String target = in.readLine().split(" ", -1)[1].replaceFirst("/v1\\.[0-9]+", "");
      while (!in.readLine().isEmpty()) {
        // Skips the headers.
      }
      requests.add(target);
      byte[] notFound =
          "HTTP/1.0 404 No\r\n\r\n{\"message\":\"not found\"}".getBytes(StandardCharsets.UTF_8);
      client.write(
          ByteBuffer.wrap(responses.getOrDefault(target.replaceFirst("\\?.*", ""), notFound)));
      if (!target.contains("follow=true")) {
        client.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (SocketChannel client : open) {
      client.close();
    }
  }
}
