package org.personalcontainers.cli.client;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliMessageFormatter;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.RequestNotSentException;
import org.personalcontainers.transport.http.StreamedResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Sends requests to the managers of a context, starting with the one that was last reachable. If a
 * connection fails, nothing was sent and the next manager is tried. A change that was sent to one
 * manager is never sent to another.
 */
final class FailoverTransport implements ApiTransport {
  /** Limits how long an unreachable manager delays the next one. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The statuses of a manager that was removed from the cluster or is unavailable. A GET is retried
   * on another manager.
   */
  private static final Set<Integer> FAILOVER_STATUSES = Set.of(401, 503);

  private final ClusterContext context;
  private final Function<String, BoundedHttpClient> clientFactory;
  private final PrintStream notices;
  private final Map<String, BoundedHttpClient> clients = new HashMap<>();

  /** The URLs that were announced as a fallback. Retries do not repeat the warning. */
  private final Set<String> announced = new HashSet<>();

  private List<String> urls;

  /** The node name of the current manager, or empty if none has been reached yet. */
  private String node = "";

  FailoverTransport(
      ClusterContext context,
      Function<String, BoundedHttpClient> clientFactory,
      PrintStream notices) {
    this.context = context;
    this.clientFactory = clientFactory;
    this.notices = notices;
    this.urls = context.managers();
  }

  @Override
  public String name() {
    return urls.getFirst();
  }

  /**
   * Always names the context, because the current context may change before the user runs the
   * command.
   */
  @Override
  public String contextOption() {
    return " --context " + context.name();
  }

  @Override
  public ClientResponse call(String method, String path, byte[] body, Duration timeout)
      throws IOException {
    Duration connectTimeout =
        urls.size() > 1 ? Collections.min(List.of(CONNECT_TIMEOUT, timeout.dividedBy(4))) : timeout;
    List<String> errors = new ArrayList<>();
    Optional<ClientResponse> rejection = Optional.empty();
    for (String url : urls) {
      BoundedHttpClient httpClient = clients.computeIfAbsent(url, clientFactory);
      try {
        select(url, httpClient.peer(connectTimeout), errors);
        ClientResponse response = httpClient.call(method, path, body, timeout);
        if (!method.equals("GET") || !FAILOVER_STATUSES.contains(response.status())) {
          return response;
        }
        rejection = rejection.or(() -> Optional.of(response));
        errors.add(url + " returned " + response.status());
      } catch (RequestNotSentException e) {
        errors.add(String.valueOf(e.getMessage()));
      }
    }
    return rejection.orElseThrow(() -> allUnreachable(errors));
  }

  /** Tries one manager. If that fails, the next call tries the next manager. */
  @Override
  public StreamedResponse stream(String method, String path, byte[] body, Duration timeout)
      throws IOException {
    String url = name();
    boolean accepted = false;
    try {
      StreamedResponse response =
          clients.computeIfAbsent(url, clientFactory).stream(
              method, path, Map.of(), body, method.equals("GET") ? CONNECT_TIMEOUT : timeout);
      accepted = !FAILOVER_STATUSES.contains(response.status());
      return response;
    } finally {
      if (!accepted) {
        urls = Stream.concat(urls.stream().skip(1), Stream.of(url)).toList();
      }
    }
  }

  private void select(String url, RemotePeer manager, List<String> errors) {
    node = manager instanceof RemotePeer.Certified certified ? certified.name() : "";
    if (!errors.isEmpty()) {
      if (announced.add(url)) {
        notices.print(CliMessageFormatter.warning(String.join("; ", errors) + "; trying " + url));
        notices.flush();
      }
      saveUrls(Stream.concat(Stream.of(url), urls.stream()));
    }
  }

  private CliException allUnreachable(List<String> errors) {
    return CliException.unreachable(
        "no manager of context "
            + context.name()
            + " is reachable\n  "
            + String.join("\n  ", errors)
            + "\nCheck that the managers are running and reachable from this machine.");
  }

  /** Updates the manager URLs. The current manager keeps the URL at which it was reached. */
  @Override
  public void updateManagers(ClusterStatus status) {
    List<NodeName> managers = status.managers().stream().map(ClusterStatus.Manager::node).toList();
    if (managers.stream().noneMatch(manager -> manager.value().equals(node))) {
      return;
    }
    Stream<String> others =
        status.nodes().stream()
            .filter(other -> managers.contains(other.name()))
            .filter(other -> !other.name().value().equals(node))
            .flatMap(other -> other.address().stream())
            .map(ClusterContext::urlOf);
    saveUrls(Stream.concat(Stream.of(name()), others));
  }

  /**
   * Always keeps the URL that the user entered, because it may be the only one reachable from
   * outside.
   */
  private void saveUrls(Stream<String> managers) {
    List<String> updated = Stream.concat(managers, Stream.of(context.url())).distinct().toList();
    if (updated.equals(urls)) {
      return;
    }
    urls = updated;
    try {
      context.save(updated);
    } catch (IOException e) {
      // The URLs are discovered again next time.
    }
  }

  @Override
  public void close() {
    clients.values().forEach(BoundedHttpClient::close);
  }
}
