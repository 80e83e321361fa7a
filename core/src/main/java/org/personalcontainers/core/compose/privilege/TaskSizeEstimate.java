package org.personalcontainers.core.compose.privilege;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.StackNetworks;

/**
 * Estimates the size of a stack's tasks in Docker's API. Swarm copies a service's definition into
 * each task, and the agent and the ingress read the tasks of all stacks in one response.
 */
public final class TaskSizeEstimate {
  /** What Docker adds to each task. */
  private static final int TASK_BYTES = 1500;

  private static final int NETWORK_BYTES = 700;

  private TaskSizeEstimate() {}

  /** Returns a double, because a hostile file can exceed every integer type. */
  public static double bytes(ComposeFile rendered, int nodes) {
    return rendered.services().values().stream()
        .mapToDouble(service -> tasks(rendered, service, nodes) * taskBytes(rendered, service))
        .sum();
  }

  private static double tasks(ComposeFile file, ComposeService service, int nodes) {
    return new RenderedServices(file).mode(service.name()).startsWith("global")
        ? nodes
        : Math.max(
            1,
            Math.abs(
                Double.parseDouble(file.deploySetting(service.name(), "replicas").orElse("1"))));
  }

  private static double taskBytes(ComposeFile file, ComposeService service) {
    ComposeNode root = ComposeNode.root(file);
    ComposeNode node = root.descendant("services", service.name().value()).orElseThrow();
    List<ComposeNode> parts = new ArrayList<>(List.of(node));
    for (ServiceMount mount : service.resources().mounts()) {
      if (mount instanceof ServiceMount.Volume(var key, _, _)) {
        key.flatMap(it -> root.descendant("volumes", it.value())).ifPresent(parts::add);
      }
    }
    var networks = StackNetworks.used(service);
    networks.forEach(key -> root.descendant("networks", key.value()).ifPresent(parts::add));
    // A template can insert all labels of the service.
    double labelBytes = jsonBytes(node.descendant("deploy", "labels"));
    return TASK_BYTES
        + (double) NETWORK_BYTES * networks.size()
        + parts.stream()
            .mapToDouble(part -> jsonBytes(Optional.of(part)) + templates(part) * labelBytes)
            .sum();
  }

  private static long templates(ComposeNode node) {
    return node.texts().mapToLong(text -> text.split("\\{\\{", -1).length - 1L).sum();
  }

  /** Go escapes HTML's characters and control characters with six bytes. */
  private static long jsonBytes(Optional<ComposeNode> node) {
    return node.stream()
        .flatMap(ComposeNode::texts)
        .flatMapToInt(text -> (text + "   ").chars())
        .mapToLong(c -> c < ' ' || c > '~' || "<>&\"\\".indexOf(c) >= 0 ? 6 : 1)
        .sum();
  }
}
