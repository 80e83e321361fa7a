package org.personalcontainers.manager.cluster.maintenance;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.cluster.MaintenanceStatus;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.json.PendingUpdates;
import org.personalcontainers.core.operation.MaintenanceTask.MaintainNodes;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.MaintenanceSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Schedule;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.monitoring.health.check.MaintenanceRecord;
import org.personalcontainers.manager.workload.image.RegistryLoginRecord;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Starts the maintenance that needs no user: OS updates in the window, rebalancing and image
 * pruning.
 */
public final class MaintenanceScheduler {
  public static final Duration INTERVAL = Duration.ofSeconds(10);

  private static final RequestContext REQUEST =
      RequestContext.of(new Caller("maintenance", UserRole.ADMIN, "local"));
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(5);

  /** A node that has returned gets replicas only after this time, because it may fail again. */
  private static final Duration STABLE_TIME = Duration.ofMinutes(1);

  /** Registries limit the number of requests, so a futile attempt is not repeated soon. */
  private static final Duration PRUNE_INTERVAL = Duration.ofHours(6);

  private static final int PRUNE_ABOVE_PERCENT = 75;

  private final ApiContext context;
  private final MaintenanceService service;
  private final Map<NodeName, Instant> nextPrune = new HashMap<>();
  private List<SwarmNodeId> active = List.of();
  private Instant nextCheck = Instant.MIN.plus(CHECK_INTERVAL);
  private Instant nextRebalance = Instant.MAX;
  private Optional<MaintenanceRecord.MissedWindow> blocked = Optional.empty();

  public MaintenanceScheduler(MaintenanceService service) {
    this.context = service.context();
    this.service = service;
  }

  public void runPass() throws InterruptedException {
    PlanningInput input = context.cluster().lastPass().map(ReconcilePass::input).orElse(null);
    if (input == null) {
      active = List.of();
      return;
    }
    Instant now = context.clock().instant();
    // An election or a slow agent moves no task, so it must not count as the return of a node.
    List<SwarmNodeId> current =
        input
            .swarm()
            .map(view ->
                view.cluster().nodes().values().stream()
                    .filter(node -> !node.isDown() && node.availability() == Availability.ACTIVE)
                    .map(SwarmNode::id)
                    .toList())
            .orElse(active);
    if (!active.containsAll(current)) {
      nextRebalance = now.plus(STABLE_TIME);
      nextCheck = nextRebalance;
    }
    active = current;
    if (checkWindow(input, now) || isMoving(input)) {
      nextCheck = now;
      return;
    }
    if (input.spec().maintenanceOrDefault().prune()) {
      input.spec().nodes().values().forEach(node -> prune(input, node, now));
    }
    if (now.isAfter(nextRebalance)
        && input.spec().nodes().keySet().stream()
            .allMatch(node -> input.member(node).isPresent())) {
      for (OperationTask task : Rebalancer.load(context).plan(false)) {
        new OperationService(context).start(REQUEST, task);
      }
      nextRebalance = Instant.MAX;
    } else if ((now.isAfter(nextCheck) || Schedule.isInFuture(nextCheck.minus(CHECK_INTERVAL), now))
        && input.swarm().isPresent()) {
      SortedMap<NodeName, PendingUpdates> updates = new TreeMap<>(service.status().updates());
      updates.values().removeIf(it -> it.packages() == 0 && !it.rebootRequired());
      save(record().withCheck(updates, Rebalancer.load(context).concentrated()));
      nextCheck = now.plus(CHECK_INTERVAL);
    }
  }

