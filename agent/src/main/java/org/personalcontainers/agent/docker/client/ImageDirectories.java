package org.personalcontainers.agent.docker.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds where the Docker daemon stores images. */
public final class ImageDirectories {
  private static final String CONTAINERD_DEFAULT = "/var/lib/containerd";
  private static final Pattern CONTAINERD_ROOT =
      Pattern.compile("(?m)^root\\s*=\\s*[\"'](/[^\"']*)[\"']");

  private ImageDirectories() {}

  /**
   * With the containerd image store, which is the default of Docker 29, images are in containerd's
   * directory. It does not move with {@code data-root}.
   *
   * @param root the node's root directory
   */
  public static List<Path> of(DockerApiClient docker, Path root) throws IOException {
    JsonNode info = docker.get("/info").orThrow();
    Path dataRoot = root.resolve(info.path("DockerRootDir").asText("/").substring(1));
    Path containerd = root.resolve(containerdRoot(root).substring(1));
    return info.path("DriverStatus").toString().contains("io.containerd.snapshotter")
            && Files.isDirectory(containerd)
        ? List.of(dataRoot, containerd)
        : List.of(dataRoot);
  }

  /** Returns the directory of the system's containerd, as a path on the node. */
  public static String containerdRoot(Path root) {
    try {
      Matcher configured =
          CONTAINERD_ROOT.matcher(Files.readString(root.resolve("etc/containerd/config.toml")));
      return configured.find() ? configured.group(1) : CONTAINERD_DEFAULT;
    } catch (IOException notConfigured) {
      return CONTAINERD_DEFAULT;
    }
  }
}
