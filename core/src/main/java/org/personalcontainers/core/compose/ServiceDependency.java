package org.personalcontainers.core.compose;

import java.util.Locale;

/**
 * An entry of {@code depends_on}.
 *
 * @param required false if the dependent service also starts when this one fails
 */
public record ServiceDependency(ServiceName service, Condition condition, boolean required) {

  /** What the dependent service waits for. */
  public enum Condition {
    STARTED,
    HEALTHY,
    COMPLETED_SUCCESSFULLY;

    /** Returns the name in a compose file. */
    public String keyword() {
      return "service_" + name().toLowerCase(Locale.ROOT);
    }
  }
}
