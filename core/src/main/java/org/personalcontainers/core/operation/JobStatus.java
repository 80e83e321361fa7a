package org.personalcontainers.core.operation;

import org.personalcontainers.core.value.StoredDefault;

/** The state of a background job. A job that was interrupted by a reboot has none. */
public sealed interface JobStatus {
  /**
   * The job has not ended.
   *
   * @param total 0 while it is unknown
   * @param activity changes while the job's processes compute, read or write
   */
  record Running(long done, long total, @StoredDefault("0") long activity) implements JobStatus {
    public Running(long done, long total) {
      this(done, total, 0);
    }
  }

  /** {@code JobResults} decodes the result into the type that belongs to the job. */
  record Succeeded(EncodedJobResult result) implements JobStatus {
    public Succeeded() {
      this(EncodedJobResult.NONE);
    }
  }

  record Failed(String message) implements JobStatus {}
}
