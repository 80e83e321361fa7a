package org.personalcontainers.manager.workload.registry;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.image.AutoUpdate;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.UpdatePolicy;
import org.personalcontainers.core.spec.MaintenanceSpec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * Runs on the leader. Checks the registries for services with automatic updates, and deploys or
 * reports what it finds. The schedule is in memory, so a new leader checks within a minute.
 */
public final class ImageUpdateController {
  private static final RequestContext REQUEST =
      RequestContext.of(new Caller("auto-update", UserRole.ADMIN, "local"));
  private static final Duration FIRST_CHECK = Duration.ofMinutes(1);

  /** Failed checks double the interval up to this limit. */
  private static final Duration MAX_BACKOFF = Duration.ofHours(4);

  private static final int MAX_DOUBLINGS = 4;

  private final ApiContext context;

  private final RandomGenerator random;
  private final BooleanSupplier isQuiet;
  private final Map<StackName, Watched> stacks = new HashMap<>();
  private long term = -1;

  /** The checks of one deployment of a stack. */
  private record Watched(DesiredStack.Running desired, List<Check> checks) {}

  /** The schedule of one image. */
  private static final class Check {
    private final ImageUpdater.Target target;
    private final List<ServiceName> services;
    private final Duration interval;
    private Instant due = Instant.MIN;
    private int failures;

    Check(ImageUpdater.Target target, List<ServiceName> services) {
      this.target = target;
      this.services = services;
      this.interval = target.settings().orElseThrow().checkInterval();
    }
  }

  public ImageUpdateController(
      ApiContext context, RandomGenerator random, BooleanSupplier isQuiet) {
    this.isQuiet = isQuiet;
    this.context = context;

    this.random = random;
  }

  /** Runs the checks that are due. Does nothing unless this manager is the leader. */
  public void runPass() throws InterruptedException {
    Optional<ReconcilePass> pass = context.cluster().lastPass();
    if (pass.isEmpty() || pass.get().input().spec().isPaused()) {
      return;
    }
    if (pass.get().term() != term) {
      stacks.clear();
      term = pass.get().term();
    }
    SortedMap<StackName, DesiredStack> desired = context.state().stacks();
    stacks.keySet().removeIf(name -> !(desired.get(name) instanceof DesiredStack.Running));
    for (StackName name : ImageUpdateRecord.stacks(context.cluster().documents())) {
      switch (desired.getOrDefault(name, new DesiredStack.Removed())) {
        case DesiredStack.Removed _ ->
            ImageUpdateRecord.update(context, name, _ -> ImageUpdateRecord.NONE);
        case DesiredStack.Stopped _ ->
            ImageUpdateRecord.update(context, name, record -> record.retain(Map.of()));
        case DesiredStack.Running _ -> {}
      }
    }
    for (var stack : desired.entrySet()) {
      if (stack.getValue() instanceof DesiredStack.Running run) {
        runPass(new ImageUpdater(context, stack.getKey()), run);
      }
    }
  }

  /** Waits while the health gate is pending, so that each update is judged on its own. */
  private void runPass(ImageUpdater updater, DesiredStack.Running desired)
      throws InterruptedException {
    Watched watched = stacks.get(updater.name());
    if (watched == null || !watched.desired().equals(desired)) {
      watched = new Watched(desired, load(updater, desired.content()));
      stacks.put(updater.name(), watched);
    }
    Instant now = context.clock().instant();
    Optional<Check> due =
        watched.checks().stream().filter(check -> !check.due.isAfter(now)).findFirst();
    boolean isPending =
        desired.gate().filter(gate -> gate.status() == HealthGate.Status.PENDING).isPresent();
    if (due.isPresent()
        && !isPending
        && new StackStateLookup(context, updater.name()).observed().isPresent()) {
      run(updater, due.get(), desired.content());
    }
  }

