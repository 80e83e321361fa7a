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
import java.util.concurrent.locks.Lock;
import java.util.stream.Gatherers;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.core.status.Fact;

/**
 * Reads services, networks and tasks from the local Docker daemon, which must be a swarm manager.
 * The requests contain no client input.
 *
 * @param largeResponseLock held while reading a large response, because the agent's heap has room
 *     for only one
 * @param timeout the timeout for one snapshot
 */
record DockerRoutingSource(
    Path socket, MonotonicClock clock, Lock largeResponseLock, Duration timeout)
    implements RoutingSource {
  private static final String SERVICES =
      DockerApiClient.filtered("/services", "label", List.of(RoutingSnapshot.ENABLE_LABEL));
  private static final String NETWORKS =
      DockerApiClient.filtered("/networks", "scope", List.of("swarm"));

  /** The tasks of this many services fit into one response. */
  private static final int BATCH_SIZE = 50;

  private static String urlEncode(String filters) {
    return URLEncoder.encode(filters, StandardCharsets.UTF_8);
  }

  @Override
  public Fact<RoutingSnapshot> fetch() {
    return DockerQuerySession.run(
        socket,
        clock,
        timeout,
        session -> session.withLock(largeResponseLock, DockerRoutingSource::readSnapshot));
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
    for (List<String> batch : ids.stream().gather(Gatherers.windowFixed(BATCH_SIZE)).toList()) {
      tasks.addAll(session.list(runningTasksPath(batch), ResponseFilter::task));
    }
    return tasks;
  }

  private static String runningTasksPath(List<String> services) {
    ObjectNode filters = JsonNodeFactory.instance.objectNode();
    filters.putArray("desired-state").add("running");
    services.forEach(filters.putArray("service")::add);
    return "/tasks?filters=" + urlEncode(filters.toString());
  }
}
