package org.personalcontainers.agent.health;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.health.ClusterPort;

/** Reads which of the cluster's TCP ports have a listener on this node. */
final class ListeningPorts {
  private static final String LISTEN = "0A";

  private ListeningPorts() {}

  static SortedSet<ClusterPort> read(Path root) {
    SortedSet<ClusterPort> ports = new TreeSet<>();
    for (String table : List.of("proc/net/tcp", "proc/net/tcp6")) {
      try (BufferedReader lines = Files.newBufferedReader(root.resolve(table))) {
        // The kernel lists the listeners first, so the connections are never read.
        lines
            .lines()
            .skip(1)
            .map(line -> line.strip().split(" ", 5))
            .takeWhile(fields -> fields[3].equals(LISTEN))
            .map(fields -> Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16))
            .map(ClusterPort::tcp)
            .filter(port -> port.purpose().isPresent())
            .forEach(ports::add);
      } catch (IOException | UncheckedIOException e) {
        // IPv6 is disabled.
      }
    }
    return ports;
  }
}
