package org.personalcontainers.core.compose.ingress;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValues;

/**
 * Changes who can reach a stack. A stack stores these settings as variables, and keeps the omitted
 * ones.
 *
 * @param networks the networks of the cluster or of other stacks to join
 * @param login whether the cluster's login is in front of the stack's routes
 * @param exemptPaths the paths that need no login
 * @param userHeader whether the app gets the user's name in the header Remote-User
 */
public record AccessChange(
    Optional<List<String>> networks,
    Optional<Boolean> login,
    Optional<List<String>> exemptPaths,
    Optional<Boolean> userHeader) {
  public static final String CLUSTER = "cluster";
  public static final String NONE = "none";

  public VariableValues toValues() {
    Map<String, String> values = new TreeMap<>();
    networks.ifPresent(all -> values.put(VariableName.NETWORKS.value(), String.join(",", all)));
    login.ifPresent(on -> values.put(VariableName.LOGIN.value(), on ? CLUSTER : NONE));
    exemptPaths.ifPresent(
        all -> values.put(VariableName.LOGIN_EXEMPT.value(), String.join(",", all)));
    userHeader.ifPresent(on -> values.put(VariableName.LOGIN_HEADER.value(), on.toString()));
    return VariableValues.plain(values);
  }

  /** Splits the value of a variable or a label that holds a list. */
  public static List<String> items(String text) {
    return Stream.of(text.split("[,\\s]+", -1)).filter(item -> !item.isEmpty()).toList();
  }
}
