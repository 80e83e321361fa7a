package org.personalcontainers.cli.client;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.UnknownOutcomeHint;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.RequestNotSentException;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.StreamedResponse;

/**
 * A client for the API of a manager or agent. It converts error responses into messages for the
 * user.
 */
public final class ApiClient implements AutoCloseable {
  private static final String SLOW_READ =
      "reading the backup repository; the first time can take minutes";

  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  /** Several keep-alive intervals of the manager. */
  private static final Duration STREAM_TIMEOUT = Duration.ofSeconds(15);

  /** How long a download may receive nothing. */
  private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(5);

  private static final int MAX_ERROR_BYTES = 64 * 1024;

  /** Covers an election with a split vote, and the new leader's first observations. */
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration MIN_ATTEMPT_TIME = Duration.ofSeconds(2);
  private static final Duration RETRY_DELAY = Duration.ofMillis(500);

  /** A short wait is normal, for example for the first leader of a new cluster. */
  private static final int SILENT_RETRIES = 4;

  private final ApiTransport transport;
  private final Consumer<String> warnings;
  private final Duration retryTimeout;
  private final int timeoutFactor;

  private ApiClient(
      ApiTransport transport, Consumer<String> warnings, Duration retryTimeout, int timeoutFactor) {
    this.transport = transport;
    this.warnings = warnings;
    this.retryTimeout = retryTimeout;
    this.timeoutFactor = timeoutFactor;
  }

  /** Creates a client that retries through an election, unless PCCTL_NO_RETRY is set. */
  ApiClient(ApiTransport transport, CliConsole console) {
    this(
        transport,
        console::warnOnce,
        console.environment().variable("PCCTL_NO_RETRY").isPresent()
            ? Duration.ZERO
            : RETRY_TIMEOUT.multipliedBy(console.environment().timeoutFactor()),
        console.environment().timeoutFactor());
  }

  /** Creates a client that sends each request once. */
  ApiClient(String name, BoundedHttpClient httpClient) {
    this(new ApiTransport.Direct(name, httpClient), _ -> {}, Duration.ZERO, 1);
  }

  /** Returns a client on the same connection that does not wait for a leader. */
  public ApiClient withoutRetries() {
    return new ApiClient(transport, warnings, Duration.ZERO, timeoutFactor);
  }

  /** Returns the name of the server for use in messages. */
  public String name() {
    return transport.name();
  }

  /** Returns the command with the option that the user needs to reach the same cluster. */
  public String withContext(String command) {
    return command + transport.contextOption();
  }

  /** Returns the host of the server. */
  public String host() {
    return isRemote() ? URI.create(name()).getHost() : "127.0.0.1";
  }

  /** Returns the URL of the server, or empty on a Unix socket. */
  public Optional<String> url() {
    if (!isRemote()) {
      return Optional.empty();
    }
    return Optional.of("https://" + host() + ":" + ClusterContext.address(name()).getPort());
  }

  private boolean isRemote() {
    return name().startsWith("https:");
  }

  /** Calls an endpoint that needs no parameters. */
  public <R> R send(ApiEndpoint<NoBody, R> endpoint) {
    return send(endpoint.call());
  }

  /** Sends a request and returns the decoded response. Throws {@link CliException} on an error. */
  public <R> R send(ApiCall<?, R> call) {
    return decodeResponse(call, exchange(call));
  }

  /** Like {@link #send(ApiCall)}, with one time limit for the request and its retries. */
  public <R> R sendWithin(Duration normalLimit, ApiCall<?, R> call) {
    Duration limit = normalLimit.multipliedBy(timeoutFactor);
    long deadline = System.nanoTime() + limit.toNanos();
    Duration retryFor = Collections.min(List.of(retryTimeout, limit.minus(MIN_ATTEMPT_TIME)));
    return decodeResponse(
        call, exchange(call, retryFor, () -> Duration.ofNanos(deadline - System.nanoTime())));
  }

  private <R> R decodeResponse(ApiCall<?, R> call, ClientResponse received) {
    R response = read(requireSuccess(received).body(), call.endpoint().responseType());
    if (response instanceof ClusterStatus status) {
      transport.updateManagers(status);
    }
    return response;
  }

