package org.personalcontainers.agent.ingress;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file that exists while this node's ingress gets current routes. keepalived prefers a node that
 * has it. It outlives the agent, so that a restart of the agent does not move the floating address.
 */
record CurrentRoutesMarker(Path directory) {
  static final String NAME = "routes-current";

  void set(boolean isCurrent) {
    Path file = directory.resolve(NAME);
    try {
      if (!isCurrent) {
        Files.deleteIfExists(file);
      } else if (!Files.exists(file)) {
        Files.createFile(file);
      }
    } catch (IOException e) {
      // The ingress must still get its routes. Its next request tries again.
    }
  }
}
