package org.personalcontainers.core.operation;

/**
 * Identifies a background job on one node. A job runs once; to repeat the work, use another name.
 */
public record JobId(OperationId operation, String name) {
  public JobId {
    if (!name.matches("[a-z0-9][a-z0-9_.-]{0,127}")) {
      throw new IllegalArgumentException("invalid job name: " + name);
    }
  }

  @Override
  public String toString() {
    return operation + "-" + name;
  }
}
