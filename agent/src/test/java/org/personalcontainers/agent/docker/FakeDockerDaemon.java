package org.personalcontainers.agent.docker;

import java.io.BufferedReader;
import java.io.EOFException;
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
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.process.CommandRunner;

/** A fake Docker daemon that returns stubbed responses byte for byte. */
public final class FakeDockerDaemon implements AutoCloseable {
  public static final String NO_RESPONSE = "never";

  /** Generous, because a busy machine can delay either side for seconds. */
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Path socket;
  private final ServerSocketChannel server;
  private final Map<String, String> responses = new ConcurrentHashMap<>();
  private final Map<String, String> onceResponses = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Map<String, String> registryAuths = new ConcurrentHashMap<>();
  private final Map<String, String> bodies = new ConcurrentHashMap<>();
  private final List<SocketChannel> clients = new CopyOnWriteArrayList<>();
  private final List<String> openStreams = new CopyOnWriteArrayList<>();
  private final Thread serverThread;

  public FakeDockerDaemon(Path socket) throws IOException {
    this.socket = socket;
    server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(socket));
    serverThread = Thread.ofVirtual().start(this::serve);
  }

  /** Returns a client with a timeout that is never reached. */
  public DockerApiClient client() {
    return new DockerApiClient(socket, TIMEOUT);
  }

  public DockerEngine docker(Path root, CommandRunner runner) {
    return new DockerEngine(root, client(), TIMEOUT, runner, InstantSource.system());
  }

  /** Stubs a JSON response for a request such as "GET /info". */
  public FakeDockerDaemon stub(String request, int status, String json) {
    return stubRaw(request, respond(status, json));
  }

  /** Stubs a response for the next matching request only. Later requests get the regular stub. */
  public FakeDockerDaemon stubOnce(String request, int status, String json) {
    onceResponses.put(request, respond(status, json));
    return this;
  }

  private static String respond(int status, String json) {
    int length = json.getBytes(StandardCharsets.UTF_8).length;
    return "HTTP/1.1 " + status + " Stub\r\nContent-Length: " + length + "\r\n\r\n" + json;
  }

  public FakeDockerDaemon stubRaw(String request, String bytes) {
    responses.put(request, bytes);
    return this;
  }

  /** Stubs a response after which the connection stays open. */
  void stubOpenStream(String request, String bytes) {
    openStreams.add(request);
    responses.put(request, bytes);
  }

  public List<String> requests() {
    return List.copyOf(requests);
  }

  /** Returns the body of the last matching request. */
  public String body(String request) {
    return bodies.getOrDefault(request, "");
  }

  /** Returns the decoded registry credential of a matching request, or an empty string. */
  public String registryAuth(String request) {
    return registryAuths.getOrDefault(request, "");
  }

  private void serve() {
    try {
      while (true) {
        handle(server.accept());
      }
    } catch (ClosedChannelException e) {
      // The daemon was closed.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A client that disconnects early does not affect other clients. */
  private void handle(SocketChannel client) throws IOException {
    try {
      respond(client);
    } catch (IOException e) {
      client.close();
    }
  }

  private void respond(SocketChannel client) throws IOException {
    clients.add(client);
    BufferedReader in =
        new BufferedReader(
            new InputStreamReader(Channels.newInputStream(client), StandardCharsets.UTF_8));
    String request = line(in).replaceFirst("/v1\\.[0-9]+", "").replace(" HTTP/1.1", "");
    bodies.put(request, readBody(request, in));
    requests.add(request);
    String stubbed =
        responses.getOrDefault(request, "HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n");
    String bytes = Optional.ofNullable(onceResponses.remove(request)).orElse(stubbed);
    if (!bytes.equals(NO_RESPONSE)) {
      ByteBuffer buffer = ByteBuffer.wrap(bytes.getBytes(StandardCharsets.UTF_8));
      while (buffer.hasRemaining()) {
        client.write(buffer);
      }
      if (!openStreams.contains(request)) {
        client.close();
      }
    }
  }

  private static String line(BufferedReader in) throws IOException {
    String line = in.readLine();
    if (line == null) {
      throw new EOFException("the client disconnected before it sent a complete request");
    }
    return line;
  }

  /**
   * Reads the whole request, because closing with unread data resets the connection while the
   * client is still writing.
   */
  private String readBody(String request, BufferedReader in) throws IOException {
    int length = 0;
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      if (line.startsWith("Content-Length: ")) {
        length = Integer.parseInt(line.substring("Content-Length: ".length()));
      }
      if (line.startsWith("X-Registry-Auth: ")) {
        byte[] json = Base64.getUrlDecoder().decode(line.split(" ", 2)[1]);
        registryAuths.put(request, new String(json, StandardCharsets.UTF_8));
      }
    }
    StringBuilder body = new StringBuilder();
    while (body.length() < length) {
      body.append((char) in.read());
    }
    return body.toString();
  }

  /** No connection is accepted after this returns. */
  @Override
  public void close() throws IOException {
    server.close();
    for (SocketChannel client : clients) {
      client.close();
    }
    try {
      serverThread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
