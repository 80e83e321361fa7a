package org.personalcontainers.transport.agent;

import java.util.Collections;
import java.util.List;
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.api.workload.ImportMessages;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.value.StackName;

/**
 * A path in the data of one mount of a stack.
 *
 * @param path empty for the mount itself, and otherwise normalized, with a leading slash
 */
public record MountedPath(StackName stack, DataLocation location, String path) {
  public MountedPath {
    List<String> names = List.of(path.split("/", -1));
    if (!names.getFirst().isEmpty()
        || path.indexOf(0) >= 0
        || !Collections.disjoint(names.subList(1, names.size()), List.of("", ".", ".."))) {
      throw new IllegalArgumentException("the path is not normalized");
    }
  }

  /** Begins an upload to a path. */
  public record Upload(MountedPath target, FileTransfers.UploadRequest request) {}

  /** Begins an upload that replaces the content of a mount. */
  public record Import(MountedPath target, ImportMessages.Copy request) {}
}
