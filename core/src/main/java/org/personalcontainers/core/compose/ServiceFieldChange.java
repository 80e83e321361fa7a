package org.personalcontainers.core.compose;

import java.util.Optional;

/**
 * A difference in one setting of a service.
 *
 * @param field the path in the compose file, such as {@code deploy.replicas} or {@code
 *     volumes[/data]}
 * @param before the old value; empty if the setting is added or the values are masked
 * @param after the new value; empty if the setting is removed or the values are masked
 * @param masked whether the values are omitted because one of them may be secret
 */
public record ServiceFieldChange(
    String field, Kind kind, Optional<String> before, Optional<String> after, boolean masked) {
  public enum Kind {
    ADD,
    CHANGE,
    REMOVE
  }
}
