package org.personalcontainers.cli.client;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.StringJoiner;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliMessageFormatter;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ClusterInfo;
import org.personalcontainers.core.api.ClusterStatus;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UnknownOutcomeHint;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.ClusterName;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.RequestNotSentException;
import org.personalcontainers.transport.http.RequestTarget;

/**
 * A client for the API of a manager or agent. It converts error responses into messages for the
 * user.
 */
public final class ApiClient implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final byte[] EMPTY_BODY = new byte[0];

  /** The status that a manager without a cluster returns. */
  private static final int NO_CLUSTER = 421;

  private static final RequestTarget CLUSTER = RequestTarget.of("/v1/cluster");

  private final ApiTransport transport;

  ApiClient(ApiTransport transport) {
    this.transport = transport;
  }

  ApiClient(String name, BoundedHttpClient httpClient) {
    this(new ApiTransport.Direct(name, httpClient));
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

  private boolean isRemote() {
    return name().startsWith("https:");
  }

  public <T> T get(RequestTarget target, JsonCodec<T> codec) {
    T response = read(call("GET", target, EMPTY_BODY), codec);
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
    return get(CLUSTER, JsonCodec.of(ClusterInfo.class)).cluster();
  }

  /** Returns empty if the resource does not exist or there is no cluster. */
  public <T> Optional<T> find(RequestTarget target, JsonCodec<T> codec) {
    ClientResponse response = exchange("GET", target, EMPTY_BODY);
    if (response.status() == 404 || response.status() == NO_CLUSTER) {
      return Optional.empty();
    }
    return Optional.of(read(requireSuccess(response), codec));
  }

  public <T> T send(String method, RequestTarget target, JsonCodec<T> codec) {
    return read(call(method, target, EMPTY_BODY), codec);
  }

  public <B, T> T send(
      String method, RequestTarget target, JsonCodec<B> bodyCodec, B body, JsonCodec<T> codec) {
    return read(call(method, target, bodyCodec.write(body)), codec);
  }

  /** Sends a body that is already encoded. */
  public <T> T send(String method, RequestTarget target, byte[] body, JsonCodec<T> codec) {
    return read(call(method, target, body), codec);
  }

  /** Sends a request whose response has no body. */
  public void send(String method, RequestTarget target) {
    call(method, target, EMPTY_BODY);
  }

  private <T> T read(ClientResponse response, JsonCodec<T> codec) {
    try {
      return codec.read(response.body());
    } catch (DecodeException e) {
      throw CliException.failed(
          "cannot parse the response from "
              + name()
              + ": "
              + e.getMessage()
              + "\npcctl may be older than the manager. To check its version, run: pcctl version");
    }
  }

  private ClientResponse call(String method, RequestTarget target, byte[] body) {
    return requireSuccess(exchange(method, target, body));
  }

  private ClientResponse requireSuccess(ClientResponse response) {
    if (response.isSuccess()) {
      return response;
    }
    throw toException(response.status(), response);
  }

  private ClientResponse exchange(String method, RequestTarget target, byte[] body) {
    try {
      return transport.call(method, target.toString(), body, TIMEOUT);
    } catch (RequestNotSentException e) {
      throw CliException.unreachable(
          name() + " is unreachable: " + e.getMessage() + "\n" + unreachableHint());
    } catch (IOException e) {
      throw CliException.unreachable(
          "connection to "
              + name()
              + " was lost: "
              + e.getMessage()
              + (method.equals("GET")
                  ? "\nTry again."
                  : "\nThe request may or may not have been applied: "
                      + new UnknownOutcomeHint(target.path()).remedy()));
    }
  }

  private String unreachableHint() {
    return isRemote()
        ? "Check that the manager is running and that the address is correct."
        : "To check that it is running, run: systemctl status personal-containers-manager"
            + " personal-containers-agent";
  }

  private CliException toException(int status, ClientResponse response) {
    ApiError error = parseError(response);
    StringJoiner lines = new StringJoiner("\n");
    lines.add(error.message());
    error
        .conflict()
        .map(ApiError.Conflict::diff)
        .filter(diff -> !diff.isEmpty())
        .ifPresent(
            diff ->
                lines.add("  Changes made in the meantime:").add(diff.indent(2).stripTrailing()));
    if (!error.remedy().isEmpty()) {
      lines.add(error.remedy());
    }
    return exceptionFor(status, lines.toString())
        .withProblems(error.problems().stream().map(CliMessageFormatter::splitRemedy).toList());
  }

  private static CliException exceptionFor(int status, String message) {
    return switch (status) {
      case 400, 404, 422 -> CliException.invalidInput(message);
      case NO_CLUSTER, 503 -> CliException.unreachable(message);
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
