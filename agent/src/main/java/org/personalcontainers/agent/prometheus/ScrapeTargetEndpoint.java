package org.personalcontainers.agent.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Lists what Prometheus can scrape, for the agent on its node. Works only on a swarm manager. The
 * parameter {@code networks} names the networks of Prometheus, separated by commas.
 */
public final class ScrapeTargetEndpoint {

  private static final String LABEL = "prometheus.io/";

  private final DockerApiClient docker;

  /**
   * The contents of the files that Prometheus reads.
   *
   * @param hosts its /etc/hosts, because the certificates of the daemons name only their node
   * @param daemons the agents, managers and Docker daemons, in the format of file_sd_configs
   * @param services the tasks of labeled services, in the same format
   */
  public record DiscoveryFiles(String hosts, String daemons, String services) {}

  private record SwarmHost(String name, String address, boolean isManager, boolean isReady) {}

  private record LabeledService(String name, String port, String path) {}

  public ScrapeTargetEndpoint(Path socket, Lock largeResponseLock) {
    this.docker = new DockerApiClient(socket, Duration.ofSeconds(5), largeResponseLock);
  }

  public AgentRoute route() {
    return new AgentRoute(AgentEndpoints.GET_SCRAPE_TARGETS, this::handle);
  }

  private ServerResponse handle(ServerRequest request) throws IOException {
    Map<String, SwarmHost> nodes = new HashMap<>();
    read("/nodes", node -> nodes.put(node.path("ID").asText(), host(node)));
    // A replaced node can still be listed under the same name.
    SortedMap<String, SwarmHost> byName = new TreeMap<>();
    nodes.values().stream()
        .filter(node -> node.name().matches("[a-z0-9-]+"))
        .forEach(node -> byName.merge(node.name(), node, (a, b) -> a.isReady() ? a : b));
    if (!(request.peer() instanceof RemotePeer.Certified peer && byName.containsKey(peer.name()))) {
      return ServerResponse.error(ErrorCode.FORBIDDEN, "the client is not a node of this swarm");
    }
    List<String> networks = List.of(request.require(AgentEndpoints.NETWORKS).split(",", -1));
    var files = new DiscoveryFiles(hosts(byName), daemons(byName), services(nodes, networks));
    return ServerResponse.json(JsonCodec.of(DiscoveryFiles.class).write(files));
  }

  private void read(String path, Consumer<JsonNode> consumer) throws IOException {
    if (!(docker.forEach(path, consumer) instanceof DockerApiResponse.Ok)) {
      throw new IOException("Docker did not respond, or the swarm has no leader");
    }
  }

  /** Docker can report 0.0.0.0 as the status address of a manager. */
  private static SwarmHost host(JsonNode node) {
    String managerAddress =
        node.at("/ManagerStatus/Addr").asText().replaceAll(":[0-9]+$|[\\[\\]]", "");
    return new SwarmHost(
        NodeName.withoutDomain(node.at("/Description/Hostname").asText()),
        managerAddress.isEmpty() ? node.at("/Status/Addr").asText() : managerAddress,
        !managerAddress.isEmpty(),
        node.at("/Status/State").asText().equals("ready"));
  }

  private static String hosts(SortedMap<String, SwarmHost> nodes) {
    StringBuilder hosts = new StringBuilder(PrometheusFiles.LOCALHOST);
    nodes.forEach(
        (name, node) -> hosts.append(node.address()).append(' ').append(name).append('\n'));
    return hosts.toString();
  }

  private static String daemons(SortedMap<String, SwarmHost> nodes) {
    ArrayNode groups = JsonNodeFactory.instance.arrayNode();
    nodes.forEach((name, node) -> {
      String agent = name + ":" + AgentAddress.AGENT_PORT;
      groups.add(group(agent, "/metrics", "agent", name, name));
      groups.add(group(agent, AgentEndpoints.GET_DOCKER_METRICS.path(), "docker", name, name));
      if (node.isManager()) {
        groups.add(
            group(name + ":" + PrometheusFiles.MANAGER_PORT, "/metrics", "manager", name, name));
      }
    });
    return groups.toString();
  }

  private String services(Map<String, SwarmHost> nodes, List<String> networks) throws IOException {
    Map<String, LabeledService> services = new HashMap<>();
    read(
        "/services",
        service -> {
          if (label(service, "scrape", "").equals("true")) {
            services.put(
                service.path("ID").asText(),
                new LabeledService(
                    service.at("/Spec/Name").asText(),
                    label(service, "port", "80"),
                    label(service, "path", "/metrics")));
          }
        });
    SortedMap<String, ObjectNode> groups = new TreeMap<>();
    if (!services.isEmpty()) {
      read(
          DockerApiClient.filtered("/tasks", "service", services.keySet()),
          task -> {
            LabeledService service = services.get(task.path("ServiceID").asText());
            SwarmHost node = nodes.get(task.path("NodeID").asText());
            if (service != null && node != null && isRunning(task)) {
              String instance =
                  task.has("Slot")
                      ? service.name() + "." + task.path("Slot").asText()
                      : node.name();
              // Without a shared network, the name does not resolve and the target is shown as
              // down.
              String address = address(task, networks).orElse("tasks." + service.name());
              groups.put(
                  service.name() + " " + instance,
                  group(
                      address + ":" + service.port(),
                      service.path(),
                      service.name(),
                      instance,
                      node.name()));
            }
          });
    }
    return JsonNodeFactory.instance.arrayNode().addAll(groups.values()).toString();
  }

  /** Reads a label of the service, or else of its containers. */
  private static String label(JsonNode service, String name, String fallback) {
    String ofContainer =
        service.at("/Spec/TaskTemplate/ContainerSpec/Labels").path(LABEL + name).asText(fallback);
    return service.at("/Spec/Labels").path(LABEL + name).asText(ofContainer);
  }

  private static boolean isRunning(JsonNode task) {
    return task.path("DesiredState").asText().equals("running")
        && task.at("/Status/State").asText().equals("running");
  }

  private static Optional<String> address(JsonNode task, List<String> networks) {
    for (JsonNode attachment : task.path("NetworksAttachments")) {
      if (networks.contains(attachment.at("/Network/Spec/Name").asText())) {
        return Optional.of(attachment.at("/Addresses/0").asText().replaceFirst("/.*", ""));
      }
    }
    return Optional.empty();
  }

  private static ObjectNode group(
      String target, String path, String job, String instance, String node) {
    ObjectNode group = JsonNodeFactory.instance.objectNode();
    group.putArray("targets").add(target);
    group
        .putObject("labels")
        .put("__metrics_path__", path)
        .put("job", job)
        .put("instance", instance)
        .put("node", node);
    return group;
  }
}
