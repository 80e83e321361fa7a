package org.personalcontainers.core.api.workload;

import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.value.SortedCopies;

/**
 * A request to create a stack from compose text, or to change the text of a stack.
 *
 * @param values the variables to set; the others keep their deployed values
 * @param baseRevision the revision that was edited; absent for a new stack
 */
public record DeployComposeRequest(
    String text, SortedMap<String, String> values, Optional<Integer> baseRevision) {
  public DeployComposeRequest {
    values = SortedCopies.copy(values);
  }

  /** Omits the content, which may contain secrets. */
  @Override
  public String toString() {
    return "DeployComposeRequest" + values.keySet();
  }
}
