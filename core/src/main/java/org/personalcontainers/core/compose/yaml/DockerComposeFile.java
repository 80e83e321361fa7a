package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.Capability;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.MountOptions;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServicePort;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.ComposePrinter;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.privilege.ComposePrivileges;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;

/**
 * Prints the input of {@code docker stack deploy}. Every setting that {@link ComposePrivileges}
 * checks is printed from its parsed value in the long syntax, so Docker splits no text of a user.
 * The hashes of the services do not depend on this form. See ADR 93.
 */
public final class DockerComposeFile {
  static final Set<Capability> GRANT_RAW_SOCKETS =
      Set.of(Capability.ALL, Capability.NET_ADMIN, Capability.NET_RAW);

  private static final SourcePosition AT = SourcePosition.START;

  private DockerComposeFile() {}

  /** Prints a rendered file. */
  public static String print(ComposeFile rendered) {
    Mapping document =
        YamlTreeEdits.mapServices(
            rendered.document(),
            (node, _) ->
                service(
                    rendered,
                    node,
                    Objects.requireNonNull(
                        rendered.services().get(new ServiceName(node.path().last())))));
    ComposeNode root = ComposeNode.root(rendered);
    return ComposePrinter.print(
        withUsedOnly(withUsedOnly(document, root, "configs"), root, "secrets"));
  }

  private static Mapping service(ComposeFile file, ComposeNode node, ComposeService service) {
    Map<String, YamlNode> keys = new LinkedHashMap<>();
    keys.put("volumes", list(service.resources().mounts().stream().map(DockerComposeFile::mount)));
    keys.put("ports", list(service.resources().ports().stream().map(DockerComposeFile::port)));
    keys.put("networks", networks(node, service));
    keys.put("sysctls", texts(sysctls(file, node, service)));
    keys.put("labels", texts(service.metadata().labels()));
    for (String section : List.of("configs", "secrets")) {
      keys.put(section, list(node.itemsAt(section).stream().map(DockerComposeFile::grant)));
    }
    Set<Capability> added = capabilities(node, "cap_add");
    Set<Capability> dropped = capabilities(node, "cap_drop");
    if (!needsRawSockets(file, service, added)) {
      dropped.add(Capability.NET_RAW);
    }
    keys.put("cap_add", list(added.stream().map(it -> text(it.name()))));
    keys.put("cap_drop", list(dropped.stream().map(it -> text(it.name()))));
    return YamlTreeEdits.update(
        withNonEmpty((Mapping) node.tree(), keys),
        "deploy",
        deploy -> withNonEmpty(deploy, Map.of("labels", texts(service.metadata().deployLabels()))));
  }

  /**
   * A virtual IP forgets a connection that is idle for 15 minutes, and Linux sends the first
   * keepalive only after two hours. The host's network has its own settings.
   */
  private static Map<String, String> sysctls(
      ComposeFile file, ComposeNode node, ComposeService service) {
    Map<String, String> sysctls = ComposeLabels.of(node.child("sysctls"));
    if (!isOnHostNetwork(file, service)) {
      sysctls.putIfAbsent("net.ipv4.tcp_keepalive_time", "60");
    }
    return sysctls;
  }

  private static boolean isOnHostNetwork(ComposeFile file, ComposeService service) {
    return NetworkAttachments.sharedNetworks(file, service).contains("host");
  }

  /**
   * With NET_RAW, a container can spoof ARP and read the traffic of the others on its node. It
   * stays only where an admin has granted it, or control of the network.
   */
  private static boolean needsRawSockets(
      ComposeFile file, ComposeService service, Set<Capability> added) {
    return !Collections.disjoint(added, GRANT_RAW_SOCKETS) || isOnHostNetwork(file, service);
  }

