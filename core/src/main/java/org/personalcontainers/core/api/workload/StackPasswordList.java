package org.personalcontainers.core.api.workload;

import java.util.SortedMap;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.value.SortedCopies;

/** The values of a stack's password settings. */
public record StackPasswordList(SortedMap<VariableName, String> passwords) {
  public StackPasswordList {
    passwords = SortedCopies.copy(passwords);
  }

  @Override
  public String toString() {
    return "StackPasswordList" + passwords.keySet();
  }
}
