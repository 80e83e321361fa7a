package org.personalcontainers.core.api.workload;

import java.util.Optional;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * A manager's request to an agent to write a piece of an upload.
 *
 * @param volume the mount point of the volume that contains the path
 * @param piece absent if the agent only reports whether the path exists
 */
public record AgentUploadRequest(HostPath volume, HostPath path, Optional<UploadPiece> piece) {
  public AgentUploadRequest {
    if (!path.isBelow(piece.isEmpty() ? volume : volume.resolve("services"))) {
      throw new InvalidValueException(
          "cannot upload to " + path, "use a path below " + volume.resolve("services"));
    }
  }
}