  /**
   * Returns the cluster name. Confirmation prompts include it, because a user can have several
   * contexts.
   */
  public ClusterName cluster() {
    return send(ClusterApi.GET_CLUSTER).cluster();
  }

  /** Returns empty if the resource does not exist or there is no cluster. */
  public <R> Optional<R> find(ApiCall<?, R> call) {
    ClientResponse response = exchange(call);
    if (!response.isSuccess()
        && Set.of(ErrorCode.NOT_FOUND, ErrorCode.NO_CLUSTER)
            .contains(parseError(response).code())) {
      return Optional.empty();
    }
    return Optional.of(read(requireSuccess(response).body(), call.endpoint().responseType()));
  }

  /** Passes server-sent events to the listener until it returns false or the stream ends. */
  public <R> void stream(ApiCall<?, R> call, Predicate<R> listener) {
    String target = RequestTarget.of(call).toString();
    JsonCodec<R> codec = JsonCodec.large(call.endpoint().responseType());
    try (StreamedResponse response =
        transport.stream(call.endpoint().method(), target, call.encodeBody(), STREAM_TIMEOUT)) {
      if (response.status() != 200) {
        throw toException(response.readAll(MAX_ERROR_BYTES, STREAM_TIMEOUT));
      }
      Optional<String> line;
      while ((line = response.readLine(STREAM_TIMEOUT)).isPresent()) {
        if (line.get().startsWith("data:")) {
          byte[] data = line.get().substring("data:".length()).getBytes(StandardCharsets.UTF_8);
          if (!listener.test(decode(data, codec))) {
            return;
          }
        }
      }
    } catch (IOException e) {
      throw CliException.unreachable("the connection to the manager failed: " + e.getMessage());
    }
  }

  /** Copies a file of any size. Throws if the response breaks off. */
  public void download(ApiCall<?, byte[]> call, OutputStream out) {
    while (!tryDownload(call, out)) {
      warnings.accept(SLOW_READ);
    }
  }

  private boolean tryDownload(ApiCall<?, byte[]> call, OutputStream out) {
    try (StreamedResponse response =
        transport.stream(
            call.endpoint().method(),
            RequestTarget.of(call).toString(),
            call.encodeBody(),
            TIMEOUT)) {
      if (response.status() != 200) {
        ClientResponse error = response.readAll(MAX_ERROR_BYTES, STREAM_TIMEOUT);
        if (parseError(error).code() == ErrorCode.IN_PROGRESS) {
          return false;
        }
        throw toException(error);
      }
      byte[] buffer = new byte[64 * 1024];
      for (int count;
          (count = response.parse(DOWNLOAD_TIMEOUT, body -> body.read(buffer))) >= 0; ) {
        out.write(buffer, 0, count);
      }
      return true;
    } catch (IOException e) {
      throw CliException.failed("the download is incomplete: " + e.getMessage());
    }
  }

  private <R> R read(byte[] body, Class<R> type) {
    return type == NoBody.class ? type.cast(NoBody.INSTANCE) : decode(body, JsonCodec.large(type));
  }

  private <R> R decode(byte[] body, JsonCodec<R> codec) {
    try {
      return codec.read(body);
    } catch (DecodeException e) {
      throw CliException.failed(
          "cannot parse the response from "
              + name()
              + ": "
              + e.getMessage()
              + "\npcctl may be older than the manager. To check its version, run: pcctl version");
    }
  }

  private ClientResponse exchange(ApiCall<?, ?> call) {
    return exchange(call, retryTimeout, () -> TIMEOUT.multipliedBy(timeoutFactor));
  }

