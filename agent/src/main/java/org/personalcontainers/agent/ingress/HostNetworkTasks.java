package org.personalcontainers.agent.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;

/**
 * The routed tasks on the host's network, which have no address in swarm. The ingress sees each of
 * them on its shared network, with the address of the task's node.
 */
final class HostNetworkTasks {
  private static final String ATTACHMENTS = "NetworksAttachments";
  private static final String SHARED_NETWORK =
      DockerApiClient.filtered("/networks", "name", List.of(IngressNetworks.SHARED));

  private final List<Task> tasks = new ArrayList<>();

  private record Task(ObjectNode filtered, String nodeId) {}

  /** Filters a task of Docker's response, and remembers it if it is on the host's network. */
  ObjectNode filter(JsonNode source) {
    ObjectNode filtered = ResponseFilter.task(source);
    if (source
        .path(ATTACHMENTS)
        .valueStream()
        .anyMatch(it -> it.at("/Network/Spec/Name").asText().equals("host"))) {
      tasks.add(new Task(filtered, RoutingSnapshot.text(source, "NodeID")));
    }
    return filtered;
  }

  /** Changes the tasks that {@link #filter} has returned. Sends no request if there are none. */
  void attach(DockerQuerySession session) throws IOException {
    if (tasks.isEmpty()) {
      return;
    }
    Map<String, String> addresses = new HashMap<>();
    for (ObjectNode node : session.list("/nodes", HostNetworkTasks::node)) {
      InvalidValueException.ifValid(() -> new IpAddress(RoutingSnapshot.text(node, "Addr")))
          .ifPresent(address ->
              addresses.put(
                  RoutingSnapshot.text(node, "ID"), address + (address.isIpv4() ? "/32" : "/128")));
    }
    // The filter also matches a part of a name.
    List<String> networks =
        session.list(SHARED_NETWORK, ResponseFilter::network).stream()
            .filter(network -> RoutingSnapshot.text(network, "Name").equals(IngressNetworks.SHARED))
            .map(network -> RoutingSnapshot.text(network, "Id"))
            .toList();
    for (Task task : tasks) {
      var attachments = task.filtered().putArray(ATTACHMENTS);
      if (!networks.isEmpty() && addresses.containsKey(task.nodeId())) {
        ObjectNode attachment = attachments.addObject();
        attachment.putObject("Network").put("ID", networks.getFirst());
        attachment.putArray("Addresses").add(addresses.get(task.nodeId()));
      }
    }
  }

  /** The status of a manager can have the address 0.0.0.0. */
  private static ObjectNode node(JsonNode source) {
    String manager = source.at("/ManagerStatus/Addr").asText().replaceAll(":[0-9]+$|[\\[\\]]", "");
    return JsonNodeFactory.instance
        .objectNode()
        .put("ID", RoutingSnapshot.text(source, "ID"))
        .put("Addr", manager.isEmpty() ? source.at("/Status/Addr").asText() : manager);
  }
}