  /** Returns whether it has started the updates. A window that closes without them is recorded. */
  private boolean checkWindow(PlanningInput input, Instant now) throws InterruptedException {
    Optional<Schedule> schedule =
        input.spec().maintenanceOrDefault().schedule().filter(_ -> !input.spec().isPaused());
    MaintenanceRecord last = record();
    if (!schedule.equals(last.schedule())) {
      // A new window can be open already.
      save(last.withWindow(schedule, now.minus(MaintenanceSpec.LENGTH), Optional.empty()));
      return false;
    }
    if (schedule.isEmpty()) {
      return false;
    }
    Schedule.Check check = schedule.get().check(last.lastWindow(), now);
    Optional<MaintenanceRecord.MissedWindow> missed =
        last.missed().filter(it -> !wasUpdatedSince(it.start()));
    boolean starts =
        check.due().isPresent()
            && check.due().equals(input.spec().maintenanceOrDefault().openSince(now));
    if (starts) {
      blocked =
          service
              .obstacle()
              .map(reason -> new MaintenanceRecord.MissedWindow(check.due().get(), reason));
      if (blocked.isPresent()) {
        return false;
      }
      service.start(
          REQUEST,
          new MaintenanceStatus.Request(
              MaintainNodes.Work.UPGRADE_OS, Optional.empty(), Optional.empty(), false));
      missed = Optional.empty();
    } else if (check.due().isPresent()) {
      Instant start = check.due().get();
      missed =
          blocked
              .filter(it -> it.start().equals(start))
              .or(() ->
                  Optional.of(
                      new MaintenanceRecord.MissedWindow(
                          start, "the cluster was not ready, or was not running")));
    }
    save(last.withWindow(schedule, check.handled(), missed));
    return starts;
  }

  private boolean wasUpdatedSince(Instant time) {
    return context.state().ledger().operations().all().stream()
        .anyMatch(it ->
            it.task() instanceof MaintainNodes task
                && task.work().upgradesOs()
                && it.state() == Operation.State.SUCCEEDED
                && it.finishedAt().filter(time::isBefore).isPresent());
  }

  private static boolean isMoving(PlanningInput input) {
    Operations operations = input.ledger().operations();
    return operations.conflictWith(new OperationScope.OfTasks()).isPresent()
        || operations.conflictWith(new OperationScope.OfEachNode()).isPresent();
  }

  private MaintenanceRecord record() {
    return MaintenanceRecord.DOCUMENT.read(context.cluster().documents());
  }

  private void save(MaintenanceRecord next) {
    MaintenanceRecord.DOCUMENT.write(context.cluster().documents(), next).ifPresent(context::write);
  }

  private void prune(PlanningInput input, NodeSpec node, Instant now) {
    var running = input.observedStacks();
    if (running.isEmpty()
        || now.isBefore(nextPrune.getOrDefault(node.name(), now))
        || !isFilling(input, node.name())) {
      return;
    }
    StackRepository stacks = StackRepository.of(context);
    Stream<ImageReference> stored =
        context.state().stacks().keySet().stream()
            .flatMap(name ->
                Stream.concat(stacks.revisions(name).stream(), stacks.pending(name).stream()))
            .flatMap(revision -> revision.images().values().stream())
            .flatMap(image -> ImageReference.parse(image).stream());
    Stream<ImageReference> deployed =
        running.get().values().stream()
            .flatMap(stack -> stack.services().values().stream())
            .flatMap(it -> it.pinnedImage().stream());
    var request =
        new RegistryRequest.Prune(
            Stream.concat(stored, deployed).distinct().toList(),
            RegistryLoginRecord.credentials(context.cluster().documents()));
    if (context
                .agents()
                .trySend(node, AgentEndpoints.QUERY_REGISTRY.call(request), Duration.ofMinutes(2))
                .orElse(null)
            instanceof RegistryResponse.Pruned(int images)
        && images > 0) {
      context.recordEvent(
          REQUEST,
          EventType.IMAGES_PRUNED,
          EventSubject.node(node.name()),
          "deleted %d unused %s on %s"
              .formatted(images, images == 1 ? "image" : "images", node.name()));
    } else {
      nextPrune.put(node.name(), now.plus(PRUNE_INTERVAL));
    }
  }

  private static boolean isFilling(PlanningInput input, NodeName node) {
    return Stream.of("/var/lib/docker", "/var/lib/containerd")
        .flatMap(path ->
            input
                .known(node, NodeStatus::machine)
                .map(machine -> machine.disks().get(new HostPath(path)))
                .stream())
        .anyMatch(disk -> disk.used() > PRUNE_ABOVE_PERCENT);
  }
}
