package org.personalcontainers.manager.workload.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.compose.SecretReferences;
import org.personalcontainers.core.compose.TraefikLabels;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.spec.DomainName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;

/**
 * Rejects router, service and middleware names that another stack uses. Traefik's names are global,
 * so with a conflict it drops both definitions or routes requests to the wrong stack.
 *
 * @param ownRevisions the stack's running revisions; names that they already use are allowed even
 *     if they conflict
 */
public record TraefikNameCheck(
    ClusterState state,
    StackRepository repository,
    StackName stack,
    List<StackRevision> ownRevisions) {
  private static final Pattern LABEL =
      Pattern.compile(
          "(traefik\\.(?:http|tcp|udp)\\.(?:routers|services|middlewares)\\.[^.]+)\\..+");

  /** Throws if another running stack uses one of the same names or rules, or the ingress ports. */
  public SecretReferences.Resolved validate(SecretReferences.Resolved resolved) {
    SortedMap<String, SortedSet<String>> ownNames = labelsByName(resolved.stack());
    ownRevisions.forEach(
        revision -> ownNames.entrySet().removeAll(labelsByName(revision.stack()).entrySet()));
    SortedMap<StackName, List<String>> conflicts = new TreeMap<>();
    SortedMap<StackName, RenderedStack> others = others();
    IngressStackCheck.checkOnlyIngress(stack, others.keySet());
    others.forEach((other, rendered) -> conflicts.put(other, conflicts(ownNames, rendered)));
    conflicts.values().removeIf(List::isEmpty);
    if (!conflicts.isEmpty()) {
      throw conflictError(conflicts, suggestName(labelsByName(resolved.stack()).keySet()));
    }
    state.spec().ingress().uiHost().ifPresent(host -> checkUiHost(host, resolved.stack()));
    new TraefikRuleCheck(others).check(resolved.stack(), ownRevisions);
    LoginCheck.requireOwnHosts(resolved.stack(), others);
    return resolved;
  }

  /** The route to the web UI has priority, so the stack would get no requests. */
  private static void checkUiHost(DomainName host, RenderedStack stack) {
    if (stack.compose().contains("Host(`" + host + "`)")) {
      throw ApiException.invalidStack(
          List.of("domain " + host + " is already used by the web UI"),
          "use another domain, or set ingress.ui to off: pcctl cluster edit");
    }
  }

  /** Returns all other stacks whose desired state is running. */
  public SortedMap<StackName, RenderedStack> others() {
    SortedMap<StackName, RenderedStack> others = new TreeMap<>();
    state
        .stacks()
        .forEach((other, desired) -> {
          if (!other.equals(stack) && desired instanceof DesiredStack.Running run) {
            repository
                .rendered(other, run.content())
                .ifPresent(rendered -> others.put(other, rendered));
          }
        });
    return others;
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
  private String suggestName(Set<String> ownNames) {
    Set<String> names = new TreeSet<>(ownNames);
    others().values().forEach(other -> names.addAll(labelsByName(other).keySet()));
    String suggestion = stack.value();
    for (int i = 2; isUsed(names, suggestion); i++) {
      suggestion = stack + "-" + i;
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

  /**
   * Rejects a routing rule that another stack uses. With identical rules, Traefik silently routes
   * requests to either stack.
   *
   * @param others all other stacks whose desired state is running
   */
  private record TraefikRuleCheck(SortedMap<StackName, RenderedStack> others) {
    private static final Pattern RULE =
        Pattern.compile("(traefik\\.http\\.routers\\.[^.]+)\\.rule");

    /**
     * A Traefik router.
     *
     * @param priority among routers with the same rule, the higher priority always wins
     * @param entryPoints empty means all entry points
     */
    private record Router(String rule, String priority, Set<String> entryPoints) {
      static Router of(String name, SortedMap<String, String> labels) {
        String entryPoints = labels.getOrDefault(name + ".entrypoints", "");
        return new Router(
            labels.getOrDefault(name + ".rule", ""),
            labels.getOrDefault(name + ".priority", ""),
            Stream.of(entryPoints.split(",", -1))
                .map(String::strip)
                .filter(entryPoint -> !entryPoint.isEmpty())
                .collect(Collectors.toSet()));
      }

      boolean conflictsWith(Router other) {
        return rule.equals(other.rule)
            && priority.equals(other.priority)
            && (entryPoints.isEmpty()
                || other.entryPoints.isEmpty()
                || !Collections.disjoint(entryPoints, other.entryPoints));
      }
    }

    /**
     * Throws if another stack has the same rule.
     *
     * @param ownRevisions the stack's running revisions; rules that they already use are allowed
     */
    void check(RenderedStack stack, List<StackRevision> ownRevisions) {
      for (Router router : routers(stack)) {
        if (ownRevisions.stream().noneMatch(revision -> conflicts(revision.stack(), router))) {
          checkUnused(router);
        }
      }
    }

    private void checkUnused(Router router) {
      others.forEach((other, rendered) -> {
        if (conflicts(rendered, router)) {
          throw conflictError(other, router);
        }
      });
    }

    private static ApiException conflictError(StackName other, Router router) {
      return ApiException.invalidStack(
          List.of("rule " + router.rule() + " is already used by stack \"" + other + "\""),
          "Traefik would route requests to either stack; use another domain (--domain for an app), or"
              + " remove the other stack first: pcctl stack rm "
              + other);
    }

    /** A text search for the rule's tokens avoids parsing most stacks. */
    private static boolean conflicts(RenderedStack existing, Router router) {
      return Stream.of(router.rule().split("[^\\w.-]+", -1)).allMatch(existing.compose()::contains)
          && routers(existing).stream().anyMatch(router::conflictsWith);
    }

    private static List<Router> routers(RenderedStack stack) {
      return ComposeYaml.services(stack)
          .flatMap(service -> routers(service.metadata().deployLabels()))
          .toList();
    }

    private static Stream<Router> routers(SortedMap<String, String> labels) {
      return TraefikLabels.isEnabled(labels)
          ? labels.keySet().stream()
              .map(RULE::matcher)
              .filter(Matcher::matches)
              .map(label -> Router.of(label.group(1), labels))
          : Stream.empty();
    }
  }
}
