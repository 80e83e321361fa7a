package org.personalcontainers.manager.workload.stack;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackList.State;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.DeviceAndLanPlacement;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.StartOrder;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.manager.control.request.NameListFormatter;

/** Builds the API representation of a stack's services, with the state of each. */
public final class ServiceListBuilder {
  private ServiceListBuilder() {}

  /** Compares the observed services with the desired ones. */
  public static List<StackList.Service> services(
      PlanningInput input, DesiredStack.Running run, Optional<StackStatus> observed) {
    SortedMap<ServiceName, ServiceStatus> existing =
        observed.map(StackStatus::services).orElseGet(Collections::emptySortedMap);
    TreeSet<ServiceName> names = new TreeSet<>(run.services().keySet());
    names.addAll(existing.keySet());
    return names.stream()
        .map(service ->
            of(
                service,
                Optional.ofNullable(run.services().get(service)),
                Optional.ofNullable(existing.get(service)),
                run))
        .map(service -> awaitingServices(new StartOrder(run, existing), service))
        .map(service -> awaitingVolume(input, run, service))
        .map(service -> awaitingHostAccess(input, run, existing.get(service.name()), service))
        .toList();
  }

  /** A deployed service that lacks tasks also waits while a database that it needs is away. */
  private static StackList.Service awaitingServices(StartOrder order, StackList.Service service) {
    List<ServiceName> awaited = order.awaitedBy(service.name());
    if (awaited.isEmpty() && service.running() < service.desired()) {
      awaited = order.unavailableDatabasesOf(service.name());
    }
    if (service.state() != State.STARTING || awaited.isEmpty()) {
      return service;
    }
    return new StackList.Service(
        service.name(),
        service.image(),
        service.running(),
        service.desired(),
        State.WAITING,
        "waiting for " + NameListFormatter.format(awaited));
  }

  /** Replaces swarm's error, which names only the label of the service's grant. */
  private static StackList.Service awaitingHostAccess(
      PlanningInput input,
      DesiredStack.Running run,
      @Nullable ServiceStatus observed,
      StackList.Service service) {
    HostAccess access = run.hostAccess().map(all -> all.get(service.name())).orElse(null);
    if (access == null || (service.state() != State.STARTING && service.state() != State.FAILED)) {
      return service;
    }
    DeviceAndLanPlacement placement = new DeviceAndLanPlacement(input);
    boolean isMissing = placement.isMissing(access, Optional.ofNullable(observed));
    Optional<String> detail;
    if (isMissing) {
      detail = Optional.of(placement.describeMissing(access));
    } else if (!placement.isLabeled(access.label())) {
      detail = Optional.of("waiting for a node to set up " + access.requirement());
    } else {
      detail =
          access
              .joined()
              .filter(network -> !placement.isLabeled(network.label()))
              .map(network -> "waiting for the network of service " + network.owner());
    }
    return detail
        .map(text ->
            new StackList.Service(
                service.name(),
                service.image(),
                service.running(),
                service.desired(),
                isMissing ? State.FAILED : State.STARTING,
                text))
        .orElse(service);
  }

  /** Swarm reports an error for a task that only waits until its block volume is mounted. */
  private static StackList.Service awaitingVolume(
      PlanningInput input, DesiredStack.Running run, StackList.Service service) {
    return BlockPlacement.awaitedVolume(input, run, service.name())
        .filter(_ -> service.state() == State.STARTING || service.state() == State.FAILED)
        .map(volume ->
            new StackList.Service(
                service.name(),
                service.image(),
                service.running(),
                service.desired(),
                State.STARTING,
                "waiting for block volume " + volume))
        .orElse(service);
  }

  static final Comparator<State> BY_SEVERITY =
      Comparator.comparingInt(state ->
          switch (state) {
            case RUNNING, COMPLETED, SCHEDULED, MODIFIED -> 0;
            case STARTING, WAITING, REMOVING, STOPPED, UNMANAGED, UNKNOWN -> 1;
            case FAILED -> 2;
            case ROLLED_BACK -> 3;
          });

  private static StackList.Service of(
      ServiceName name,
      Optional<ContentHash> desired,
      Optional<ServiceStatus> observed,
      DesiredStack.Running run) {
    if (observed.isEmpty()) {
      return new StackList.Service(name, "", 0, 0, State.STARTING, "");
    }
    if (desired.isEmpty()) {
      return toService(name, observed.get(), State.REMOVING);
    }
    boolean upToDate = observed.get().content().equals(desired);
    boolean hasFailedCheck =
        run.gate().filter(gate -> gate.status() == HealthGate.Status.FAILED).isPresent();
    if (upToDate && hasFailedCheck && observed.get().isCrashLooping()) {
      // The moment in which a restarted container runs is not a recovery.
      return toService(name, observed.get(), State.FAILED);
    }
    State state = upToDate ? upToDateState(observed.get()) : outdatedState(observed.get(), run);
    // Until the update has been applied, an error belongs to the previous deployment.
    boolean isEarlierError = !upToDate && state == State.STARTING;
    return toService(
        name,
        isEarlierError
            ? observed.get().toBuilder().error(Optional.empty()).build()
            : observed.get(),
        state);
  }

  static StackList.Service toService(ServiceName name, ServiceStatus observed, State state) {
    String progress = observed.isStartingDatabase() ? "does not accept connections yet" : "";
    String note =
        state == State.RUNNING ? "" : observed.error().map(TaskError::message).orElse(progress);
    return new StackList.Service(
        name, observed.image(), observed.running(), observed.desired(), state, note);
  }

  /** A service can also have the desired content because swarm rolled back to it. */
  static State upToDateState(ServiceStatus observed) {
    return switch (observed.rollout()) {
      case UPDATING, ROLLING_BACK -> State.STARTING;
      case PAUSED -> State.FAILED;
      case STEADY, ROLLED_BACK -> {
        boolean runs = observed.running() >= observed.desired();
        yield runs ? State.RUNNING : observed.error().isPresent() ? State.FAILED : State.STARTING;
      }
    };
  }

  /** A rollback that happened before this revision was deployed does not count against it. */
  private static State outdatedState(ServiceStatus observed, DesiredStack.Running run) {
    return switch (observed.rollout()) {
      case STEADY, UPDATING -> State.STARTING;
      case PAUSED, ROLLING_BACK, ROLLED_BACK -> {
        boolean previousFailsToo =
            observed.rollout() == ServiceStatus.Rollout.ROLLED_BACK
                && observed.running() == 0
                && observed.desired() > 0;
        State failed = previousFailsToo ? State.FAILED : State.ROLLED_BACK;
        yield observed.wasUpdatedBy(run) ? failed : State.STARTING;
      }
    };
  }
}
