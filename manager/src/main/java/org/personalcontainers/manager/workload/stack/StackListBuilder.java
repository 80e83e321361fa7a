package org.personalcontainers.manager.workload.stack;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackList.State;
import org.personalcontainers.core.cert.StackUrls;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.HealthGate.Problem;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.FailoverCheck;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.state.ClusterSnapshot;
import org.personalcontainers.manager.workload.stack.StackStateLookup.DeployingStacks;

/**
 * Builds the API representation of the stacks.
 *
 * @param deploying the stacks that a step may be deploying right now
 * @param deployError returns the reason why a stack's last deploy step failed
 */
public record StackListBuilder(
    PlanningInput input,
    Set<StackName> deploying,
    StackRepository repository,
    Function<StackName, Optional<String>> deployError) {
  private static final String SWARM_UNAVAILABLE = "no swarm manager is reachable";

  /**
   * Uses the current cluster state, so that stacks deployed since the last observation are
   * included.
   */
  public static StackListBuilder of(ApiContext context, ClusterSnapshot snapshot) {
    return new StackListBuilder(
        context.state().planningInput(snapshot.input()),
        DeployingStacks.of(snapshot.input(), snapshot.plan()),
        StackRepository.of(context),
        context.cluster()::deployError);
  }

  public static String describe(DeployStackResult.Kind kind) {
    return switch (kind) {
      case CREATE -> "created";
      case UPDATE -> "updated";
      case REMOVE -> "removed";
      case STOP -> "stopped";
    };
  }

  public List<StackList.Stack> all() {
    TreeSet<StackName> names = new TreeSet<>(input.stacks().keySet());
    observedStacks().ifKnown().ifPresent(stacks -> names.addAll(stacks.keySet()));
    return names.stream().flatMap(name -> of(name).stream()).toList();
  }

  private Fact<SortedMap<StackName, StackStatus>> observedStacks() {
    return input
        .swarm()
        .map(view -> view.cluster().stacks())
        .orElseGet(() -> Fact.unknown(SWARM_UNAVAILABLE));
  }

  /** Returns empty for a stack whose removal is complete. */
  public Optional<StackList.Stack> of(StackName name) {
    Optional<DesiredStack> desired = Optional.ofNullable(input.stacks().get(name));
    return switch (observedStacks()) {
      case Fact.Known<SortedMap<StackName, StackStatus>>(var stacks) ->
          of(name, desired, Optional.ofNullable(stacks.get(name)));
      case Fact.Unknown<SortedMap<StackName, StackStatus>>(String reason) ->
          Optional.of(
              new StackList.Stack(name, State.UNKNOWN, reason, source(name, desired), List.of()));
    };
  }

  private Optional<StackList.Stack> of(
      StackName name, Optional<DesiredStack> desired, Optional<StackStatus> observed) {
    if (desired.isEmpty()) {
      return observed.map(stack -> fromObservation(name, State.UNMANAGED, stack));
    }
    return switch (desired.get()) {
      case DesiredStack.Removed removed ->
          observed
              .map(stack ->
                  fromObservation(
                      name, stack.isManaged() ? State.REMOVING : State.UNMANAGED, stack))
              .or(() -> removingWhileDeploying(name));
      case DesiredStack.Stopped stopped -> Optional.of(stopped(name, stopped, observed));
      case DesiredStack.Running run -> Optional.of(running(name, run, observed));
    };
  }

  /** Handles a removed stack whose deployment is still in flight and has not been observed yet. */
  private Optional<StackList.Stack> removingWhileDeploying(StackName name) {
    return deploying.contains(name)
        ? Optional.of(new StackList.Stack(name, State.REMOVING, "", Optional.empty(), List.of()))
        : Optional.empty();
  }

  /** Describes a stack from its observed state only. */
  private static StackList.Stack fromObservation(
      StackName name, State state, StackStatus observed) {
    List<StackList.Service> services = new ArrayList<>();
    observed
        .services()
        .forEach((service, found) ->
            services.add(
                ServiceListBuilder.toService(
                    service, found, ServiceListBuilder.upToDateState(found))));
    return new StackList.Stack(name, state, "", Optional.empty(), services);
  }

  private StackList.Stack stopped(
      StackName name, DesiredStack.Stopped desired, Optional<StackStatus> observed) {
    if (observed.isPresent()) {
      return fromObservation(
          name, observed.get().isManaged() ? State.REMOVING : State.UNMANAGED, observed.get());
    }
    State state =
        deploying.contains(name) || new BlockPlacement(input).isDetaching(name)
            ? State.REMOVING
            : State.STOPPED;
    Optional<StackRevision> revision = repository.find(name, desired.content());
    Map<ServiceName, String> images =
        revision
            .filter(_ -> state == State.STOPPED)
            .map(StackRevision::images)
            .orElseGet(TreeMap::new);
    List<StackList.Service> services =
        revision
            .map(StackRevision::services)
            .orElseGet(Collections::emptySortedMap)
            .keySet()
            .stream()
            .map(service ->
                new StackList.Service(service, images.getOrDefault(service, ""), 0, 0, state, ""))
            .toList();
    return new StackList.Stack(
        name,
        state,
        desired
            .pendingImport()
            .map(it -> "the import from " + it.source() + " has not finished")
            .orElse(""),
        revision.map(stored -> source(stored, desired.content())),
        services);
  }

  private StackList.Stack running(
      StackName name, DesiredStack.Running run, Optional<StackStatus> observed) {
    StackList.Stack stack = fromServices(name, run, observed);
    return run.gate().map(gate -> withGate(stack, gate)).orElse(stack);
  }

  private StackList.Stack fromServices(
      StackName name, DesiredStack.Running run, Optional<StackStatus> observed) {
    List<StackList.Service> services = ServiceListBuilder.services(input, run, observed);
    State worst =
        services.stream()
            .map(StackList.Service::state)
            .map(state -> state == State.WAITING ? State.STARTING : state)
            .max(ServiceListBuilder.BY_SEVERITY)
            .orElse(State.STARTING);
    Optional<String> reason = worst == State.RUNNING ? Optional.empty() : deployError.apply(name);
    State state = worst == State.STARTING && reason.isPresent() ? State.FAILED : worst;
    Optional<StackRevision> revision = repository.find(name, run.content());
    StackList.Stack stack =
        new StackList.Stack(
            name,
            state,
            reason.orElse(""),
            revision.map(stored -> source(stored, run.content())),
            services);
    Optional<StackRevision> effective =
        state == State.ROLLED_BACK
            ? run.lastGoodRevision().flatMap(number -> repository.find(name, number))
            : revision;
    return effective
        .flatMap(stored -> RenderedServices.parse(stored.stack().compose()))
        .map(file ->
            withFile(
                stack,
                file,
                observed
                    .filter(_ -> state != State.ROLLED_BACK)
                    .map(found -> ManualScale.find(run, file, found))
                    .orElseGet(List::of)))
        .orElse(stack);
  }

  /**
   * Adds the URLs, and reports services that have completed, are scaled to 0 or were scaled with
   * Docker.
   */
  private StackList.Stack withFile(
      StackList.Stack stack, RenderedServices file, List<ManualScale> scales) {
    List<StackList.Service> services =
        stack.services().stream()
            .map(service -> withScale(withDigest(service, file), file, scales))
            .toList();
    FailoverCheck failover = checkFailover(stack.name(), file);
    boolean isModified = stack.state() == State.RUNNING && !scales.isEmpty();
    return new StackList.Stack(
        stack.name(),
        isModified ? State.MODIFIED : stack.state(),
        isModified
            ? "%s; to undo this, deploy again or run: pcctl stack scale %s %s=%d"
                .formatted(
                    scales.getFirst().describe(),
                    stack.name(),
                    scales.getFirst().service(),
                    scales.getFirst().deployed())
            : stack.note(),
        stack.source(),
        services,
        StackUrls.of(file.file(), input.spec().ingress().internalPort()),
        stack.health(),
        file.longestStartPeriod().map(Duration::toSeconds),
        StackUrls.ports(file.file()),
        failover.failsOver(),
        failover.obstacles());
  }

  private FailoverCheck checkFailover(StackName name, RenderedServices file) {
    FailoverCheck check = new FailoverCheck(input, name);
    for (ComposeService service : file.file().services().values()) {
      for (int i = 0; i < service.resources().mounts().size(); i++) {
        if (!file.mode(service.name()).equals("global")
            && service.resources().mounts().get(i).share().isEmpty()
            && !(service.resources().mounts().get(i) instanceof ServiceMount.Ephemeral)) {
          VolumeMount.of(file.file(), name, service, i)
              .ifPresentOrElse(mount -> addStorage(check, name, mount), check::addUnknownStorage);
        }
      }
    }
    return check;
  }

  private void addStorage(FailoverCheck check, StackName name, VolumeMount mount) {
    Optional<Boolean> survives =
        new MountStorageView(input, name).describe(mount).survivesNodeLoss();
    if (survives.isEmpty()) {
      check.addUnknownStorage();
    } else if (!survives.get()) {
      check.addLocalData(mount.service().name(), mount.mount().target());
    } else {
      check.addVolume(
          MountStorageView.sharedVolume(input, mount)
              .map(VolumeSpec::name)
              .orElse(BlockVolumeName.STORE));
    }
  }

  /**
   * Observed images have no digest, but a digest that was deployed explicitly identifies the
   * version.
   */
  private static StackList.Service withDigest(StackList.Service service, RenderedServices file) {
    String image = file.images().getOrDefault(service.name(), "");
    return service.state() == State.RUNNING && image.startsWith(service.image() + "@")
        ? new StackList.Service(
            service.name(),
            image,
            service.running(),
            service.desired(),
            service.state(),
            service.note())
        : service;
  }

  private static StackList.Service withScale(
      StackList.Service service, RenderedServices file, List<ManualScale> scales) {
    Optional<ManualScale> scale =
        scales.stream().filter(found -> found.service().equals(service.name())).findFirst();
    if (service.state() == State.RUNNING && file.schedule(service.name()).isPresent()) {
      return new StackList.Service(service.name(), service.image(), 0, 0, State.SCHEDULED, "");
    }
    boolean isIdle = file.replicas(service.name()).equals(Optional.of(0));
    boolean hasCompleted =
        service.state() == State.RUNNING
            && service.desired() == 0
            && scale.isEmpty()
            && !isIdle
            && (file.runsOnce(service.name()) || file.replicas(service.name()).isPresent());
    if (hasCompleted) {
      return new StackList.Service(service.name(), service.image(), 0, 0, State.COMPLETED, "");
    }
    if (service.state() != State.RUNNING || (scale.isEmpty() && !isIdle)) {
      return service;
    }
    return new StackList.Service(
        service.name(),
        service.image(),
        service.running(),
        scale.map(ManualScale::deployed).orElse(0),
        scale.isPresent() ? State.MODIFIED : State.STOPPED,
        scale.map(ManualScale::describe).orElse("scaled to 0"));
  }

  /** A stack whose services run counts as running only if it has passed its health check. */
  private static StackList.Stack withGate(StackList.Stack stack, HealthGate gate) {
    State afterCheck =
        switch (gate.status()) {
          case PENDING -> State.STARTING;
          case FAILED -> State.FAILED;
          case PASSED -> gate.rollback().isPresent() ? State.ROLLED_BACK : State.RUNNING;
        };
    return new StackList.Stack(
        stack.name(),
        stack.state() == State.RUNNING ? afterCheck : stack.state(),
        stack.note().isEmpty() ? note(stack.state(), gate) : stack.note(),
        stack.source(),
        stack.services(),
        stack.urls(),
        Optional.of(gate),
        stack.startPeriodSeconds(),
        stack.ports(),
        stack.survivesNodeLoss(),
        stack.failoverObstacles());
  }

  private static String note(State state, HealthGate gate) {
    if (gate.status() == HealthGate.Status.FAILED) {
      return Problem.describe(gate.problems());
    }
    boolean isChecking = state == State.RUNNING && gate.status() == HealthGate.Status.PENDING;
    return gate.rollback()
        .map(rollback ->
            "revision " + rollback.from() + " failed: " + Problem.describe(rollback.problems()))
        .orElse(isChecking ? "checking health" : "");
  }

  private Optional<StackList.Source> source(StackName name, Optional<DesiredStack> desired) {
    return desired.flatMap(desiredStack ->
        desiredStack instanceof DesiredStack.Running run
            ? repository.find(name, run.content()).map(revision -> source(revision, run.content()))
            : Optional.empty());
  }

  private static StackList.Source source(StackRevision revision, ContentHash content) {
    return new StackList.Source(
        content, revision.file(), revision.app(), revision.at(), revision.by());
  }
}
