package org.personalcontainers.agent.docker.client;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.TokenFilter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientConfig;
import com.github.dockerjava.core.DockerClientConfigDelegate;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.RequestNotSentException;
import org.personalcontainers.transport.http.StreamedResponse;

/**
 * The agent's Docker client. It runs docker-java's typed commands, and sends raw JSON through the
 * same transport where the typed model drops fields or fails on an unknown enum value.
 */
public final class DockerApiClient {
  public static final ObjectMapper JSON = new ObjectMapper();
  public static final DockerApiResponse EMPTY = new DockerApiResponse.Ok(MissingNode.getInstance());

  /**
   * The API version of Docker Engine 25, the oldest supported engine. Docker 29.0 accepts no older
   * version.
   */
  private static final String API_VERSION = "1.44";

  private static final String PATH_PREFIX = "/v" + API_VERSION;

  private static final String ENGINE_TOO_OLD =
      "Docker Engine is too old; upgrade docker.io or docker-ce to version 25 or newer";

  /**
   * Reads neither the environment nor a config file. The mapper is shared, because the default
   * creates a new one, with empty caches, for each client.
   */
  private static final DockerClientConfig CONFIG =
      new DockerClientConfigDelegate(
          new DefaultDockerClientConfig.Builder().withApiVersion(API_VERSION).build()) {
        private final ObjectMapper mapper = DockerClientConfig.getDefaultObjectMapper();

        @Override
        public ObjectMapper getObjectMapper() {
          return mapper;
        }
      };

  /** A JSON tree takes six times the size of its text, and must fit into the agent's small heap. */
  private static final int MAX_BYTES = 2_500_000;

  /** About 1500 tasks, parsed one at a time. */
  private static final int MAX_STREAMED_BYTES = 6 << 20;

  private final Path socket;
  private final Duration timeout;
  private final Lock largeResponseLock;

  /** Creates a client with its own lock for large responses. */
  public DockerApiClient(Path socket, Duration timeout) {
    this(socket, timeout, new ReentrantLock());
  }

  /**
   * Creates a client.
   *
   * @param largeResponseLock held while a large response is read, because the agent's heap has room
   *     for only one
   */
  public DockerApiClient(Path socket, Duration timeout, Lock largeResponseLock) {
    this.socket = socket;
    this.timeout = timeout;
    this.largeResponseLock = largeResponseLock;
  }

  /** Returns a client for the same daemon with a different timeout. */
  public DockerApiClient withTimeout(Duration other) {
    return new DockerApiClient(socket, other, largeResponseLock);
  }

  /** Runs a typed command that has a complete response. The result has no body. */
  public DockerApiResponse run(Consumer<DockerClient> command) {
    try {
      command.accept(
          DockerClientImpl.getInstance(
              CONFIG, DockerSocketTransport.buffered(socket, timeout, MAX_BYTES)));
      return EMPTY;
    } catch (RuntimeException e) {
      if (e instanceof DockerException || e.getCause() instanceof IOException) {
        return classify(e);
      }
      throw e;
    }
  }

  /**
   * Returns a client for typed commands that stream to a {@link DockerStreamCallback}.
   *
   * @param querySuffix encoded parameters that the command cannot send, each starting with "&amp;"
   */
  public DockerClient streaming(String querySuffix) {
    return DockerClientImpl.getInstance(
        CONFIG, DockerSocketTransport.streaming(socket, timeout, querySuffix));
  }

  public DockerApiResponse get(String path) {
    return send(getRequest(path));
  }

  public DockerApiResponse get(String path, Map<String, String> headers) {
    return send(
        Request.builder()
            .method(Request.Method.GET)
            .path(PATH_PREFIX + path)
            .putAllHeaders(headers)
            .build());
  }

  private static Request getRequest(String path) {
    return Request.builder().method(Request.Method.GET).path(PATH_PREFIX + path).build();
  }

  /** Lists the objects of a kind that match one of the filter values. */
  public DockerApiResponse list(String kind, String filter, Collection<String> values) {
    String path = filtered(kind, filter, values);
    if (kind.equals("/configs")) {
      return listConfigs(path);
    }
    return kind.equals(TaskListReader.KIND)
        ? sendExclusively(path, MAX_STREAMED_BYTES, DockerApiClient::tasks)
        : sendExclusively(path, MAX_BYTES, DockerApiClient::json);
  }

