package org.personalcontainers.cli.imports;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.StorageChoices;

/** A container of the Compose project. */
record SourceContainer(DockerJson json) {
  /**
   * A bind mount or a volume.
   *
   * @param path where the host has the data
   * @param volume empty for a bind mount
   */
  record Mount(String target, String path, Optional<String> volume, boolean isWritable) {}

  String id() {
    return json.text("Id");
  }

  /** Returns a label that Compose has set, such as "project". */
  String label(String name) {
    return json.text("Config", "Labels", "com.docker.compose." + name);
  }

  String service() {
    return label("service");
  }

  /** Returns whether docker compose run has created it. */
  boolean isOneOff() {
    return label("oneoff").equalsIgnoreCase("true");
  }

  boolean isRunning() {
    return json.isTrue("State", "Running");
  }

  String startedAt() {
    return json.text("State", "StartedAt");
  }

  String imageId() {
    return json.text("Image");
  }

  /** Returns the name under which its image was known when it was created. */
  String imageName() {
    return json.text("Config", "Image");
  }

  String user() {
    return json.text("Config", "User");
  }

  /** Returns the entrypoint and its arguments. */
  List<String> command() {
    return Stream.concat(Stream.of(json.text("Path")), json.texts("Args").stream()).toList();
  }

  SortedMap<String, String> environment() {
    SortedMap<String, String> variables = new TreeMap<>();
    json.texts("Config", "Env").stream()
        .map(variable -> variable.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> variables.put(parts[0], parts[1]));
    return variables;
  }

  List<Mount> mounts() {
    return json.items("Mounts").stream()
        .filter(mount -> Set.of("bind", "volume").contains(mount.text("Type")))
        .map(mount ->
            new Mount(
                StorageChoices.normalize(mount.text("Destination")),
                mount.text("Source"),
                Optional.of(mount.text("Name")).filter(_ -> mount.text("Type").equals("volume")),
                mount.isTrue("RW")))
        .toList();
  }

  /** Omits the environment, which has passwords. */
  @Override
  public String toString() {
    return service();
  }
}