  /** Reads the labels of a new deployment, and saves the images that it rolled back. */
  private List<Check> load(ImageUpdater updater, ContentHash content) {
    List<Check> checks = new ArrayList<>();
    Map<ServiceName, ImageReference> images = new TreeMap<>();
    StackRepository.of(context)
        .current(updater.name(), content)
        .filter(revision -> revision.stack().compose().contains(AutoUpdate.LABEL))
        .map(ImageUpdater::targets)
        .orElseGet(Map::of)
        .forEach((target, services) -> {
          if (target.settings().isPresent()) {
            Check check = new Check(target, services);
            schedule(check, Collections.min(List.of(check.interval, FIRST_CHECK)), 0.5);
            checks.add(check);
            services.forEach(service -> images.put(service, target.image()));
          }
        });
    Set<String> rolledBack = updater.rolledBackDigests();
    ImageUpdateRecord.update(
        context, updater.name(), record -> record.retain(images).withRolledBack(rolledBack));
    return checks;
  }

  /** Shortens the delay by a random part of at most the given fraction. */
  private void schedule(Check check, Duration delay, double jitter) {
    check.due =
        context
            .clock()
            .instant()
            .plusMillis((long) (delay.toMillis() * (1 - random.nextDouble(jitter))));
  }

  private void run(ImageUpdater updater, Check check, ContentHash content)
      throws InterruptedException {
    Duration backoff =
        check.interval.multipliedBy(1L << Math.min(check.failures + 1, MAX_DOUBLINGS));
    schedule(
        check,
        Collections.max(List.of(check.interval, Collections.min(List.of(backoff, MAX_BACKOFF)))),
        0.2);
    check.failures++;
    try {
      Optional<ImageReference> update = updater.findUpdate(check.target, check.services);
      if (update.isEmpty()
          || check.target.policy() == UpdatePolicy.NOTIFY
          || updater.isRolledBack(update.get())) {
        report(updater, check, update);
      } else if (postponement().isPresent()) {
        report(updater, check, update);
        check.failures = 0;
        check.due =
            Collections.min(
                List.of(
                    context.clock().instant().plus(check.interval),
                    postponement().orElse(Instant.MIN)));
        return;
      } else if (updater
          .deploy(
              check.services.stream()
                  .collect(Collectors.toMap(service -> service, _ -> update.get())),
              Optional.of(content),
              REQUEST)
          .pull()
          .isPresent()) {
        // The deployment that follows the pull replaces this check.
        if (check.failures >= 2) {
          reportFailure(
              updater.name(), check, "the nodes cannot pull the image; see pcctl operation ls");
        }
        return;
      }
      check.failures = 0;
      schedule(check, check.interval, 0.2);
    } catch (ApiException e) {
      // A single failure is usually a short outage, or a concurrent deployment.
      if (check.failures == 2) {
        reportFailure(updater.name(), check, e.error().message() + "; " + e.error().remedy());
      }
    }
  }

  /** Returns when to try again, if there is a maintenance window and no update can start now. */
  private Optional<Instant> postponement() {
    MaintenanceSpec spec = context.state().spec().maintenanceOrDefault();
    Instant now = context.clock().instant();
    return spec.openSince(now).isEmpty()
        ? spec.next(now)
        : Optional.of(now.plus(Duration.ofMinutes(5))).filter(_ -> !isQuiet.getAsBoolean());
  }

  private void report(ImageUpdater updater, Check check, Optional<ImageReference> update) {
    var finding =
        update.map(
            _ -> new ImageUpdateRecord.Finding(check.target.image(), update, Optional.empty()));
    boolean changed =
        ImageUpdateRecord.update(
            context, updater.name(), record -> record.with(check.services, finding));
    if (changed && update.isPresent() && !updater.isRolledBack(update.get())) {
      context.recordEvent(
          REQUEST,
          EventType.IMAGE_UPDATE_AVAILABLE,
          EventSubject.Kind.STACK.named(updater.name()),
          "an update is available for stack %s (%s): %s"
              .formatted(
                  updater.name(),
                  NameListFormatter.format(check.services),
                  update.get().abbreviated()));
    }
  }

  private void reportFailure(StackName name, Check check, String error) {
    var finding =
        new ImageUpdateRecord.Finding(check.target.image(), Optional.empty(), Optional.of(error));
    if (ImageUpdateRecord.update(
        context, name, record -> record.with(check.services, Optional.of(finding)))) {
      context.recordEvent(
          REQUEST,
          EventType.IMAGE_CHECK_FAILED,
          EventSubject.Kind.STACK.named(name),
          "automatic updates of stack " + name + " are failing: " + error);
    }
  }
}