  /** Docker lists configs with their content, which can exceed the heap and is skipped here. */
  private DockerApiResponse listConfigs(String path) {
    TokenFilter withoutData =
        new TokenFilter() {
          @Override
          public @Nullable TokenFilter includeProperty(String name) {
            return name.equals("Data") ? null : this;
          }

          @Override
          public boolean includeEmptyArray(boolean contentsFiltered) {
            return true;
          }
        };
    try (BoundedHttpClient client = BoundedHttpClient.unix(socket);
        StreamedResponse response =
            client.stream("GET", PATH_PREFIX + path, Map.of(), new byte[0], timeout)) {
      if (response.status() >= 300) {
        return new DockerApiResponse.Failed(
            response.status(), message(response.readAll(MAX_BYTES, timeout).text()));
      }
      JsonNode list =
          response.parse(
              timeout,
              body ->
                  JSON.readTree(
                      new FilteringParserDelegate(
                          JSON.createParser(body),
                          withoutData,
                          TokenFilter.Inclusion.INCLUDE_ALL_AND_PATH,
                          true)));
      return list == null ? EMPTY : new DockerApiResponse.Ok(list);
    } catch (IOException e) {
      return classify(e);
    }
  }

  /** Streams a long list to the consumer, one element at a time. */
  public DockerApiResponse forEach(String path, Consumer<JsonNode> consumer) {
    return sendExclusively(
        path,
        MAX_STREAMED_BYTES,
        response -> {
          readEach(response.getBody(), consumer);
          return EMPTY;
        });
  }

  static void readEach(InputStream list, Consumer<JsonNode> consumer) throws IOException {
    try (JsonParser parser = JSON.createParser(list)) {
      readEach(parser, consumer);
    }
  }

