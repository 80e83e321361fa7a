package org.personalcontainers.cli.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.transport.disk.FileTrees;

/**
 * Stores contexts under {@code ~/.config/pcctl}. Each context is a directory with the manager URLs,
 * the user's private key (mode 0600) and certificate, and the cluster CA certificate.
 */
public final class ContextStore {
  private static final String CURRENT = "current";

  private final Path configDirectory;

  private ContextStore(Path configDirectory) {
    this.configDirectory = configDirectory;
  }

  public static ContextStore of(CliEnvironment environment) {
    Path config =
        environment
            .variable("XDG_CONFIG_HOME")
            .map(Path::of)
            .or(() -> environment.variable("HOME").map(userHome -> Path.of(userHome, ".config")))
            .orElse(Path.of("/root/.config"));
    return new ContextStore(config.resolve("pcctl"));
  }

  /** Returns all contexts, including incomplete ones left by a failed add or remove. */
  public List<ClusterContext> all() {
    Path contexts = configDirectory.resolve("contexts");
    if (!Files.isDirectory(contexts)) {
      return List.of();
    }
    try (Stream<Path> directories = Files.list(contexts)) {
      return directories.filter(Files::isDirectory).sorted().map(ClusterContext::new).toList();
    } catch (IOException e) {
      throw CliException.failed("cannot read " + contexts + ": " + e.getMessage());
    }
  }

  public ClusterContext get(String name) {
    return all().stream()
        .filter(context -> context.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            CliException.invalidInput(
                "no such context: \""
                    + name
                    + "\"; "
                    + (all().isEmpty() ? "no contexts exist" : "available contexts: " + names())
                    + "\nTo add it, run: pcctl context add "
                    + name
                    + " https://MANAGER:7670"));
  }

  String names() {
    return String.join(", ", all().stream().map(ClusterContext::name).toList());
  }

  /** Returns the current context, if one is set. */
  public Optional<ClusterContext> current() {
    Path current = configDirectory.resolve(CURRENT);
    if (!Files.exists(current)) {
      return Optional.empty();
    }
    try {
      String name = Files.readString(current).strip();
      return all().stream().filter(context -> context.name().equals(name)).findFirst();
    } catch (IOException e) {
      throw CliException.failed("cannot read " + current + ": " + e.getMessage());
    }
  }

  public void use(ClusterContext context) {
    try {
      Path temporary = configDirectory.resolve(CURRENT + ".new");
      Files.writeString(temporary, context.name() + "\n");
      Files.move(temporary, configDirectory.resolve(CURRENT), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw CliException.failed("cannot write to " + configDirectory + ": " + e.getMessage());
    }
  }

  /** Throws if the name is invalid or already in use. */
  public void checkAvailable(String name) {
    if (!name.matches("[a-z0-9]([a-z0-9-]*[a-z0-9])?") || name.length() > 63) {
      throw CliException.invalidInput(
          "invalid context name \""
              + name
              + "\": use lowercase letters, digits and hyphens (not first or last)");
    }
    if (Files.exists(directory(name))) {
      throw CliException.invalidInput(
          "context \"" + name + "\" already exists\nTo remove it, run: pcctl context rm " + name);
    }
  }

  /** Returns the directory of the context with this name. */
  public Path directory(String name) {
    return configDirectory.resolve("contexts").resolve(name);
  }

  /** Creates the directory for a new context, accessible only to its owner. */
  Path createDirectory(String name) {
    checkAvailable(name);
    Path directory = directory(name);
    try {
      return Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } catch (IOException e) {
      throw CliException.failed("cannot create " + directory + ": " + e.getMessage());
    }
  }

  public void remove(ClusterContext context) {
    try {
      if (current().filter(context::equals).isPresent()) {
        Files.delete(configDirectory.resolve(CURRENT));
      }
      FileTrees.delete(context.directory());
    } catch (IOException e) {
      throw CliException.failed("cannot delete " + context.directory() + ": " + e.getMessage());
    }
  }
}
