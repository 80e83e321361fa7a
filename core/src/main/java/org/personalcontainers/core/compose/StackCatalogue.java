package org.personalcontainers.core.compose;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.value.StackName;

/** The built-in stacks, packaged from the stacks/ directory. */
public final class StackCatalogue {
  /** The stack that runs Traefik. */
  public static final StackName CORE_STACK = new StackName("core");

  public static final StackName HAPROXY_STACK = new StackName("haproxy");

  /** The stacks that serve ports 80 and 443. Only one of them can run. */
  public static final List<StackName> INGRESS_STACKS = List.of(CORE_STACK, HAPROXY_STACK);

  /** The stack to which Traefik sends traces while it is deployed. */
  public static final StackName TRACING_STACK = new StackName("tracing");

  /** A second copy of these stacks would take requests from the first. */
  public static final List<StackName> TUNNEL_STACKS =
      List.of(new StackName("cloudflared"), new StackName("tailscale"));

  private StackCatalogue() {}

  /** Lists the directories that have a stack.yml. */
  public static List<String> names() {
    try {
      Path location =
          Path.of(StackCatalogue.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      try (FileSystem jar =
              Files.isDirectory(location) ? null : FileSystems.newFileSystem(location);
          Stream<Path> all =
              Files.list(jar == null ? location.resolve("catalogue") : jar.getPath("catalogue"))) {
        return all.map(path -> String.valueOf(path.getFileName()))
            .filter(StackCatalogue::contains)
            .sorted()
            .toList();
      }
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException("cannot list the catalogue", e);
    }
  }

  public static boolean contains(String name) {
    return name.matches("[a-z0-9-]+")
        && StackCatalogue.class.getResource("/catalogue/" + name + "/stack.yml") != null;
  }

  /** Returns the compose file of a built-in stack, or empty if there is no such stack. */
  public static Optional<byte[]> find(String name) {
    return contains(name) ? read(name + "/stack.yml") : Optional.empty();
  }

  /** Returns a file next to the compose file of a built-in stack, such as a config. */
  public static Optional<byte[]> file(String name, LocalFilePath path) {
    return contains(name) && !path.isOutside() ? read(name + "/" + path) : Optional.empty();
  }

  public static String readme(String name) {
    return new String(read(name + "/README.md").orElseThrow(), StandardCharsets.UTF_8);
  }

  /** Returns whether a built-in stack has a setting with this name. */
  static boolean declares(String name, VariableName setting) {
    return find(name)
        .filter(file -> new String(file, StandardCharsets.UTF_8).contains("\n  " + setting + ":"))
        .isPresent();
  }

  /** Returns the heading of the stack's README, without the stack name. */
  public static String description(String name) {
    return description(name, readme(name));
  }

  public static String description(String name, String readme) {
    return readme.lines().findFirst().orElse("").replaceFirst("^# (" + name + ": )?", "");
  }

  private static Optional<byte[]> read(String path) {
    try (InputStream file = StackCatalogue.class.getResourceAsStream("/catalogue/" + path)) {
      return file == null ? Optional.empty() : Optional.of(file.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the catalogue", e);
    }
  }
}
