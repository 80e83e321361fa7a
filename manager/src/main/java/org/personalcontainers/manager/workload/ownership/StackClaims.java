package org.personalcontainers.manager.workload.ownership;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServicePort;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.StackName;

/**
 * What a stack uses of the cluster's shared namespaces. Another stack that used the same could
 * receive its traffic or change its files.
 *
 * @param names host names, Traefik names and directories, each with its kind
 */
record StackClaims(SortedSet<String> names, List<ServicePort> ports) {
  /**
   * Collects the claims.
   *
   * @param directory the stack's own directory, whose siblings belong to other stacks
   * @param running supplies the labels of services that were deployed without pcctl
   */
  static StackClaims of(
      StackName stack,
      Optional<HostPath> directory,
      List<ComposeService> services,
      Optional<StackStatus> running) {
    SortedSet<String> names = new TreeSet<>();
    List<ServicePort> ports = new ArrayList<>();
    directory.ifPresent(own -> names.add("directory " + own));
    running.stream()
        .flatMap(status -> status.services().values().stream())
        .forEach(service -> service.ingressNames().ifPresent(names::addAll));
    for (ComposeService service : services) {
      names.addAll(
          TraefikLabels.names(stack + "_" + service.name(), service.metadata().deployLabels()));
      ports.addAll(service.resources().ports());
      for (ServiceMount mount : service.resources().mounts()) {
        if (mount instanceof ServiceMount.HostBind bind) {
          directory
              .flatMap(own -> sibling(own, bind.source()))
              .ifPresent(path -> names.add("directory " + path));
        }
      }
    }
    return new StackClaims(names, ports);
  }

  /** Returns the stack directory that contains the source. */
  private static Optional<Path> sibling(HostPath own, String source) {
    Path path = Path.of(source.replace('\0', '_')).normalize();
    Path directory = Path.of(own.value());
    int depth = directory.getNameCount();
    return Optional.of(path)
        .filter(_ -> path.getNameCount() >= depth)
        .map(_ -> directory.resolveSibling(path.getName(depth - 1)))
        .filter(path::startsWith);
  }

  Stream<String> sharedWith(StackClaims other) {
    return Stream.concat(
        names.stream().filter(other.names::contains),
        ports.stream()
            .flatMap(port ->
                port.published().filter(range -> other.publishes(port.protocol(), range)).stream())
            .map(range -> "port " + range));
  }

  private boolean publishes(ServicePort.Protocol protocol, ServicePort.Range range) {
    return ports.stream()
        .anyMatch(port ->
            port.protocol() == protocol && port.published().filter(range::overlaps).isPresent());
  }
}
