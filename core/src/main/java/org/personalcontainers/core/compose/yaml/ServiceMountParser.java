package org.personalcontainers.core.compose.yaml;

import static org.personalcontainers.core.spec.InvalidValueException.quoted;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.tree.YamlNode;

/** Parses a service mount in short or long syntax. */
record ServiceMountParser(ComposeDiagnostics diagnostics) {
  private static final Set<String> TYPES =
      Set.of("volume", "bind", "tmpfs", "npipe", "cluster", "image");

  Optional<ServiceMount> parse(ComposeNode node) {
    return node.tree() instanceof YamlNode.Scalar scalar
        ? diagnostics.parse(node.path(), scalar, ServiceMountParser::parseShort)
        : parseLong(node);
  }

  private static ServiceMount parseShort(String text) {
    List<String> parts = List.of(text.split(":", -1));
    if (parts.size() > 3 || parts.contains("")) {
      throw new InvalidValueException(
          "invalid mount " + quoted(text), "use a mount such as ./conf:/etc/conf:ro or data:/data");
    }
    if (parts.size() == 1) {
      return new ServiceMount.Volume(Optional.empty(), target(text));
    }
    String source = parts.getFirst();
    return isPath(source)
        ? bind(source, target(parts.get(1)))
        : new ServiceMount.Volume(Optional.of(new ResourceName(source)), target(parts.get(1)));
  }

  private static boolean isPath(String source) {
    return source.startsWith(".") || source.startsWith("/") || source.startsWith("~");
  }

  private static ServiceMount bind(String source, String target) {
    return source.startsWith("/")
        ? new ServiceMount.HostBind(source, target)
        : new ServiceMount.LocalBind(BindSourcePath.of(source), target);
  }

  private static String target(String path) {
    if (!path.startsWith("/")) {
      throw new InvalidValueException(
          "container path " + quoted(path) + " is not absolute",
          "use a path that starts with /, such as /data");
    }
    return path;
  }

  private Optional<ServiceMount> parseLong(ComposeNode node) {
    Optional<ComposeNode> type = node.child("type");
    Optional<String> target = required(node, "target", "/data");
    if (type.isEmpty() || !TYPES.contains(type.get().text().orElse(""))) {
      ComposeNode location = type.orElse(node);
      diagnostics.reject(
          location,
          type.isEmpty() ? "type is missing" : "unknown mount type",
          "set type to volume, bind or tmpfs");
      return Optional.empty();
    }
    return target.flatMap(path -> parseLong(node, type.get().text().orElse(""), path));
  }

  private Optional<ServiceMount> parseLong(ComposeNode node, String type, String target) {
    return switch (type) {
      case "bind" ->
          required(node, "source", "/srv/data")
              .flatMap(source -> parseKey(node, "source", text -> longBind(text, target)));
      case "volume" -> Optional.of(new ServiceMount.Volume(volume(node), target));
      default -> Optional.of(new ServiceMount.Ephemeral(target));
    };
  }

  /** In the long syntax, a bare name is a relative path. */
  private static ServiceMount longBind(String source, String target) {
    return bind(isPath(source) ? source : "./" + source, target);
  }

  private Optional<ResourceName> volume(ComposeNode node) {
    return parseKey(node, "source", ResourceName::new);
  }

  private Optional<String> required(ComposeNode node, String key, String example) {
    if (node.child(key).isEmpty()) {
      diagnostics.reject(node, key + " is missing", "add " + key + ": " + example);
    }
    return key.equals("target")
        ? parseKey(node, key, ServiceMountParser::target)
        : node.textAt(key);
  }

  private <T> Optional<T> parseKey(ComposeNode node, String key, Function<String, T> parser) {
    return node.child(key).flatMap(child -> diagnostics.parse(child, parser));
  }
}
