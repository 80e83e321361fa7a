package org.personalcontainers.manager.control.planner;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.plan.StartOrder;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.StackName;

/**
 * Deploys, updates and removes stacks to match their desired state. Stacks that were deployed
 * without pcctl are never changed. A service is deployed when its dependencies are ready. Running
 * the containers is left to swarm.
 */
final class StackPlanner implements ResourcePlanner {
  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    var prerequisites = input.swarm().map(view -> StackPrerequisites.of(view, input));
    if (prerequisites.isPresent()) {
      plan(input.stacks(), prerequisites.get(), builder);
      reportOutdated(input, builder);
    }
  }

  /**
   * Reports stacks in the spec that the operator must deploy, because only the operator can supply
   * the compose file and its inputs.
   */
  private static void reportOutdated(PlanningInput input, PlanBuilder builder) {
    for (StackName name : SpecStackSettings.stacks(input.spec(), input.stacks())) {
      if (input.ledger().operations().running().stream()
          .anyMatch(it -> it.task().scope().equals(new OperationScope.OfStack(name)))) {
        // An update is waiting for its images or its backup.
        continue;
      }
      Optional<DesiredStack> desired = Optional.ofNullable(input.stacks().get(name));
      checkDeployed(
              desired, SpecStackSettings.of(input.spec(), name), "run: " + deployCommand(name))
          .ifPresent(reason -> builder.addWaiting(subject(name), reason));
    }
  }

  private static String deployCommand(StackName name) {
    return StackCatalogue.contains(name.value())
        ? "pcctl stack deploy " + name
        : "pcctl stack deploy FILE --name " + name;
  }

  private static Optional<Reason> checkDeployed(
      Optional<DesiredStack> desired, SpecStackSettings settings, String remedy) {
    return switch (desired.orElseGet(DesiredStack.Removed::new)) {
      case DesiredStack.Removed removed ->
          Optional.of(
              new Reason.NeedsOperator("the stack is in cluster.yml but is not deployed", remedy));
      case DesiredStack.Stopped stopped -> Optional.empty();
      case DesiredStack.Running run when run.settings().equals(settings.content()) ->
          Optional.empty();
      case DesiredStack.Running run ->
          Optional.of(
              new Reason.NeedsOperator(
                  "its settings in cluster.yml have changed since it was deployed", remedy));
    };
  }

  private static void plan(
      SortedMap<StackName, DesiredStack> desiredStacks,
      StackPrerequisites prerequisites,
      PlanBuilder builder) {
    switch (prerequisites.view().cluster().stacks()) {
      case Fact.Known<SortedMap<StackName, StackStatus>>(var observed) ->
          compare(desiredStacks, observed, prerequisites, builder);
      case Fact.Unknown<SortedMap<StackName, StackStatus>>(String reason) ->
          desiredStacks
              .keySet()
              .forEach(name ->
                  builder.addWaiting(
                      subject(name), prerequisites.view().via(), new Reason.Unknown(reason)));
    }
  }

  private static PlanSubject subject(StackName name) {
    return PlanSubject.Kind.STACK.named(name);
  }

  private static void compare(
      SortedMap<StackName, DesiredStack> desiredStacks,
      SortedMap<StackName, StackStatus> observed,
      StackPrerequisites prerequisites,
      PlanBuilder builder) {
    desiredStacks.forEach((name, desired) -> {
      Optional<StackStatus> actual = Optional.ofNullable(observed.get(name));
      switch (desired) {
        case DesiredStack.Running run -> compare(name, run, actual, prerequisites, builder);
        case DesiredStack.Removed _, DesiredStack.Stopped _ ->
            actual.ifPresent(running -> remove(name, running, prerequisites, builder));
      }
    });
    observed.keySet().stream()
        .filter(name -> !desiredStacks.containsKey(name))
        .forEach(name -> builder.addWaiting(subject(name), new Reason.Unmanaged()));
  }

  /** Another stack with the same name may have been deployed without pcctl after the removal. */
  private static void remove(
      StackName name, StackStatus actual, StackPrerequisites prerequisites, PlanBuilder builder) {
    if (!actual.isManaged()) {
      builder.addWaiting(subject(name), new Reason.Unmanaged());
      return;
    }
    builder.add(
        subject(name),
        new SwarmStep.RemoveStack(
            prerequisites.view().via(), prerequisites.view().cluster().id(), name));
  }

  private static void compare(
      StackName name,
      DesiredStack.Running desired,
      Optional<StackStatus> actual,
      StackPrerequisites prerequisites,
      PlanBuilder builder) {
    if (contents(actual).equals(desired.services())) {
      return;
    }
    Optional<Reason> blocker =
        (actual.isEmpty()
                ? prerequisites.blocker()
                : actual.flatMap(stack -> rolledBack(name, desired, stack)))
            .or(() -> prerequisites.ingressBlocker(name, desired));
    SortedSet<ServiceName> deferred = StartOrder.of(desired, actual).deferred();
    if (blocker.isPresent()) {
      builder.addWaiting(subject(name), blocker.get());
    } else if (!without(deferred, contents(actual)).equals(without(deferred, desired.services()))) {
      builder.add(
          subject(name),
          new SwarmStep.DeployStack(
              prerequisites.view().via(),
              prerequisites.view().cluster().id(),
              name,
              desired.content(),
              deferred));
    }
  }

  private static Map<ServiceName, ContentHash> without(
      Set<ServiceName> services, Map<ServiceName, ContentHash> contents) {
    Map<ServiceName, ContentHash> rest = new TreeMap<>(contents);
    rest.keySet().removeAll(services);
    return rest;
  }

  /**
   * Returns the content hash of each service. A service that pcctl did not create gets the hash of
   * empty content.
   */
  private static SortedMap<ServiceName, ContentHash> contents(Optional<StackStatus> actual) {
    SortedMap<ServiceName, ContentHash> contents = new TreeMap<>();
    actual
        .map(StackStatus::services)
        .ifPresent(services ->
            services.forEach((name, service) ->
                contents.put(name, service.content().orElse(ContentHash.of(new byte[0])))));
    return contents;
  }

  /**
   * Swarm tried this update and rolled it back. Deploying the same content again would fail the
   * same way.
   */
  private static Optional<Reason> rolledBack(
      StackName name, DesiredStack.Running desired, StackStatus stack) {
    return stack.failedUpdates(desired).entrySet().stream()
        .findFirst()
        .map(service -> rolledBack(name, service.getKey(), service.getValue()));
  }

  private static Reason rolledBack(StackName stack, ServiceName name, ServiceStatus service) {
    return new Reason.NeedsOperator(
        "service %s failed to start and was rolled back: %s"
            .formatted(
                name, service.error().map(TaskError::message).orElse("swarm reported no error")),
        "fix the problem and run: pcctl stack deploy FILE --name "
            + stack
            + rollbackHint(stack, service));
  }

  /** A version that was deployed without pcctl is not in the stack's history. */
  private static String rollbackHint(StackName stack, ServiceStatus service) {
    return service.content().isPresent()
        ? "; to keep the previous version, run: pcctl stack rollback " + stack
        : "";
  }
}
