package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.core.status.TaskError;

/** Extracts from {@code GET /tasks} why the tasks of a service exited or could not start. */
public final class TaskErrors {
  private static final int MAX_LENGTH = 200;
  private static final Pattern EXIT = Pattern.compile("^task: non-zero exit \\((\\d+)\\)");
  private static final String UNMET_CONSTRAINTS = "scheduling constraints not satisfied";
  private static final String NODE_UNAVAILABLE = "not available for new tasks";
  private static final Pattern HOST_CONSTRAINT = Pattern.compile("node\\.hostname\\s*==\\s*(\\S+)");
  private static final String UNHEALTHY = "dockerexec: unhealthy container";

  /** Failures that are more than this much older than the newest task are ignored. */
  private static final Duration RECENT_WINDOW = Duration.ofMinutes(10);

  private final Map<String, List<JsonNode>> byService = new HashMap<>();
  private final Map<String, String> hostnames = new HashMap<>();
  private final ImageErrors imageErrors;

  public TaskErrors(
      JsonNode tasks,
      JsonNode members,
      Function<String, Optional<RegistryResponse>> registryResults) {
    this.imageErrors = new ImageErrors(members, registryResults);
    for (JsonNode task : tasks) {
      byService.computeIfAbsent(task.path("ServiceID").asText(), id -> new ArrayList<>()).add(task);
    }
    for (JsonNode node : members) {
      hostnames.put(node.path("ID").asText(), node.path("Description").path("Hostname").asText());
    }
  }

  /** Returns the most relevant error as one line. */
  public Optional<TaskError> latestError(SwarmStackService service) {
    return latestFailure(service)
        .map(this::describe)
        .or(() -> updateMessage(service).map(TaskError::of));
  }

  /** Returns the ID of the container that {@link #latestError} is about. */
  Optional<String> failedContainer(SwarmStackService service) {
    return latestFailure(service)
        .map(task -> task.at("/Status/ContainerStatus/ContainerID").asText())
        .filter(id -> !id.isEmpty());
  }

  private Optional<JsonNode> latestFailure(SwarmStackService service) {
    List<JsonNode> tasks = byService.getOrDefault(service.id(), List.of());
    Instant cutoff = newest(tasks).minus(RECENT_WINDOW);
    return tasks.stream()
        .filter(task -> isFailure(task, service.isJob()))
        .filter(task -> isRelevant(task, service))
        .filter(task -> !time(task).isBefore(cutoff))
        .max(Comparator.comparing(TaskErrors::hasRun).thenComparing(TaskErrors::time));
  }

  /** Returns the error of one task as one line. */
  static Optional<String> of(JsonNode task) {
    JsonNode status = task.path("Status");
    return status.path("Err").asText().isEmpty()
        ? Optional.empty()
        : Optional.of(truncate(errorText(status) + unmetConstraints(task), ""));
  }

  /** Pending tasks rank lower, because they may only be waiting for their predecessor to stop. */
  private static boolean hasRun(JsonNode task) {
    return !task.path("Status").path("State").asText().equals("pending");
  }

  private static Instant newest(List<JsonNode> tasks) {
    return tasks.stream()
        .map(TaskErrors::time)
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  /** Returns when the task entered its state. */
  static Instant time(JsonNode task) {
    return SwarmStackService.time(task.at("/Status/Timestamp")).orElse(Instant.EPOCH);
  }

  /**
   * A task that is only waiting to be scheduled has no error text. For a job, completion is not a
   * failure.
   */
  private static boolean isFailure(JsonNode task, boolean job) {
    JsonNode status = task.path("Status");
    return switch (status.path("State").asText()) {
      case "failed", "rejected" -> true;
      case "complete" -> !job;
      case "pending" -> !status.path("Err").asText().isEmpty();
      default -> false;
    };
  }

  /**
   * After a rollback, the tasks of the reverted spec and later failures are relevant. Otherwise
   * only tasks of the current spec are, because the last change may have fixed older failures.
   */
  private static boolean isRelevant(JsonNode task, SwarmStackService service) {
    boolean hasCurrentSpec =
        task.path("Spec").path("ContainerSpec").equals(service.containerSpec());
    return isRollback(service.status().rollout()) != hasCurrentSpec
        || (hasCurrentSpec && service.updateEnd().filter(time(task)::isAfter).isPresent());
  }

  private static boolean isRollback(Rollout rollout) {
    return switch (rollout) {
      case ROLLING_BACK, ROLLED_BACK -> true;
      case STEADY, UPDATING, PAUSED -> false;
    };
  }

  private static Optional<String> updateMessage(SwarmStackService service) {
    return switch (service.status().rollout()) {
      case STEADY, UPDATING -> Optional.empty();
      case PAUSED, ROLLING_BACK, ROLLED_BACK ->
          Optional.of(service.updateMessage())
              .filter(text -> !text.isBlank())
              .map(text -> truncate(text, ""));
    };
  }

  private TaskError describe(JsonNode task) {
    String host = hostnames.getOrDefault(task.path("NodeID").asText(), "");
    String location = host.isEmpty() ? "" : " (on " + host + ")";
    String error = truncate(errorText(task.path("Status")) + unmetConstraints(task), location);
    return imageErrors.explain(
        task,
        location,
        new TaskError(cause(task), error, nodeName(host.isEmpty() ? pinnedHost(task) : host)));
  }

  private static TaskError.Cause cause(JsonNode task) {
    String error = task.at("/Status/Err").asText();
    if (error.contains(UNHEALTHY)) {
      return TaskError.Cause.UNHEALTHY;
    }
    if (error.contains(NODE_UNAVAILABLE)) {
      return TaskError.Cause.NODE_UNAVAILABLE;
    }
    return error.contains("mount") ? TaskError.Cause.MOUNT_FAILED : TaskError.Cause.OTHER;
  }

  private static String pinnedHost(JsonNode task) {
    return task.at("/Spec/Placement/Constraints")
        .valueStream()
        .flatMap(constraint -> HOST_CONSTRAINT.matcher(constraint.asText()).results())
        .map(match -> match.group(1))
        .findFirst()
        .orElse("");
  }

  /** Returns empty for a host name that is not a valid node name. */
  static Optional<NodeName> nodeName(String hostname) {
    return InvalidValueException.ifValid(() -> new NodeName(NodeName.withoutDomain(hostname)));
  }

  /** Lists the constraints, because swarm's error does not name them. */
  private static String unmetConstraints(JsonNode task) {
    List<String> constraints = new ArrayList<>();
    for (var c : task.path("Spec").path("Placement").path("Constraints")) {
      constraints.add(c.asText());
    }
    return task.path("Status").path("Err").asText().contains(UNMET_CONSTRAINTS)
            && !constraints.isEmpty()
        ? ": " + String.join(", ", constraints)
        : "";
  }

  private static String errorText(JsonNode status) {
    String error = status.path("Err").asText();
    if (error.isEmpty()) {
      return status.path("State").asText().equals("complete")
          ? "exited with code " + status.path("ContainerStatus").path("ExitCode").asInt()
          : status.path("Message").asText();
    }
    Matcher matcher = EXIT.matcher(error);
    String simplified = matcher.find() ? matcher.replaceFirst("exited with code $1") : error;
    return simplified.replace(UNHEALTHY, "health check failed");
  }

  private static String truncate(String text, String suffix) {
    String singleLine = text.strip().replaceAll("\\s+", " ");
    int available = Math.max(1, MAX_LENGTH - suffix.length());
    return (singleLine.length() <= available
            ? singleLine
            : singleLine.substring(0, available - 1) + "…")
        + suffix;
  }
}
