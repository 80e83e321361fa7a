package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.image.ImageDetails;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.NodeName;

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
  public Optional<TaskError> latestError(StackServiceJson service) {
    return latestFailure(service)
        .map(task -> describe(task, service))
        .or(() -> updateMessage(service).map(TaskError::of));
  }

  /**
   * Returns whether the last task has only ended with its node. Docker gives such a container the
   * exit code 255. A program that exits with it by itself is reported as a crash loop.
   */
  boolean isRestartAfterBoot(StackServiceJson service) {
    List<JsonNode> tasks = byService.getOrDefault(service.id(), List.of());
    return service.status().rollout() == Rollout.STEADY
        && tasks.stream()
            .anyMatch(task ->
                task.at("/Status/State")
                    .asText()
                    .matches("assigned|accepted|preparing|ready|starting"))
        && latestFailure(service)
            .filter(task -> task.at("/Status/ContainerStatus/ExitCode").asInt() == 255)
            .isPresent();
  }

  /** Returns the ID of the container that {@link #latestError} is about. */
  Optional<String> failedContainer(StackServiceJson service) {
    return latestFailure(service)
        .map(task -> task.at("/Status/ContainerStatus/ContainerID").asText())
        .filter(id -> !id.isEmpty());
  }

  private Optional<JsonNode> latestFailure(StackServiceJson service) {
    List<JsonNode> tasks = byService.getOrDefault(service.id(), List.of());
    Instant cutoff = newest(tasks).minus(RECENT_WINDOW);
    return tasks.stream()
        .filter(task -> isFailure(task, service.isJob()))
        .filter(task -> isRelevant(task, service))
        .filter(task -> !predatesForcedUpdate(task, service))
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
    return StackServiceJson.time(task.at("/Status/Timestamp")).orElse(Instant.EPOCH);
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
      // From Docker 29.7, a task stays in this state if its pull fails with a DNS error.
      case "preparing" -> ImageErrors.PULL_FAILED.matcher(status.path("Err").asText()).find();
      default -> false;
    };
  }

  /**
   * After a rollback, the tasks of the reverted spec and later failures are relevant. Otherwise
   * only tasks of the current spec are, because the last change may have fixed older failures.
   */
  private static boolean isRelevant(JsonNode task, StackServiceJson service) {
    boolean hasCurrentSpec =
        task.path("Spec").path("ContainerSpec").equals(service.containerSpec());
    return isRollback(service.status().rollout()) != hasCurrentSpec
        || (hasCurrentSpec && service.updateEnd().filter(time(task)::isAfter).isPresent());
  }

  /** A drain waits for its forced update only while the service has no error. */
  private static boolean predatesForcedUpdate(JsonNode task, StackServiceJson service) {
    return service.status().rollout() == Rollout.UPDATING
        && task.at("/Spec/ForceUpdate").asLong() < service.forceUpdate();
  }

  private static boolean isRollback(Rollout rollout) {
    return switch (rollout) {
      case ROLLING_BACK, ROLLED_BACK -> true;
      case STEADY, UPDATING, PAUSED -> false;
    };
  }

  private static Optional<String> updateMessage(StackServiceJson service) {
    return switch (service.status().rollout()) {
      case STEADY, UPDATING -> Optional.empty();
      case PAUSED, ROLLING_BACK, ROLLED_BACK ->
          Optional.of(service.updateMessage())
              .filter(text -> !text.isBlank())
              .map(text -> truncate(text, ""));
    };
  }

  private TaskError describe(JsonNode task, StackServiceJson service) {
    String host = hostnames.getOrDefault(task.path("NodeID").asText(), "");
    String location = host.isEmpty() ? "" : " (on " + host + ")";
    // The added health check shuts a database down if the service's own check never passes.
    String hint =
        service.status().database().isPresent() && TaskSlots.hasState(task, "complete")
            ? ", probably because its healthcheck keeps failing"
            : "";
    String error =
        truncate(errorText(task.path("Status")) + hint + unmetConstraints(task), location);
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

  /**
   * Explains task errors that the image causes. Before Docker 29.7, swarm reports most failed pulls
   * as "No such image". It reports a program for another architecture only by its exit code.
   *
   * @param nodes the response to {@code GET /nodes}
   * @param registryResults returns the registry's last response for an image
   */
  private record ImageErrors(
      JsonNode nodes, Function<String, Optional<RegistryResponse>> registryResults) {
    /**
     * Docker 29 passes on the error of the pull if the registry requires a login, and from 29.7 in
     * all cases. Its text depends on the image store.
     */
    private static final Pattern PULL_FAILED =
        Pattern.compile(
            String.join(
                "|",
                "No such image",
                "was found but (does not|its platform)",
                "^(error from registry|unauthorized|toomanyrequests):",
                "^(pull access denied|no matching manifest) for ",
                "^(unknown: )?failed to (resolve reference|copy:|extract layer|register layer)",
                "^(manifest for|repository) \\S+ not found",
                "^(Get|Head) \"https?://[^/]+/v2/"));

    /**
     * Returns the error with its cause and remedy, or unchanged if the image is not the cause.
     *
     * @param location names the task's node
     */
    TaskError explain(JsonNode task, String location, TaskError error) {
      Optional<ImageReference> image =
          ImageReference.parse(task.at("/Spec/ContainerSpec/Image").asText());
      Optional<RegistryResponse> result = image.flatMap(this::lastResult);
      Optional<String> mismatch = result.flatMap(response -> platformMismatch(task, response));
      if (image.isEmpty() || !PULL_FAILED.matcher(task.at("/Status/Err").asText()).find()) {
        return mismatch
            .map(text -> new TaskError(error.cause(), error.message() + ": " + text, error.node()))
            .orElse(error);
      }
      ImageReference name = image.get().withoutDigest();
      return new TaskError(
          result.isEmpty() ? TaskError.Cause.PULL_FAILED_UNEXPLAINED : TaskError.Cause.PULL_FAILED,
          "cannot pull image %s%s: %s"
              .formatted(name, location, mismatch.orElseGet(() -> cause(image.get(), result))),
          error.node(),
          Optional.of(name));
    }

    private Optional<RegistryResponse> lastResult(ImageReference image) {
      return registryResults
          .apply(image.value())
          .or(() -> registryResults.apply(image.withoutDigest().value()));
    }

    private static String cause(ImageReference image, Optional<RegistryResponse> result) {
      RegistryHost registry = image.registry();
      if (result.isEmpty()) {
        return "check the image name, the registry login and the node's network";
      }
      return result.get() instanceof RegistryResponse.Failed failed
          ? failed.problem(registry) + "; " + failed.remedy(registry)
          : "the image exists in "
              + registry
              + ", but the download failed; check the node's network and free disk space, and run"
              + " there: journalctl -u docker";
    }

    private Optional<String> platformMismatch(JsonNode task, RegistryResponse result) {
      if (!(result instanceof RegistryResponse.Manifest manifest)
          || manifest.platforms().isEmpty()) {
        return Optional.empty();
      }
      return nodes
          .valueStream()
          .filter(node -> node.path("ID").equals(task.path("NodeID")))
          .findFirst()
          .map(node ->
              ImageDetails.PLATFORMS.get(node.at("/Description/Platform/Architecture").asText()))
          .filter(supported -> Collections.disjoint(supported, manifest.platforms()))
          .map(supported ->
              "wrong architecture: the image is for %s, but the node is %s; use another image, or build it with: docker buildx build --platform %2$s"
                  .formatted(String.join(", ", manifest.platforms()), supported.getFirst()));
    }
  }
}
