package org.personalcontainers.agent.ingress;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.stream.Gatherers;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.status.Fact;

/**
 * Reads services, networks and tasks from the local Docker daemon, which must be a swarm manager.
 * The requests contain no client input.
 */
final class DockerRoutingSource implements RoutingSource {
  private static final String SERVICES =
      DockerApiClient.filtered("/services", "label", List.of(TraefikLabels.ENABLE));
  private static final String NETWORKS =
      DockerApiClient.filtered("/networks", "scope", List.of("swarm"));

  /** The tasks of this many services fit into one response. */
  private static final int BATCH_SIZE = 50;

  private final Path socket;
  private final MonotonicClock clock;
  private final Lock largeResponseLock;
  private final Duration timeout;

  /** Guarded by the lock for large responses. */
  private Optional<RoutingSnapshot> previous = Optional.empty();

  /**
   * Creates a source.
   *
   * @param largeResponseLock held while reading a large response, because the agent's heap has room
   *     for only one
   * @param timeout the timeout for one snapshot
   */
  DockerRoutingSource(Path socket, MonotonicClock clock, Lock largeResponseLock, Duration timeout) {
    this.socket = socket;
    this.clock = clock;
    this.largeResponseLock = largeResponseLock;
    this.timeout = timeout;
  }

  private static String urlEncode(String filters) {
    return URLEncoder.encode(filters, StandardCharsets.UTF_8);
  }

  @Override
  public Fact<RoutingSnapshot> fetch() {
    return DockerQuerySession.run(
        socket, clock, timeout, session -> session.withLock(largeResponseLock, this::refresh));
  }

  /** The networks are the longest list, and Traefik uses only those of the services and tasks. */
  private RoutingSnapshot refresh(DockerQuerySession session) throws IOException {
    if (previous.isPresent()) {
      List<ObjectNode> services = session.list(SERVICES, ResponseFilter::service);
      List<ObjectNode> tasks = readTasks(session, RoutingSnapshot.exposed(services));
      if (previous.get().hasSameRoutes(new RoutingSnapshot(services, List.of(), tasks))) {
        return previous.get();
      }
    }
    RoutingSnapshot snapshot = readSnapshot(session);
    previous = Optional.of(snapshot).filter(RoutingSnapshot::hasNetworksOfTasks);
    return snapshot;
  }

  /**
   * Networks are read between services and tasks. Without a swarm leader, Docker silently omits the
   * swarm networks, whereas the other two requests fail.
   */
  private static RoutingSnapshot readSnapshot(DockerQuerySession session) throws IOException {
    List<ObjectNode> services = session.list(SERVICES, ResponseFilter::service);
    List<ObjectNode> networks = session.list(NETWORKS, ResponseFilter::network);
    return new RoutingSnapshot(
        services, networks, readTasks(session, RoutingSnapshot.exposed(services)));
  }

  /**
   * Reads only the tasks of the given services, because all tasks may not fit into the agent's
   * heap.
   */
  private static List<ObjectNode> readTasks(DockerQuerySession session, List<ObjectNode> services)
      throws IOException {
    List<String> ids =
        services.stream().map(service -> RoutingSnapshot.text(service, "ID")).toList();
    List<ObjectNode> tasks = new ArrayList<>();
    HostNetworkTasks onHost = new HostNetworkTasks();
    for (List<String> batch : ids.stream().gather(Gatherers.windowFixed(BATCH_SIZE)).toList()) {
      tasks.addAll(session.list(runningTasksPath(batch), onHost::filter));
    }
    onHost.attach(session);
    return tasks;
  }

  private static String runningTasksPath(List<String> services) {
    ObjectNode filters = JsonNodeFactory.instance.objectNode();
    filters.putArray("desired-state").add("running");
    services.forEach(filters.putArray("service")::add);
    return "/tasks?filters=" + urlEncode(filters.toString());
  }
}
