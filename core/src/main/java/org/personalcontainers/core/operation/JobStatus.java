package org.personalcontainers.core.operation;

/** The state of a background job. A job that was interrupted by a reboot has none. */
public sealed interface JobStatus {
  /** The total is 0 while it is unknown. */
  record Running(long done, long total) implements JobStatus {}

  /**
   * The result is part of every node status, so it must be small. Its format depends on the job.
   */
  record Succeeded(String result) implements JobStatus {}

  record Failed(String message) implements JobStatus {}
}
