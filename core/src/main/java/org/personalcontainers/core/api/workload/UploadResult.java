package org.personalcontainers.core.api.workload;

import java.util.List;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.StoredDefault;

/** The state of an upload to a path on the cluster volume. */
public record UploadResult(
    HostPath path, UploadState state, @StoredDefault("[]") List<Difference> differences) {
  public UploadResult(HostPath path, UploadState state) {
    this(path, state, List.of());
  }

  /** How an entry of a comparison differs from the cluster's copy. */
  public enum Difference {
    NONE,
    NEW,
    CHANGED
  }

  public enum UploadState {
    /** The path does not exist yet. */
    PENDING,
    /** This request created the path with its complete content. */
    UPLOADED,
    /** The path already exists and was not changed. */
    EXISTS
  }
}
