package org.personalcontainers.core.api.cluster;

import org.personalcontainers.core.value.InvalidValueException;

/**
 * Shuts down the cluster.
 *
 * @param timeoutSeconds how long the containers may take to stop, from 1 to 600
 */
public record ShutdownRequest(int timeoutSeconds) {
  public ShutdownRequest {
    if (timeoutSeconds < 1 || timeoutSeconds > 600) {
      throw invalid(Integer.toString(timeoutSeconds));
    }
  }

  public static ShutdownRequest parse(String seconds) {
    if (!seconds.matches("[0-9]{1,9}")) {
      throw invalid(seconds);
    }
    return new ShutdownRequest(Integer.parseInt(seconds));
  }

  private static InvalidValueException invalid(String seconds) {
    return new InvalidValueException(
        "invalid timeout " + InvalidValueException.quoted(seconds),
        "use a number of seconds from 1 to 600");
  }
}