  private ClientResponse exchange(
      ApiCall<?, ?> call, Duration retryFor, Supplier<Duration> timeout) {
    byte[] body = call.encodeBody();
    RequestTarget target = RequestTarget.of(call);
    boolean repeatable =
        call.endpoint().idempotent()
            || "true".equals(call.query().get(ApiParameters.DRY_RUN.name()));
    long deadline = System.nanoTime() + retryFor.toNanos();
    Optional<ClientResponse> lastError = Optional.empty();
    for (int retries = 0; ; retries++) {
      String method = call.endpoint().method();
      try {
        ClientResponse response = transport.call(method, target.toString(), body, timeout.get());
        // The manager has waited for the read, and the agent limits its time.
        while (!response.isSuccess() && parseError(response).code() == ErrorCode.IN_PROGRESS) {
          warnings.accept(SLOW_READ);
          response = transport.call(method, target.toString(), body, timeout.get());
        }
        if (!canRetry(response, repeatable) || System.nanoTime() - deadline >= 0) {
          return response;
        }
        lastError = Optional.of(response);
      } catch (RequestNotSentException e) {
        throw CliException.unreachable(
            name() + " is unreachable: " + e.getMessage() + "\n" + unreachableHint());
      } catch (IOException e) {
        if (!repeatable || System.nanoTime() - deadline >= 0) {
          // The last attempt may have had little time, so an earlier response explains more.
          return lastError
              .filter(_ -> method.equals("GET"))
              .orElseThrow(() -> connectionLost(method, target, e));
        }
      }
      if (retries >= SILENT_RETRIES) {
        warnings.accept(
            "the leader is unavailable; retrying for up to " + retryFor.toSeconds() + "s");
      }
      UnreachableRetry.pause(RETRY_DELAY);
    }
  }

  /** A change that may have been applied is sent again only if that has no further effect. */
  private boolean canRetry(ClientResponse response, boolean repeatable) {
    if (response.isSuccess()) {
      return false;
    }
    ErrorCode code = parseError(response).code();
    return code == ErrorCode.NO_LEADER || (code == ErrorCode.UNKNOWN_OUTCOME && repeatable);
  }

  private ClientResponse requireSuccess(ClientResponse response) {
    if (response.isSuccess()) {
      return response;
    }
    throw toException(response);
  }

  private CliException connectionLost(String method, RequestTarget target, IOException cause) {
    return CliException.unreachable(
        "connection to "
            + name()
            + " was lost: "
            + cause.getMessage()
            + (method.equals("GET")
                ? "\nTry again."
                : "\nThe request may or may not have been applied: "
                    + new UnknownOutcomeHint(target.path()).remedy()));
  }

  private String unreachableHint() {
    return isRemote()
        ? "Check that the manager is running and that the address is correct."
        : "To check that it is running, run: systemctl status personal-containers-manager"
            + " personal-containers-agent";
  }

  private CliException toException(ClientResponse response) {
    return toException(parseError(response));
  }

  /** Converts an error that arrived in a response or in a stream. */
  public static CliException toException(ApiError error) {
    StringJoiner lines = new StringJoiner("\n");
    lines.add(error.message());
    error
        .conflict()
        .map(ApiError.Conflict::diff)
        .filter(diff -> !diff.isEmpty())
        .ifPresent(diff ->
            lines.add("  Changes made in the meantime:").add(diff.indent(2).stripTrailing()));
    if (!error.remedy().isEmpty()) {
      lines.add(error.remedy());
    }
    return exceptionFor(error.code(), lines.toString()).withProblems(error.problems());
  }

  private static CliException exceptionFor(ErrorCode code, String message) {
    return switch (code) {
      case BAD_REQUEST,
          NOT_FOUND,
          UNKNOWN_ENDPOINT,
          UNPROCESSABLE,
          INVALID_SPEC,
          INVALID_STACK,
          IMAGE_NOT_FOUND ->
          CliException.invalidInput(message);
      case NO_CLUSTER, UNAVAILABLE, NO_LEADER, UNKNOWN_OUTCOME -> CliException.unreachable(message);
      default -> CliException.failed(message);
    };
  }

  private ApiError parseError(ClientResponse response) {
    try {
      return JsonCodec.of(ApiError.class).read(response.body());
    } catch (DecodeException e) {
      String text = new String(response.body(), StandardCharsets.UTF_8).strip();
      return ApiError.of(
          ErrorCode.ofStatus(response.status()),
          name() + " returned " + response.status() + ": " + text,
          "");
    }
  }

  @Override
  public void close() {
    transport.close();
  }
}