  /**
   * Parses the next array one element at a time, because a tree of the whole array needs many times
   * the memory.
   */
  public static void readEach(JsonParser parser, Consumer<JsonNode> consumer) throws IOException {
    if (parser.nextToken() != JsonToken.START_ARRAY) {
      throw new IOException("expected a JSON array");
    }
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      consumer.accept(JSON.readTree(parser));
    }
  }

  public static String filtered(String kind, String filter, Collection<String> values) {
    return kind + (kind.contains("?") ? "&" : "?") + "filters=" + filters(filter, values);
  }

  private static String filters(String filter, Collection<String> values) {
    ObjectNode filters = JSON.createObjectNode();
    values.forEach(filters.putArray(filter)::add);
    return URLEncoder.encode(filters.toString(), StandardCharsets.UTF_8);
  }

  /** Reads an object and passes it to the action. */
  public DaemonResult getAndApply(String path, Function<JsonNode, DaemonResult> action) {
    DockerApiResponse response = get(path);
    return response instanceof DockerApiResponse.Ok(JsonNode body)
        ? action.apply(body)
        : DockerResults.from(response);
  }

  /** Returns the value of a response header, or a missing node if the header is absent. */
  DockerApiResponse header(String path, String name) {
    return send(
        getRequest(path),
        MAX_BYTES,
        response ->
            new DockerApiResponse.Ok(
                response.getHeaders().getOrDefault(name, List.of()).stream()
                    .findFirst()
                    .<JsonNode>map(TextNode::valueOf)
                    .orElse(MissingNode.getInstance())));
  }

  public DockerApiResponse post(String path, JsonNode body) {
    return post(path, Map.of(), body);
  }

  public DockerApiResponse post(String path, Map<String, String> headers, JsonNode body) {
    return send(
        Request.builder()
            .method(Request.Method.POST)
            .path(PATH_PREFIX + path)
            .putAllHeaders(headers)
            .putHeader("Content-Type", "application/json")
            .bodyBytes(bytes(body))
            .build());
  }

  /**
   * Receives one message of a stream. An exception closes the connection, which cancels the
   * request.
   */
  public interface MessageConsumer {
    void accept(JsonNode message) throws IOException;
  }

  /** Sends a request whose response is a stream of JSON messages, such as a pull. */
  public void postAndFollow(String path, Map<String, String> headers, MessageConsumer consumer)
      throws IOException {
    try (BoundedHttpClient client = BoundedHttpClient.unix(socket);
        StreamedResponse response =
            client.stream("POST", PATH_PREFIX + path, headers, new byte[0], timeout)) {
      if (response.status() >= 300) {
        throw new IOException(message(response.readAll(MAX_BYTES, timeout).text()));
      }
      response.parse(
          timeout,
          body -> {
            try (JsonParser parser = JSON.createParser(body)) {
              while (parser.nextToken() != null) {
                consumer.accept(JSON.readTree(parser));
              }
            }
            return EMPTY;
          });
    }
  }

  /** Sends a request after which Docker uses the connection for the streams of a process. */
  public StreamedResponse attach(String path, JsonNode body) throws IOException {
    try (BoundedHttpClient client = BoundedHttpClient.unix(socket)) {
      Map<String, String> headers = Map.of("Content-Type", "application/json");
      StreamedResponse response =
          client.stream("POST", PATH_PREFIX + path, headers, bytes(body), timeout);
      if (response.status() == 200) {
        return response;
      }
      try (response) {
        throw new IOException(message(response.readAll(MAX_BYTES, timeout).text()));
      }
    }
  }

  private DockerApiResponse send(Request request) {
    return send(request, MAX_BYTES, DockerApiClient::json);
  }

  /** The timeout covers both the wait for the lock and the request. */
  private DockerApiResponse sendExclusively(String path, int maxBytes, ResponseReader reader) {
    long deadline = System.nanoTime() + timeout.toNanos();
    if (!tryLock()) {
      return timedOut();
    }
    try {
      Duration remaining = Duration.ofNanos(deadline - System.nanoTime());
      DockerApiResponse response =
          remaining.isPositive()
              ? withTimeout(remaining).send(getRequest(path), maxBytes, reader)
              : timedOut();
      return response instanceof DockerApiResponse.Ok || deadline - System.nanoTime() > 0
          ? response
          : timedOut();
    } finally {
      largeResponseLock.unlock();
    }
  }

  /**
   * Uses the same message for every cause, because a different message would count as a status
   * change.
   */
  private DockerApiResponse timedOut() {
    return new DockerApiResponse.NoResponse(
        "Docker at %s did not return a list within %d ms (large requests run one at a time)"
            .formatted(socket, timeout.toMillis()));
  }

  private boolean tryLock() {
    try {
      return largeResponseLock.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Reads a successful response. */
  private interface ResponseReader {
    DockerApiResponse read(Response response) throws IOException;
  }

  private DockerApiResponse send(Request request, int maxBytes, ResponseReader reader) {
    try (Response response =
        DockerSocketTransport.buffered(socket, timeout, maxBytes).execute(request)) {
      return response.getStatusCode() < 300 ? reader.read(response) : failed(response);
    } catch (IOException | UncheckedIOException e) {
      return classify(e);
    }
  }

  private static DockerApiResponse failed(Response response) throws IOException {
    String body = new String(response.getBody().readAllBytes(), StandardCharsets.UTF_8);
    return new DockerApiResponse.Failed(response.getStatusCode(), message(body));
  }

  private static DockerApiResponse json(Response response) throws IOException {
    return new DockerApiResponse.Ok(JSON.readTree(response.getBody()));
  }

  private static DockerApiResponse tasks(Response response) throws IOException {
    return new DockerApiResponse.Ok(TaskListReader.read(response.getBody()));
  }

  /** Classifies an exception of docker-java or the transport. */
  DockerApiResponse classify(Throwable failure) {
    if (failure instanceof DockerException error) {
      String body = String.valueOf(error.getMessage()).replaceFirst("^Status [0-9]+: ", "");
      return new DockerApiResponse.Failed(error.getHttpStatus(), message(body));
    }
    Throwable cause =
        failure instanceof RuntimeException && failure.getCause() instanceof IOException wrapped
            ? wrapped
            : failure;
    String reason = "Docker at " + socket + ": " + cause.getMessage();
    return cause instanceof RequestNotSentException
        ? new DockerApiResponse.NotConnected(reason)
        : new DockerApiResponse.NoResponse(reason);
  }

  /**
   * Extracts the text from Docker's {"message": ...} error body. Returns any other body unchanged.
   */
  public static String message(String text) {
    try {
      String message = JSON.readTree(text).path("message").asText();
      if (message.startsWith("client version " + API_VERSION + " is too new")) {
        return ENGINE_TOO_OLD;
      }
      return message.isEmpty() ? text.strip() : message;
    } catch (JsonProcessingException e) {
      return text.strip();
    }
  }

  public static byte[] bytes(JsonNode body) {
    try {
      return JSON.writeValueAsBytes(body);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
