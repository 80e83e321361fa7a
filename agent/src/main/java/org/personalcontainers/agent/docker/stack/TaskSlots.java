package org.personalcontainers.agent.docker.stack;

import static java.util.stream.Collectors.toCollection;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.core.status.SwarmNodeId;

/**
 * Counts a service's tasks by slot: a replica number, or a node for a global service. Swarm counts
 * tasks instead. If a task crashes while it is being replaced, swarm can schedule two tasks for one
 * slot. The second then waits forever for the first one's port, and the rollback waits for the
 * second.
 */
final class TaskSlots {
  /**
   * The desired states of a task that should run now, or as soon as its predecessor has stopped.
   */
  private static final Set<String> ACTIVE_STATES = Set.of("running", "ready");

  /** Swarm stores four old tasks for each slot by default. */
  private static final int CRASH_LOOP_EXITS = 3;

  /** A task that lasts longer, including its restart delay, is not part of a crash loop. */
  private static final Duration CRASH_LOOP_LIFETIME = Duration.ofMinutes(5);

  private static final Duration CRASH_LOOP_MARGIN = Duration.ofSeconds(15);

  private final JsonNode tasks;

  /**
   * Creates the counter.
   *
   * @param tasks the response to {@code GET /tasks}
   */
  TaskSlots(JsonNode tasks) {
    this.tasks = tasks;
  }

  /**
   * Returns the service with counts by slot. Jobs are unchanged, because each of their runs is a
   * slot.
   */
  StackServiceJson recount(StackServiceJson service) {
    List<JsonNode> serviceTasks = tasksOf(service);
    if (service.isJob() || serviceTasks.isEmpty()) {
      return service;
    }
    List<JsonNode> active = serviceTasks.stream().filter(TaskSlots::isActive).toList();
    Set<String> all = slots(active, task -> true);
    Set<String> running = slots(active, TaskSlots::isRunning);
    Set<String> rolledBack =
        slots(active, task -> isRunning(task) && hasCurrentSpec(service, task));
    boolean isRolledBack = !all.isEmpty() && rolledBack.containsAll(all);
    return service.with(
        service.isGlobal() ? all.size() : desiredCount(service, serviceTasks, all),
        running.size(),
        rollout(service.status().rollout(), isRolledBack),
        active.stream()
            .anyMatch(task -> hasState(task, "starting") && hasCurrentSpec(service, task)));
  }

  /**
   * Returns whether the last tasks of a slot all exited early. The loop has ended when the next
   * task has outlived the typical one.
   */
  boolean isCrashLooping(StackServiceJson service, Instant now) {
    return tasksOf(service).stream()
        .filter(task -> hasCurrentSpec(service, task))
        .collect(Collectors.groupingBy(TaskSlots::slot))
        .values()
        .stream()
        .anyMatch(
            slot -> slot.stream().anyMatch(TaskSlots::isActive) && isCrashLoop(service, slot, now));
  }

  private static boolean isCrashLoop(StackServiceJson service, List<JsonNode> slot, Instant now) {
    List<JsonNode> exits =
        slot.stream()
            .filter(task -> hasState(task, "failed") || (isComplete(task) && !service.isJob()))
            .sorted(Comparator.comparing(TaskErrors::time).reversed())
            .limit(CRASH_LOOP_EXITS)
            .toList();
    if (exits.size() < CRASH_LOOP_EXITS) {
      return false;
    }
    List<Duration> lifetimes = exits.stream().map(TaskSlots::lifetime).sorted().toList();
    // The longest can include the time before the fault, or a wait for a node.
    Duration median = lifetimes.get(lifetimes.size() / 2);
    Instant end = TaskErrors.time(exits.getFirst()).plus(median).plus(CRASH_LOOP_MARGIN);
    return lifetimes.getLast().compareTo(CRASH_LOOP_LIFETIME) < 0 && now.isBefore(end);
  }

  private static Duration lifetime(JsonNode task) {
    return Duration.between(
        StackServiceJson.time(task.path("CreatedAt")).orElse(Instant.EPOCH), TaskErrors.time(task));
  }

  /** Returns whether a task exited so recently that it can be the start of a crash loop. */
  boolean hasRecentExit(StackServiceJson service, Instant now) {
    Instant cutoff = now.minus(CRASH_LOOP_LIFETIME.multipliedBy(2));
    return tasksOf(service).stream()
        .filter(task -> hasState(task, "failed") || isComplete(task))
        .anyMatch(task -> TaskErrors.time(task).isAfter(cutoff));
  }

  SortedSet<SwarmNodeId> nodes(StackServiceJson service, boolean withStopping) {
    return tasksOf(service).stream()
        .filter(task -> isRunning(task) && (withStopping || isActive(task)))
        .map(task -> new SwarmNodeId(task.path("NodeID").asText()))
        .collect(toCollection(TreeSet::new));
  }

  private List<JsonNode> tasksOf(StackServiceJson service) {
    List<JsonNode> serviceTasks = new ArrayList<>();
    for (JsonNode task : tasks) {
      if (task.path("ServiceID").asText().equals(service.id())) {
        serviceTasks.add(task);
      }
    }
    return serviceTasks;
  }

  static boolean isActive(JsonNode task) {
    return ACTIVE_STATES.contains(task.path("DesiredState").asText());
  }

  /**
   * A slot still counts as desired after swarm has used up its restart attempts. It does not count
   * if its task completed and the restart policy allows that.
   */
  private static int desiredCount(
      StackServiceJson service, List<JsonNode> serviceTasks, Set<String> active) {
    Set<String> done =
        slots(
            serviceTasks,
            task -> service.canComplete() && isComplete(task) && hasCurrentSpec(service, task));
    done.removeAll(active);
    return Math.max(0, service.status().desired() - done.size());
  }

  private static boolean isComplete(JsonNode task) {
    return hasState(task, "complete");
  }

  static boolean hasState(JsonNode task, String state) {
    return task.path("Status").path("State").asText().equals(state);
  }

  /** Tasks of a global service have no slot number, so the node ID is used. */
  private static String slot(JsonNode task) {
    return task.has("Slot") ? task.path("Slot").asText() : task.path("NodeID").asText();
  }

  private static Set<String> slots(List<JsonNode> tasks, Predicate<JsonNode> filter) {
    return tasks.stream().filter(filter).map(TaskSlots::slot).collect(toCollection(TreeSet::new));
  }

  private static boolean isRunning(JsonNode task) {
    return hasState(task, "running");
  }

  private static boolean hasCurrentSpec(StackServiceJson service, JsonNode task) {
    return task.path("Spec").path("ContainerSpec").equals(service.containerSpec());
  }

  private static Rollout rollout(Rollout reported, boolean rolledBack) {
    return switch (reported) {
      case ROLLING_BACK -> rolledBack ? Rollout.ROLLED_BACK : reported;
      case STEADY, UPDATING, PAUSED, ROLLED_BACK -> reported;
    };
  }
}
