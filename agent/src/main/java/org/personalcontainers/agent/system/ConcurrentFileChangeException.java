package org.personalcontainers.agent.system;

import java.io.IOException;

/** Thrown if another process changed a file between the agent's read and its write. */
public final class ConcurrentFileChangeException extends IOException {
  ConcurrentFileChangeException(String path) {
    super(path + " was modified concurrently by another process");
  }
}
