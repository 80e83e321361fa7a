package org.personalcontainers.agent.background;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.HostPath;

/**
 * Finds the directory of a volume or a mount on this node.
 *
 * @param timeout how long a file system may take to respond
 */
public record DataDirectories(CommandRunner runner, DockerApiClient docker, Duration timeout) {
  private static final String CREATE_DIRECTORY = "mkdir -p \"$0\"";
  private static final String CREATE_FILE = "mkdir -p \"${0%/*}\"; [ -e \"$0\" ] || : > \"$0\"";

  /** Throws unless the file system that holds the directory is mounted. It can be missing. */
  public Path of(DataLocation location) throws IOException {
    return switch (location) {
      case DataLocation.Block(var name) -> {
        requireMounted(name.mountPoint());
        yield realPath(name.mountPoint(), name.dataDirectory());
      }
      case DataLocation.Local(String name, _) -> {
        if (docker.get("/volumes/" + name) instanceof DockerApiResponse.Ok(JsonNode volume)
            && !(volume.path("Driver").asText().equals("local")
                && volume.path("Options").isEmpty())) {
          throw new IOException("Docker volume " + name + " has a driver or options");
        }
        yield Path.of(DataJobs.body(docker.get("/info")).path("DockerRootDir").asText(), "volumes")
            .toRealPath()
            .resolve(name, "_data");
      }
      case DataLocation.Shared(var mount, var path) -> {
        requireMounted(mount);
        yield realPath(mount, path);
      }
    };
  }

  /** Creates the volume, the directory or the empty file unless it exists. */
  public void create(DataLocation location, boolean isFile) throws IOException {
    Path path = of(location);
    List<String> command =
        switch (location) {
          case DataLocation.Block _ -> List.of();
          case DataLocation.Local local -> List.of("docker", "volume", "create", local.name());
          case DataLocation.Shared _ ->
              List.of(
                  Sandbox.writing(
                          DataJobs.nearestExisting(Objects.requireNonNull(path.getParent())))
                      .command(
                          "sh", "-ec", isFile ? CREATE_FILE : CREATE_DIRECTORY, path.toString()));
        };
    if (!command.isEmpty() && !runner.run(timeout, command).succeeded()) {
      throw new IOException("cannot create " + location.description());
    }
  }

  /** Resolves only the links that lead to the mount point, which an administrator has made. */
  private static Path realPath(HostPath mount, HostPath path) throws IOException {
    Path root = Path.of(mount.value()).toRealPath();
    return withoutLinks(
        root, root.resolve(Path.of(mount.value()).relativize(Path.of(path.value()))));
  }

  /** A container can create a link to any directory of the node. */
  static Path withoutLinks(Path root, Path path) throws IOException {
    for (Path part = path; part != null && !part.equals(root); part = part.getParent()) {
      if (Files.isSymbolicLink(part)) {
        throw new IOException(part + " is a symbolic link");
      }
    }
    return path;
  }

  void requireMounted(HostPath point) throws IOException {
    if (!isMounted(point)) {
      throw new IOException(point + " is not mounted");
    }
  }

  boolean isMounted(HostPath point) {
    List<String> test = List.of("mountpoint", "--quiet", point.value());
    return runner.run(timeout, test).succeeded();
  }
}
