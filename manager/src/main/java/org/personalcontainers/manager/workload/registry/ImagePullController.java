package org.personalcontainers.manager.workload.registry;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.StandbyImages;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.plan.PlacementConstraints;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.StandbyStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.workload.deploy.ComposeImport;
import org.personalcontainers.manager.workload.image.RegistryLoginRecord;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Runs on the leader. Tells each node the images of the services that it could run, which it then
 * pulls.
 */
public final class ImagePullController {
  public static final Duration INTERVAL = Duration.ofSeconds(2);

  /** The agent checks its images and its memory with each request. */
  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

  /** A missing image can also arrive in another way, for example with a task. */
  private static final Duration INCOMPLETE_INTERVAL = Duration.ofSeconds(10);

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final ApiContext context;
  private final Map<NodeName, Sent> sent = new HashMap<>();

  private record Sent(StandbyImages request, Instant at) {}

  public ImagePullController(ApiContext context) {
    this.context = context;
  }

  public void runPass() {
    PlanningInput input = context.cluster().lastPass().map(ReconcilePass::input).orElse(null);
    if (input == null || input.observedStacks().isEmpty() || input.stacks().isEmpty()) {
      return;
    }
    Instant now = context.clock().instant();
    List<RegistryCredential> credentials =
        RegistryLoginRecord.credentials(context.cluster().documents());
    List<ImageReference> imported =
        input.stacks().keySet().stream()
            .flatMap(stack -> new ComposeImport(context, stack).images().stream())
            .toList();
    for (NodeSpec node : input.spec().nodes().values()) {
      input
          .member(node.name())
          .map(member -> images(input, member, imported, credentials))
          .filter(request -> isDue(input, node.name(), request, now))
          .ifPresent(request -> {
            sent.put(node.name(), new Sent(request, now));
            context.agents().trySend(node, AgentEndpoints.PULL_IMAGES.call(request), TIMEOUT);
          });
    }
  }

  private boolean isDue(PlanningInput input, NodeName node, StandbyImages request, Instant now) {
    boolean isComplete =
        input
            .status(node)
            .flatMap(NodeStatus::standby)
            .filter(it ->
                it.images().values().stream()
                    .allMatch(image -> image.state() == StandbyStatus.ImageState.PRESENT))
            .isPresent();
    Sent last = sent.get(node);
    return last == null
        || !last.request().equals(request)
        || Duration.between(last.at(), now)
                .abs()
                .compareTo(isComplete ? REFRESH_INTERVAL : INCOMPLETE_INTERVAL)
            >= 0;
  }

  /**
   * A drain also needs the images of the stacks that have turned the pull off, for the tasks that
   * move.
   */
  static StandbyImages images(
      PlanningInput input,
      SwarmNode member,
      List<ImageReference> imported,
      List<RegistryCredential> credentials) {
    Set<ImageReference> pulled = new LinkedHashSet<>(imported);
    SortedMap<String, String> awaited = new TreeMap<>();
    for (Operation operation : input.ledger().operations().running()) {
      if (operation.task() instanceof WorkloadTask.PullImages task) {
        for (WorkloadTask.PullImages.Pull pull : task.pulls()) {
          if (pull.nodes().stream()
              .anyMatch(node -> input.member(node).equals(Optional.of(member)))) {
            pulled.add(pull.image());
            // A later operation for the same image gets its own attempt if this one fails.
            awaited.putIfAbsent(pull.image().value(), operation.id().value());
          }
        }
      }
    }
    Set<ImageReference> watched = new LinkedHashSet<>();
    List<SwarmNodeId> draining =
        input.spec().nodes().keySet().stream()
            .filter(input::drains)
            .flatMap(node -> input.member(node).stream())
            .map(SwarmNode::id)
            .toList();
    input.stacks().keySet().stream()
        .flatMap(stack -> input.observedStack(stack).stream())
        .flatMap(stack -> stack.services().values().stream())
        // Any node can get the device, or mount the share later.
        .filter(service ->
            service
                .scheduling()
                .filter(it ->
                    new PlacementConstraints(it.constraints()).withoutNodeResources().allow(member))
                .isPresent())
        .forEach(service -> {
          boolean moves =
              !draining.contains(member.id())
                  && service
                      .placement()
                      .filter(it -> !Collections.disjoint(it.nodes(), draining))
                      .isPresent();
          service
              .pinnedImage()
              .ifPresent(
                  (moves || service.scheduling().orElseThrow().prePull() ? pulled : watched)::add);
        });
    watched.removeAll(pulled);
    return new StandbyImages(
        List.copyOf(pulled),
        List.copyOf(watched),
        credentials.stream()
            .filter(login ->
                pulled.stream().anyMatch(image -> image.registry().equals(login.registry())))
            .toList(),
        awaited);
  }
}
