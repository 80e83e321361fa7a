package org.personalcontainers.core.api;

import org.personalcontainers.core.spec.HostPath;

/** The state of an upload to a path on the cluster volume. */
public record UploadResult(HostPath path, UploadState state) {
  public enum UploadState {
    /** The path does not exist yet. */
    PENDING,
    /** This request created the path with its complete content. */
    UPLOADED,
    /** The path already exists and was not changed. */
    EXISTS
  }
}
