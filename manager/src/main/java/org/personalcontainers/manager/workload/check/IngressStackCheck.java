package org.personalcontainers.manager.workload.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.HaproxyRouteParser;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.TraefikLabels;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.control.request.ApiException;

/** Checks a deployment against the ingress stack that the cluster runs. */
public final class IngressStackCheck {
  private IngressStackCheck() {}

  /** Throws if the stack is an ingress stack and the other one is running. */
  static void checkOnlyIngress(StackName stack, Set<StackName> otherRunning) {
    for (StackName other : StackCatalogue.INGRESS_STACKS) {
      if (StackCatalogue.INGRESS_STACKS.contains(stack) && otherRunning.contains(other)) {
        throw ApiException.conflict(
            "stack \"%s\" cannot run together with stack \"%s\": both are an ingress on ports 80 and 443"
                .formatted(stack, other),
            "to switch, first run: pcctl stack stop " + other);
      }
    }
  }

  /** Returns a warning for each service of these stacks that HAProxy does not serve. */
  public static List<String> haproxyWarnings(SortedMap<StackName, RenderedStack> stacks) {
    List<String> warnings = new ArrayList<>();
    stacks.forEach(
        (name, stack) -> ComposeYaml.services(stack).forEach(it -> check(name, it, warnings)));
    return warnings;
  }

  private static void check(StackName stack, ComposeService service, List<String> warnings) {
    SortedMap<String, String> labels = service.metadata().deployLabels();
    try {
      if (TraefikLabels.isEnabled(labels)) {
        HaproxyRouteParser.parse(labels);
      }
    } catch (InvalidValueException unsupported) {
      warnings.add(
          "HAProxy does not serve service %s_%s: %s; %s"
              .formatted(stack, service.name(), unsupported.problem(), unsupported.remedy()));
    }
  }
}
