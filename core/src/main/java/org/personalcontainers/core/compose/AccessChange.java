package org.personalcontainers.core.compose;

import java.util.stream.Stream;
import java.util.Map;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
/**
 * Changes who can reach a stack. A stack stores these settings as variables, and keeps the omitted ones.
 *
 * @param networks the networks of the cluster or of other stacks to join
 */
public record AccessChange(Optional<List<String>> networks) {
  public VariableValues toValues() {
    Map<String, String> values = new TreeMap<>();
    networks.ifPresent(all -> values.put(VariableName.NETWORKS.value(), String.join(",", all)));
    return VariableValues.plain(values);
  }

  /** Splits the value of a variable or a label that holds a list. */
  public static List<String> items(String text) {
    return Stream.of(text.split("[,\\s]+", -1)).filter(item -> !item.isEmpty()).toList();
  }
}
