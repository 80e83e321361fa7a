package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.swarm.SwarmNodeMapper;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.JobSchedule;
import org.personalcontainers.core.compose.NetworkNamespace;
import org.personalcontainers.core.compose.ServiceHashLabel;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.yaml.StackExtensions;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.TaskDistribution;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;

/** A stack's service as Docker's {@code GET /services} returns it, and its status. */
public record StackServiceJson(
    StackName stack, ServiceName name, ServiceStatus status, JsonNode json) {
  /** The label that {@code docker stack} puts on a stack's objects. */
  static final String STACK_LABEL = "com.docker.stack.namespace";

  private static final Set<String> NON_RESTARTING_CONDITIONS = Set.of("none", "on-failure");

  /**
   * Omits services whose names are not valid stack and service names, because pcctl cannot have
   * deployed them.
   */
  public static List<StackServiceJson> parseAll(Iterable<JsonNode> list) {
    List<StackServiceJson> services = new ArrayList<>();
    for (JsonNode service : list) {
      parse(service).ifPresent(services::add);
    }
    return services;
  }

  static Optional<StackServiceJson> parse(JsonNode service) {
    JsonNode spec = service.path("Spec");
    String stack = spec.path("Labels").path(STACK_LABEL).asText();
    String name = spec.path("Name").asText();
    if (!name.startsWith(stack + "_")) {
      return Optional.empty();
    }
    return InvalidValueException.ifValid(() ->
            new StackServiceJson(
                new StackName(stack),
                new ServiceName(name.substring(stack.length() + 1)),
                status(service, spec),
                service))
        .map(it -> it.isScheduled() ? it.idle() : it);
  }

  boolean isScheduled() {
    return json.at("/Spec/Labels").has(JobSchedule.LABEL);
  }

  /** The runs of a scheduled job say nothing about its deployment, and are reported separately. */
  private StackServiceJson idle() {
    return with(
        status.toBuilder()
            .desired(0)
            .running(0)
            .replicas(Optional.of(0))
            .rollout(Rollout.STEADY)
            .build());
  }

  private static ServiceStatus status(JsonNode service, JsonNode spec) {
    JsonNode counts = service.path("ServiceStatus");
    return new ServiceStatus(
        withoutDigest(image(spec)),
        ImageReference.parse(image(spec)).flatMap(ImageReference::digest),
        InvalidValueException.ifValid(
            () -> new ContentHash(spec.path("Labels").path(ServiceHashLabel.NAME).asText())),
        desiredTasks(spec.path("Mode"), counts),
        nonNegative(counts.path("RunningTasks")),
        rollout(service),
        Optional.empty(),
        SwarmNodeMapper.version(service),
        Optional.of(spec.path("Mode").path("Replicated").path("Replicas"))
            .filter(JsonNode::isNumber)
            .map(StackServiceJson::nonNegative),
        time(service.at("/UpdateStatus/StartedAt")),
        Optional.empty(),
        LocalDataPlacement.pinnedTo(spec),
        ingressNames(spec),
        Optional.empty(),
        Optional.of(spec.path("Labels").has(DatabaseEngine.LABEL)),
        Optional.empty(),
        scheduling(spec));
  }

  private static Optional<ServiceStatus.Scheduling> scheduling(JsonNode spec) {
    JsonNode labels = spec.path("Labels");
    if (!labels.has(ServiceHashLabel.NAME)
        || spec.path("Mode").has("Global")
        || spec.path("Mode").has("GlobalJob")) {
      return Optional.empty();
    }
    return Optional.of(
        new ServiceStatus.Scheduling(
            spec.at("/TaskTemplate/Placement/Constraints")
                .valueStream()
                .map(JsonNode::asText)
                .filter(constraint -> !constraint.contains(BlockVolumeName.LABEL_PREFIX))
                .filter(constraint -> !constraint.contains(NetworkNamespace.LABEL_PREFIX))
                .toList(),
            spec.at("/TaskTemplate/Resources/Reservations/MemoryBytes").asLong() >> 20,
            !labels.has(StackExtensions.NO_PRE_PULL_LABEL)));
  }

  private static Optional<SortedSet<String>> ingressNames(JsonNode spec) {
    Map<String, String> labels = new TreeMap<>();
    spec.path("Labels").forEachEntry((name, value) -> labels.put(name, value.asText()));
    return labels.containsKey(ServiceHashLabel.NAME)
        ? Optional.empty()
        : Optional.of(TraefikLabels.names(spec.path("Name").asText(), labels))
            .filter(names -> !names.isEmpty());
  }

  static Optional<Instant> time(JsonNode text) {
    try {
      return text.isTextual() ? Optional.of(Instant.parse(text.asText())) : Optional.empty();
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  static String withoutDigest(String image) {
    int digest = image.indexOf("@sha256");
    return digest < 0 ? image : image.substring(0, digest);
  }

  /**
   * For a job, returns the number of runs that have yet to complete. Swarm itself keeps reporting
   * the maximum concurrency.
   */
  private static int desiredTasks(JsonNode mode, JsonNode counts) {
    int desired = nonNegative(counts.path("DesiredTasks"));
    JsonNode job = mode.path("ReplicatedJob");
    int remaining =
        nonNegative(job.path("TotalCompletions")) - nonNegative(counts.path("CompletedTasks"));
    return job.isObject() ? Math.clamp(remaining, 0, desired) : desired;
  }

  private static int nonNegative(JsonNode number) {
    return Math.max(0, number.asInt());
  }

  private static Rollout rollout(JsonNode service) {
    return switch (service.path("UpdateStatus").path("State").asText()) {
      case "updating" -> Rollout.UPDATING;
      case "paused", "rollback_paused" -> Rollout.PAUSED;
      case "rollback_started" -> Rollout.ROLLING_BACK;
      case "rollback_completed" -> Rollout.ROLLED_BACK;
      case "" -> isUpdatePending(service) ? Rollout.UPDATING : Rollout.STEADY;
      default -> Rollout.STEADY;
    };
  }

  /**
   * Swarm clears the update status on each change, and sets it again only when it has found tasks
   * to replace. Until then the old tasks are running and say nothing about the new spec.
   */
  private static boolean isUpdatePending(JsonNode service) {
    JsonNode previous = service.path("PreviousSpec");
    JsonNode current = service.path("Spec");
    return previous.isObject()
        && !isJob(current)
        && nonNegative(service.path("ServiceStatus").path("DesiredTasks")) > 0
        && !taskDefiningFields(previous).equals(taskDefiningFields(current));
  }

  /**
   * Returns the parts of the spec whose change makes swarm replace tasks. A placement change moves
   * only the tasks that violate it.
   */
  private static List<JsonNode> taskDefiningFields(JsonNode spec) {
    JsonNode task = spec.path("TaskTemplate").deepCopy();
    if (task instanceof ObjectNode template) {
      template.remove("Placement");
    }
    return List.of(task, spec.path("EndpointSpec"));
  }

  String id() {
    return json.path("ID").asText();
  }

  boolean isJob() {
    return isJob(json.path("Spec"));
  }

  /** Returns whether the service runs one task on each eligible node. */
  boolean isGlobal() {
    return json.path("Spec").path("Mode").has("Global");
  }

  /** Returns whether swarm leaves a task stopped after it exits successfully. */
  boolean canComplete() {
    JsonNode policy = json.path("Spec").path("TaskTemplate").path("RestartPolicy");
    return NON_RESTARTING_CONDITIONS.contains(policy.path("Condition").asText());
  }

  /** Returns whether swarm restarts a failed task, however often it has failed. */
  boolean alwaysRestarts() {
    JsonNode policy = json.at("/Spec/TaskTemplate/RestartPolicy");
    return !isJob()
        && !policy.path("Condition").asText().equals("none")
        && policy.path("MaxAttempts").asInt() == 0;
  }

  private static boolean isJob(JsonNode spec) {
    JsonNode mode = spec.path("Mode");
    return mode.has("ReplicatedJob") || mode.has("GlobalJob");
  }

  JsonNode containerSpec() {
    return json.path("Spec").path("TaskTemplate").path("ContainerSpec");
  }

  /** Returns the counter that each forced update increases. */
  long forceUpdate() {
    return json.at("/Spec/TaskTemplate/ForceUpdate").asLong();
  }

  /** Returns the image, including its digest if it has one. */
  String image() {
    return image(json.path("Spec"));
  }

  private static String image(JsonNode spec) {
    return spec.path("TaskTemplate").path("ContainerSpec").path("Image").asText();
  }

  /** Returns the ID of the registry login that the service has, or an empty string. */
  String registryLogin() {
    return json.path("Spec").path("Labels").path(ServiceCredentials.LABEL).asText();
  }

  /** Returns the image of the current or previous spec that has the given content label. */
  Optional<String> imageOf(String content) {
    return Stream.of(json.path("Spec"), json.path("PreviousSpec"))
        .filter(spec -> spec.path("Labels").path(ServiceHashLabel.NAME).asText().equals(content))
        .map(StackServiceJson::image)
        .filter(image -> !image.isEmpty())
        .findFirst();
  }

  /**
   * Returns a copy with only the JSON fields that are needed to evaluate tasks. The full JSON of
   * all services would fill the agent's heap.
   */
  StackServiceJson trimmed() {
    JsonNode spec = json.path("Spec");
    ObjectNode copy = JsonNodeFactory.instance.objectNode();
    copy.set("ID", json.path("ID"));
    copy.set("UpdateStatus", json.path("UpdateStatus"));
    ObjectNode copySpec = copy.putObject("Spec");
    copySpec.set("Mode", spec.path("Mode"));
    if (isScheduled()) {
      copySpec.putObject("Labels").put(JobSchedule.LABEL, "");
    }
    ObjectNode task = copySpec.putObject("TaskTemplate");
    task.set("ContainerSpec", containerSpec());
    task.put("ForceUpdate", forceUpdate());
    task.set("RestartPolicy", spec.path("TaskTemplate").path("RestartPolicy"));
    task.set("Placement", spec.at("/TaskTemplate/Placement"));
    copySpec.set("UpdateConfig", spec.path("UpdateConfig"));
    copySpec.set("EndpointSpec", spec.path("EndpointSpec"));
    return new StackServiceJson(stack, name, status, copy);
  }

  /** Returns the service with the nodes of its running tasks. */
  StackServiceJson withPlacement(TaskSlots slots) {
    JsonNode spec = json.path("Spec");
    boolean staysUp =
        status
            .replicas()
            .filter(
                count -> count > 1 || spec.at("/UpdateConfig/Order").asText().equals("start-first"))
            .isPresent();
    var placement =
        new ServiceStatus.Placement(
            slots.nodes(this, true),
            slots.nodes(this, false),
            staysUp && isMovable(),
            placementConstraints());
    return with(status.toBuilder().placement(Optional.of(placement)).build());
  }

  /** Returns swarm's message about the last update. */
  String updateMessage() {
    return json.path("UpdateStatus").path("Message").asText();
  }

  /** Returns when swarm finished the last update or rollback. */
  Optional<Instant> updateEnd() {
    return time(json.at("/UpdateStatus/CompletedAt"));
  }

  public StackServiceJson with(Optional<TaskError> error, Optional<ServiceStatus.Exit> lastExit) {
    return with(status.toBuilder().error(error).lastExit(lastExit).build());
  }

  StackServiceJson with(int desired, int running, Rollout rollout, boolean awaitsHealthcheck) {
    return with(
        status.toBuilder()
            .desired(desired)
            .running(running)
            .rollout(rollout)
            .awaitsHealthcheck(awaitsHealthcheck)
            .build());
  }

  private StackServiceJson with(ServiceStatus other) {
    return new StackServiceJson(stack, name, other, json);
  }

  private boolean isMovable() {
    return json.at("/Spec/TaskTemplate/Placement/MaxReplicas").asInt() == 0
        && !json.at("/Spec/EndpointSpec/Ports").findValuesAsText("PublishMode").contains("host")
        && !canComplete();
  }

  List<String> placementConstraints() {
    return json.at("/Spec/TaskTemplate/Placement/Constraints")
        .valueStream()
        .map(JsonNode::asText)
        .toList();
  }

  TaskDistribution.Service distribution(List<SwarmNodeId> nodes) {
    List<String> writable =
        containerSpec()
            .path("Mounts")
            .valueStream()
            .filter(mount ->
                mount.path("Type").asText().equals("bind") && !mount.path("ReadOnly").asBoolean())
            .map(mount -> mount.path("Source").asText())
            .toList();
    return new TaskDistribution.Service(
        stack(),
        name(),
        status.version(),
        status.pinnedImage(),
        nodes,
        placementConstraints(),
        isMovable(),
        writable);
  }
}
