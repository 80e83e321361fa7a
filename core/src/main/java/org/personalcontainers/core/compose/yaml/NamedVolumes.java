package org.personalcontainers.core.compose.yaml;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;

/**
 * The named volumes of a compose file that exist on one node only, and the service label that pins
 * a service to that node. The agent turns the label into a placement constraint, because only it
 * knows the node's host name as swarm compares it.
 */
public final class NamedVolumes {
  public static final String NODE_LABEL = "org.personalcontainers.node";

  private NamedVolumes() {}

  /**
   * Returns the Docker names of the node-local volumes of each service that has any. Omits a
   * service that must run on several nodes, which has a separate volume on each of them.
   */
  public static SortedMap<ServiceName, SortedSet<String>> byService(
      ComposeFile file, StackName stack) {
    SortedMap<ServiceName, SortedSet<String>> volumes = new TreeMap<>();
    for (ComposeService service : file.services().values()) {
      SortedSet<String> names =
          service.resources().mounts().stream()
              .flatMap(
                  mount ->
                      mount instanceof ServiceMount.Volume(var key, _)
                          ? key.flatMap(found -> localName(file, stack, found)).stream()
                          : Stream.empty())
              .collect(Collectors.toCollection(TreeSet::new));
      if (!names.isEmpty() && !ComposeYaml.needsSeveralNodes(file, service)) {
        volumes.put(service.name(), names);
      }
    }
    return volumes;
  }

  /** A volume with a driver or options can be shared. A templated name differs for each task. */
  private static Optional<String> localName(ComposeFile file, StackName stack, ResourceName key) {
    ComposeNode volume =
        new ComposeNode(KeyPath.ROOT, file.document())
            .descendant("volumes", key.value())
            .orElse(new ComposeNode(KeyPath.ROOT, YamlTreeEdits.empty(file.document().position())));
    boolean local =
        volume.child("driver").flatMap(ComposeNode::text).orElse("local").equals("local")
            && volume.child("driver_opts").isEmpty();
    boolean external = volume.child("external").filter(node -> !node.hasText("false")).isPresent();
    String name =
        volume
            .child("name")
            .or(() -> volume.descendant("external", "name"))
            .flatMap(ComposeNode::text)
            .orElse(external ? key.value() : stack + "_" + key);
    return Optional.of(name).filter(_ -> local && !name.contains("{{"));
  }

  /** Returns the file with the node label on the given services, and on no other service. */
  public static ComposeFile pin(ComposeFile file, Map<ServiceName, NodeName> nodes) {
    YamlNode.Mapping document = file.document();
    for (ComposeService service : file.services().values()) {
      Optional<NodeName> node = Optional.ofNullable(nodes.get(service.name()));
      if (node.isPresent() || service.metadata().deployLabels().containsKey(NODE_LABEL)) {
        document =
            YamlTreeEdits.update(
                document,
                "services",
                all -> YamlTreeEdits.update(all, service.name().value(), old -> label(old, node)));
      }
    }
    return new ComposeFile(
        document,
        file.services(),
        file.networks(),
        file.volumes(),
        file.configs(),
        file.secrets(),
        file.values());
  }

  private static YamlNode.Mapping label(YamlNode.Mapping service, Optional<NodeName> node) {
    return YamlTreeEdits.update(
        service,
        "deploy",
        deploy -> {
          YamlNode.Mapping cleared = YamlTreeEdits.withoutSetting(deploy, "labels", NODE_LABEL);
          return node.map(
                  name -> YamlTreeEdits.withSetting(cleared, "labels", NODE_LABEL, name.value()))
              .orElse(cleared);
        });
  }

  /** Returns the node that a service of a rendered file is pinned to. */
  public static Optional<NodeName> node(ComposeService service) {
    return Optional.ofNullable(service.metadata().deployLabels().get(NODE_LABEL))
        .map(NodeName::new);
  }

  /** Returns whether any service of the stack is pinned, without parsing it. */
  public static boolean hasPins(RenderedStack rendered) {
    return rendered.compose().contains(NODE_LABEL);
  }

  /** Returns the node of each pinned volume, by its Docker name. */
  public static SortedMap<String, NodeName> pins(RenderedStack rendered, StackName stack) {
    if (!(hasPins(rendered)
        && ComposeYaml.parse("stack", rendered.compose(), VariableValues.NONE)
            instanceof ComposeParseResult.Parsed(ComposeFile file, _))) {
      return Collections.emptySortedMap();
    }
    SortedMap<String, NodeName> pins = new TreeMap<>();
    SortedMap<ServiceName, SortedSet<String>> volumes = byService(file, stack);
    for (ComposeService service : file.services().values()) {
      node(service)
          .ifPresent(
              node ->
                  volumes
                      .getOrDefault(service.name(), Collections.emptySortedSet())
                      .forEach(name -> pins.put(name, node)));
    }
    return pins;
  }
}
