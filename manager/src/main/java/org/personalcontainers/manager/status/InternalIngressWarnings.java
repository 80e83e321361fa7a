package org.personalcontainers.manager.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.InternalIngressStatus;
import org.personalcontainers.manager.stack.InternalIngressCheck;
import org.personalcontainers.manager.stack.StackRepository;

/** Reports an internal entry point that does not listen, and stacks that do not match it. */
public final class InternalIngressWarnings {
  private static final String SUBJECT = "internal ingress";

  private InternalIngressWarnings() {}

  /** Returns whether the item is one of these warnings. */
  public static boolean includes(PlanResponse.Wait wait) {
    return wait.subject().equals(SUBJECT)
        || wait.text().startsWith(InternalIngressCheck.OUTDATED)
        || wait.text().endsWith(InternalIngressCheck.REMEDY);
  }

  static List<PlanResponse.Wait> all(PlanningInput input, StackRepository repository) {
    List<PlanResponse.Wait> warnings = new ArrayList<>();
    input
        .spec()
        .ingress()
        .internal()
        .ifPresent(config -> warnings.addAll(listeners(input, config)));
    repository
        .running(input.stacks())
        .forEach(
            (name, revision) ->
                InternalIngressCheck.problem(input.spec(), input.stacks(), name, revision)
                    .ifPresent(
                        text ->
                            warnings.add(
                                new PlanResponse.Wait(
                                    PlanResponse.Kind.MANUAL_ACTION,
                                    "stack " + name,
                                    Optional.empty(),
                                    text,
                                    Optional.empty()))));
    return warnings;
  }

  private static List<PlanResponse.Wait> listeners(PlanningInput input, InternalIngress config) {
    SortedMap<NodeName, InternalIngressStatus> nodes = new TreeMap<>();
    input
        .statuses()
        .forEach(
            (node, status) ->
                status
                    .host()
                    .ifKnown()
                    .flatMap(HostStatus::internalIngress)
                    .filter(found -> found.config().equals(config))
                    .ifPresent(found -> nodes.put(node, found)));
    List<PlanResponse.Wait> warnings = new ArrayList<>();
    nodes.forEach(
        (node, status) ->
            status
                .problem()
                .map(
                    problem ->
                        "cannot listen on %s: %s; free the port, or change ingress.internal.port"
                            .formatted(config, problem))
                .ifPresent(text -> warnings.add(retry(Optional.of(node), text))));
    if (!nodes.isEmpty()
        && nodes.values().stream().allMatch(InternalIngressStatus.idle(config)::equals)) {
      warnings.add(
          retry(
              Optional.empty(),
              "no reachable ingress node has the address %s; start the VPN that provides it, or change ingress.internal.address"
                  .formatted(InternalIngress.format(config.addresses()))));
    }
    return warnings;
  }

  /** The agents keep trying, so clients that watch the cluster do not wait for them. */
  private static PlanResponse.Wait retry(Optional<NodeName> node, String text) {
    return new PlanResponse.Wait(PlanResponse.Kind.RETRY, SUBJECT, node, text, Optional.empty());
  }
}
