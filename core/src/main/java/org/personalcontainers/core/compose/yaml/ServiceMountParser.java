package org.personalcontainers.core.compose.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.MountOptions;
import org.personalcontainers.core.compose.MountOptions.Access;
import org.personalcontainers.core.compose.MountOptions.Consistency;
import org.personalcontainers.core.compose.MountOptions.Propagation;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.value.InvalidValueException;

/** Parses a service mount in short or long syntax. */
public record ServiceMountParser(ComposeDiagnostics diagnostics) {
  /** The options for SELinux and macOS have no effect. */
  private static final Set<String> SHORT_OPTIONS =
      Set.of("ro", "rw", "nocopy", "z", "Z", "consistent", "cached", "delegated");

  public Optional<ServiceMount> parse(ComposeNode node) {
    return node.scalar().isPresent()
        ? diagnostics.parse(node, text -> parseShort(node, text))
        : parseLong(node);
  }

  private ServiceMount parseShort(ComposeNode node, String text) {
    List<String> parts = List.of(text.split(":", -1));
    if (parts.size() > 3 || parts.contains("")) {
      throw new InvalidValueException(
          "invalid mount " + quoted(text), "use a mount such as ./conf:/etc/conf:ro or data:/data");
    }
    if (parts.size() == 1) {
      return new ServiceMount.Volume(Optional.empty(), target(text), MountOptions.NONE);
    }
    String source = parts.getFirst();
    String target = target(parts.get(1));
    MountOptions options =
        parts.size() == 3
            ? shortOptions(node, List.of(parts.get(2).split(",")))
            : MountOptions.NONE;
    return isPath(source)
        ? bind(source, target, options)
        : new ServiceMount.Volume(Optional.of(new ResourceName(source)), target, options);
  }

  private MountOptions shortOptions(ComposeNode node, List<String> options) {
    Optional<String> unknown =
        options.stream()
            .filter(it -> !SHORT_OPTIONS.contains(it) && find(Propagation.class, it).isEmpty())
            .findFirst();
    unknown.ifPresent(option ->
        diagnostics.rejectIfNew(
            node,
            "unknown mount option"
                + (diagnostics.isSecret(node.tree().position()) ? "" : " " + quoted(option)),
            "use ro, rw, nocopy or a propagation such as rslave, or remove it"));
    // The last of ro and rw wins, but an unknown option must not make a mount writable.
    boolean isReadOnly =
        options.lastIndexOf("ro") > (unknown.isPresent() ? -1 : options.lastIndexOf("rw"));
    Access writable = options.contains("rw") ? Access.READ_WRITE : Access.DEFAULT;
    return new MountOptions(
        isReadOnly ? Access.READ_ONLY : writable,
        options.reversed().stream().flatMap(it -> find(Propagation.class, it).stream()).findFirst(),
        Optional.empty(),
        options.contains("nocopy"),
        Optional.empty());
  }

  private static boolean isPath(String source) {
    return source.startsWith(".") || source.startsWith("/") || source.startsWith("~");
  }

  private static ServiceMount bind(String source, String target, MountOptions options) {
    return source.startsWith("/")
        ? new ServiceMount.HostBind(source, target, options)
        : new ServiceMount.LocalBind(BindSourcePath.of(source), target, options);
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
    String type = node.textAt("type").orElse("");
    Optional<String> target = required(node, "target", "/data", ServiceMountParser::target);
    Optional<ServiceMount.Ephemeral.Type> other = find(ServiceMount.Ephemeral.Type.class, type);
    if (other.isEmpty() && !type.equals("volume") && !type.equals("bind")) {
      diagnostics.reject(
          node.child("type").orElse(node),
          node.child("type").isEmpty() ? "type is missing" : "unknown mount type",
          "set type to volume, bind or tmpfs");
      return Optional.empty();
    }
    MountOptions options = longOptions(node);
    return target.flatMap(path ->
        switch (type) {
          // In the long syntax, a bare name is a relative path.
          case "bind" ->
              required(
                  node,
                  "source",
                  "/srv/data",
                  it -> bind(isPath(it) ? it : "./" + it, path, options));
          case "volume" ->
              Optional.of(
                  new ServiceMount.Volume(
                      node.child("source").flatMap(it -> diagnostics.parse(it, ResourceName::new)),
                      path,
                      options));
          default ->
              other.map(it -> new ServiceMount.Ephemeral(it, node.textAt("source"), path, options));
        });
  }

  private MountOptions longOptions(ComposeNode node) {
    return new MountOptions(
        node.child("read_only")
            .map(flag -> flag.hasText("true") ? Access.READ_ONLY : Access.READ_WRITE)
            .orElse(Access.DEFAULT),
        node.descendant("bind", "propagation").flatMap(it -> keyword(it, Propagation.class)),
        node.child("consistency").flatMap(it -> keyword(it, Consistency.class)),
        node.descendant("volume", "nocopy").filter(flag -> flag.hasText("true")).isPresent(),
        node.textAt("tmpfs", "size").map(Long::valueOf));
  }

  private <T extends Enum<T>> Optional<T> keyword(ComposeNode node, Class<T> type) {
    String text = node.text().orElse("").toLowerCase(Locale.ROOT);
    Optional<T> found = find(type, text);
    if (found.isEmpty() && !text.isEmpty()) {
      diagnostics.rejectIfNew(
          node,
          "unknown value",
          Stream.of(type.getEnumConstants())
              .map(ServiceMountParser::keyword)
              .collect(Collectors.joining(", ", "use one of ", "")));
    }
    return found;
  }

  public static String keyword(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  private static <T extends Enum<T>> Optional<T> find(Class<T> type, String text) {
    return Stream.of(type.getEnumConstants()).filter(it -> keyword(it).equals(text)).findFirst();
  }

  private <T> Optional<T> required(
      ComposeNode node, String key, String example, Function<String, T> parser) {
    if (node.child(key).isEmpty()) {
      diagnostics.reject(node, key + " is missing", "add " + key + ": " + example);
    }
    return node.child(key).flatMap(child -> diagnostics.parse(child, parser));
  }
}
