package org.personalcontainers.lab.image;

import java.util.List;

/** The container defaults of an image, which match those of its upstream image. */
record ContainerDefaults(
    List<String> entrypoint,
    List<String> command,
    List<String> ports,
    List<String> volumes,
    String user,
    String directory,
    List<String> environment) {
  ContainerDefaults {
    entrypoint = List.copyOf(entrypoint);
    command = List.copyOf(command);
    ports = List.copyOf(ports);
    volumes = List.copyOf(volumes);
  }

  static ContainerDefaults withEntrypoint(String... entrypoint) {
    return new ContainerDefaults(
        List.of(entrypoint), List.of(), List.of(), List.of(), "", "/", List.of());
  }

  ContainerDefaults command(String... arguments) {
    return new ContainerDefaults(
        entrypoint, List.of(arguments), ports, volumes, user, directory, environment);
  }

  /** Sets the exposed ports, each in the form 80/tcp. */
  ContainerDefaults ports(String... exposedPorts) {
    return new ContainerDefaults(
        entrypoint, command, List.of(exposedPorts), volumes, user, directory, environment);
  }

  ContainerDefaults volumes(String... paths) {
    return new ContainerDefaults(
        entrypoint, command, ports, List.of(paths), user, directory, environment);
  }

  ContainerDefaults user(String name) {
    return new ContainerDefaults(entrypoint, command, ports, volumes, name, directory, environment);
  }

  ContainerDefaults workingDirectory(String path) {
    return new ContainerDefaults(entrypoint, command, ports, volumes, user, path, environment);
  }

  /** Sets the variables other than PATH, each in the form NAME=VALUE. */
  ContainerDefaults environment(String... variables) {
    return new ContainerDefaults(
        entrypoint, command, ports, volumes, user, directory, List.of(variables));
  }
}
