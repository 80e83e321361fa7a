package org.personalcontainers.core.compose.variable;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/** The values of variables, by name. */
public record VariableValues(SortedMap<VariableName, VariableValue> byName) {
  public static final VariableValues NONE = new VariableValues(new TreeMap<>());

  public VariableValues {
    byName = SortedCopies.copy(byName);
  }

  /** Merges the layers. Earlier layers take precedence. */
  public static VariableValues merge(VariableValues... layers) {
    SortedMap<VariableName, VariableValue> merged = new TreeMap<>();
    List<VariableValues> reversed = Arrays.asList(layers).reversed();
    reversed.forEach(layer -> merged.putAll(layer.byName));
    return new VariableValues(merged);
  }

  /** Creates values that are not secret. */
  public static VariableValues plain(Map<String, String> texts) {
    SortedMap<VariableName, VariableValue> values = new TreeMap<>();
    texts.forEach(
        (name, text) -> values.put(new VariableName(name), new VariableValue.Plain(text)));
    return new VariableValues(values);
  }

  /**
   * Defines {@code PCCTL_STACK}, which lets a file name resources after its stack and so be
   * deployed twice.
   */
  public static VariableValues builtIn(StackName name) {
    return plain(Map.of("PCCTL_STACK", name.value()));
  }

  public Optional<VariableValue> find(VariableName name) {
    return Optional.ofNullable(byName.get(name));
  }
}
