package org.personalcontainers.core.api.workload;

import java.util.Optional;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.value.HostPath;

/**
 * What replaces a bind mount of a path on the client's machine.
 *
 * @param path the path on the nodes; absent for a config
 */
public record BindMapping(BindSourcePath source, Action action, Optional<HostPath> path) {
  public enum Action {
    /** The file becomes a read-only config, which every deployment updates. */
    CONFIG,
    /** There is no local content. The directory is created if it is missing. */
    CREATE,
    /** The path does not exist. The client must upload the content before it deploys the stack. */
    UPLOAD,
    /** The path exists, so the local content is not uploaded. */
    KEEP
  }
}