  private static Set<Capability> capabilities(ComposeNode service, String key) {
    return service.itemsAt(key).stream()
        .flatMap(item -> item.text().flatMap(Capability::parse).stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private static YamlNode mount(ServiceMount mount) {
    MountOptions options = mount.options();
    Map<String, YamlNode> keys = new LinkedHashMap<>();
    switch (mount) {
      case ServiceMount.HostBind bind -> addBind(keys, bind.source(), options);
      case ServiceMount.LocalBind bind -> addBind(keys, bind.source().toString(), options);
      case ServiceMount.Volume volume -> {
        keys.put("type", text("volume"));
        volume.volume().ifPresent(key -> keys.put("source", text(key.value())));
        if (options.noCopy()) {
          keys.put("volume", mapping(Map.of("nocopy", plain(true))));
        }
      }
      case ServiceMount.Ephemeral other -> {
        keys.put("type", keyword(other.type()));
        other.source().ifPresent(source -> keys.put("source", text(source)));
        options
            .sizeBytes()
            .ifPresent(size -> keys.put("tmpfs", mapping(Map.of("size", plain(size)))));
      }
    }
    keys.put("target", text(mount.target()));
    if (options.isReadOnly()) {
      keys.put("read_only", plain(true));
    }
    options.consistency().ifPresent(it -> keys.put("consistency", keyword(it)));
    return mapping(keys);
  }

  private static void addBind(Map<String, YamlNode> keys, String source, MountOptions options) {
    keys.put("type", text("bind"));
    keys.put("source", text(source));
    options
        .propagation()
        .ifPresent(it -> keys.put("bind", mapping(Map.of("propagation", keyword(it)))));
  }

  /** Docker has no long syntax for a range, so its numbers are printed in the short one. */
  private static YamlNode port(ServicePort port) {
    if (port.target().count() > 1 || port.published().filter(it -> it.count() > 1).isPresent()) {
      return text(
          port.published().map(range -> range + ":").orElse("")
              + port.target()
              + "/"
              + ServiceMountParser.keyword(port.protocol()));
    }
    Map<String, YamlNode> keys = new LinkedHashMap<>();
    keys.put("target", plain(port.target().first()));
    port.published().ifPresent(range -> keys.put("published", plain(range.first())));
    keys.put("protocol", keyword(port.protocol()));
    keys.put("mode", keyword(port.mode()));
    return mapping(keys);
  }

  private static YamlNode networks(ComposeNode node, ComposeService service) {
    Map<String, YamlNode> attachments = new LinkedHashMap<>();
    for (ResourceName key : service.references().networks()) {
      attachments.put(
          key.value(),
          node.descendant("networks", key.value())
              .map(ComposeNode::tree)
              .orElse(YamlTreeEdits.empty(AT)));
    }
    return mapping(attachments);
  }

  private static YamlNode grant(ComposeNode item) {
    return item.scalar().isPresent() ? mapping(Map.of("source", item.tree())) : item.tree();
  }

  /** Docker creates every config and secret of a file, but only those in use were authorized. */
  private static Mapping withUsedOnly(Mapping document, ComposeNode root, String section) {
    List<ComposeNode> references = new ArrayList<>();
    for (ComposeNode service : root.children("services")) {
      service.itemsAt(section).forEach(item -> references.add(item.child("source").orElse(item)));
      service.descendant("credential_spec", "config").ifPresent(references::add);
    }
    Set<String> used =
        references.stream().flatMap(it -> it.text().stream()).collect(Collectors.toSet());
    return YamlTreeEdits.child(document, section)
        .map(all -> withNonEmpty(document, Map.of(section, YamlTreeEdits.retainKeys(all, used))))
        .orElse(document);
  }

  private static Mapping withNonEmpty(Mapping mapping, Map<String, YamlNode> keys) {
    Mapping result = mapping;
    for (var key : keys.entrySet()) {
      boolean isEmpty =
          key.getValue() instanceof YamlNode.Sequence list
              ? list.items().isEmpty()
              : ((Mapping) key.getValue()).entries().isEmpty();
      result =
          isEmpty
              ? YamlTreeEdits.without(result, key.getKey())
              : YamlTreeEdits.with(result, key.getKey(), key.getValue());
    }
    return result;
  }

  private static YamlNode texts(Map<String, String> values) {
    Map<String, YamlNode> keys = new LinkedHashMap<>();
    values.forEach((key, value) -> keys.put(key, text(value)));
    // In a mapping, Docker rejects the empty name that it accepts in a list.
    keys.remove("");
    return mapping(keys);
  }

  private static YamlNode mapping(Map<String, YamlNode> keys) {
    Map<String, YamlNode.Entry> entries = new LinkedHashMap<>();
    keys.forEach((key, value) -> entries.put(key, new YamlNode.Entry(key, AT, value)));
    return new Mapping(AT, entries, YamlNode.Extent.COMPLETE);
  }

  private static YamlNode list(Stream<YamlNode> items) {
    return new YamlNode.Sequence(AT, items.toList(), YamlNode.Extent.COMPLETE);
  }

  private static YamlNode keyword(Enum<?> value) {
    return text(ServiceMountParser.keyword(value));
  }

  private static YamlNode text(String text) {
    return YamlTreeEdits.text(AT, text);
  }

  private static YamlNode plain(Object value) {
    return new YamlNode.Scalar(AT, value.toString(), YamlNode.Style.PLAIN);
  }
}
