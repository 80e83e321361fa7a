package org.personalcontainers.manager.workload.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackRevision;

/**
 * Rejects router, service and middleware names that another stack uses. Traefik's names are global,
 * so with a conflict it drops both definitions or routes requests to the wrong stack.
 */
final class TraefikNameCheck implements DeploymentCheck {
  private static final Pattern LABEL =
      Pattern.compile(
          "(traefik\\.(?:http|tcp|udp)\\.(?:routers|services|middlewares)\\.[^.]+)\\..+");

  /** Allows the names that the stack's running revisions already use, even if they conflict. */
  @Override
  public List<String> checkRevision(DeploymentInput input) {
    SortedMap<String, SortedSet<String>> added = labelsByName(input.resolved().stack());
    for (StackRevision running : input.inUse()) {
      added.entrySet().removeAll(labelsByName(running.stack()).entrySet());
    }
    SortedMap<StackName, List<String>> conflicts = new TreeMap<>();
    input.others().forEach((other, rendered) -> conflicts.put(other, conflicts(added, rendered)));
    conflicts.values().removeIf(List::isEmpty);
    if (!conflicts.isEmpty()) {
      throw conflictError(conflicts, suggestName(input));
    }
    return List.of();
  }

  private static ApiException conflictError(
      SortedMap<StackName, List<String>> conflicts, String suggestion) {
    List<String> problems = new ArrayList<>();
    conflicts.forEach((other, names) ->
        names.forEach(name -> problems.add(name + " is already used by stack \"" + other + "\"")));
    return ApiException.invalidStack(
        problems,
        "Traefik names must differ from those of stack \""
            + conflicts.firstKey()
            + "\": rename them in the labels, for example traefik.http.routers."
            + suggestion
            + ".rule");
  }

  /** Returns an unused name: the stack's name, with a number if necessary. */
  private static String suggestName(DeploymentInput input) {
    Set<String> names = new TreeSet<>(labelsByName(input.resolved().stack()).keySet());
    input.others().values().forEach(other -> names.addAll(labelsByName(other).keySet()));
    String suggestion = input.name().value();
    for (int i = 2; isUsed(names, suggestion); i++) {
      suggestion = input.name() + "-" + i;
    }
    return suggestion;
  }

  private static boolean isUsed(Set<String> names, String suffix) {
    return names.stream().anyMatch(name -> name.endsWith("." + suffix));
  }

  /** A text search avoids parsing most of the other stacks. */
  private static List<String> conflicts(
      SortedMap<String, SortedSet<String>> ownNames, RenderedStack other) {
    if (ownNames.keySet().stream().noneMatch(other.compose()::contains)) {
      return List.of();
    }
    SortedMap<String, SortedSet<String>> otherNames = labelsByName(other);
    return ownNames.keySet().stream()
        .filter(otherNames::containsKey)
        .filter(name ->
            !isMiddleware(name) || !Objects.equals(ownNames.get(name), otherNames.get(name)))
        .toList();
  }

  /** Many files define the same middleware, and Traefik merges identical definitions. */
  private static boolean isMiddleware(String name) {
    return name.contains(".middlewares.");
  }

  /** Groups the labels by router, service or middleware name. */
  private static SortedMap<String, SortedSet<String>> labelsByName(RenderedStack stack) {
    return ComposeYaml.parse(stack).map(TraefikNameCheck::labelsByName).orElseGet(TreeMap::new);
  }

  private static SortedMap<String, SortedSet<String>> labelsByName(ComposeFile file) {
    SortedMap<String, SortedSet<String>> names = new TreeMap<>();
    file.services().values().stream()
        .map(service -> service.metadata().deployLabels())
        .filter(TraefikLabels::isEnabled)
        .forEach(labels -> labels.forEach((label, text) -> add(names, label, text)));
    return names;
  }

  private static void add(SortedMap<String, SortedSet<String>> names, String label, String text) {
    Matcher matcher = LABEL.matcher(label);
    if (matcher.matches()) {
      names.computeIfAbsent(matcher.group(1), _ -> new TreeSet<>()).add(label + "=" + text);
    }
  }
}
