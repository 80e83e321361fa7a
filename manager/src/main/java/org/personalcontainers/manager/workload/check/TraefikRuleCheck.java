package org.personalcontainers.manager.workload.check;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;

/**
 * Rejects a routing rule that another stack uses. With identical rules, Traefik silently routes
 * requests to either stack.
 */
final class TraefikRuleCheck implements DeploymentCheck {
  private static final Pattern RULE = Pattern.compile("(traefik\\.http\\.routers\\.[^.]+)\\.rule");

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

  /** Allows the rules that the stack's running revisions already use. */
  @Override
  public List<String> checkRevision(DeploymentInput input) {
    RenderedStack stack = input.resolved().stack();
    input.spec().ingress().uiHost().ifPresent(host -> checkUiHost(host, stack));
    for (Router router : routers(stack)) {
      if (input.inUse().stream().noneMatch(revision -> conflicts(revision.stack(), router))) {
        checkUnused(router, input.others());
      }
    }
    return List.of();
  }

  /** The route to the web UI has priority, so the stack would get no requests. */
  private static void checkUiHost(DomainName host, RenderedStack stack) {
    if (stack.compose().contains("Host(`" + host + "`)")) {
      throw ApiException.invalidStack(
          List.of("domain " + host + " is already used by the web UI"),
          "use another domain, or set ingress.ui to off: pcctl cluster edit");
    }
  }

  private static void checkUnused(Router router, SortedMap<StackName, RenderedStack> others) {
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
