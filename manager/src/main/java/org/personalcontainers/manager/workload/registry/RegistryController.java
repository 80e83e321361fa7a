package org.personalcontainers.manager.workload.registry;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.workload.image.RegistryLoginRecord;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Runs on the leader. Applies changed logins to existing services, and inspects the images of
 * failing services, so that agents can name the cause. A new leader repeats both. It also stores
 * the logins that stacks declare.
 */
public final class RegistryController {

  /** Each inspection of an image that exists counts against Docker Hub's rate limit. */
  private static final Duration MANIFEST_TTL = Duration.ofHours(6);

  private static final Duration FAILURE_TTL = Duration.ofMinutes(5);

  private final ApiContext context;

  private final StackRegistryLogins stackLogins;

  /** When each inspection expires. */
  private final Map<Inspection, Instant> inspected = new HashMap<>();

  private Optional<Applied> applied = Optional.empty();

  /**
   * The state in which the credentials were last applied.
   *
   * @param version changes with any service, such as one that was skipped during its update
   */
  private record Applied(long term, List<RegistryCredential> credentials, long version) {}

  private record Inspection(
      RegistryRequest.Inspect request, boolean isPullError, List<NodeSpec> managers) {}

  public RegistryController(ApiContext context) {
    this.context = context;

    this.stackLogins = new StackRegistryLogins(context);
  }

  /** Does nothing unless this manager is the leader and has observed the swarm. */
  public void runPass() {
    Optional<ReconcilePass> pass = context.cluster().lastPass();
    var swarm = pass.flatMap(last -> last.input().swarm());
    var stacks = swarm.flatMap(view -> view.cluster().stacks().ifKnown());
    if (pass.isEmpty() || stacks.isEmpty()) {
      return;
    }
    stackLogins.runPass();
    List<ServiceStatus> services =
        stacks.get().values().stream()
            .flatMap(stack -> stack.services().values().stream())
            .filter(service -> service.content().isPresent())
            .toList();
    List<RegistryCredential> credentials =
        RegistryLoginRecord.credentials(context.cluster().documents());
    apply(pass.get(), services, credentials);
    inspectFailed(pass.get().input(), services, credentials);
  }

  private void apply(
      ReconcilePass pass, List<ServiceStatus> services, List<RegistryCredential> credentials) {
    long version = services.stream().mapToLong(ServiceStatus::version).max().orElse(0);
    Optional<Applied> current = Optional.of(new Applied(pass.term(), credentials, version));
    if (services.isEmpty() || current.equals(applied)) {
      return;
    }
    // Without logins, only a service that was updating during a logout needs another request.
    boolean isClean =
        credentials.isEmpty()
            && applied.equals(Optional.of(new Applied(pass.term(), credentials, 0)));
    if (isClean) {
      return;
    }
    if (context.queryRegistry(pass.input(), new RegistryRequest.ApplyCredentials(credentials))
        instanceof RegistryResponse.Failed failed) {
      throw new IllegalStateException(failed.detail());
    }
    applied =
        credentials.isEmpty() && services.stream().allMatch(ServiceStatus::isHealthy)
            ? Optional.of(new Applied(pass.term(), credentials, 0))
            : current;
  }

  /** Inspects one image per pass, so that a slow registry does not delay a login for long. */
  private void inspectFailed(
      PlanningInput input, List<ServiceStatus> services, List<RegistryCredential> credentials) {
    Instant now = context.clock().instant();
    inspected.values().removeIf(now::isAfter);
    List<NodeSpec> managers =
        input.spec().nodes().values().stream()
            .filter(node -> input.view(node.name()).isPresent())
            .toList();
    for (ServiceStatus service : services) {
      Optional<Inspection> due =
          failedImage(service)
              .map(image ->
                  new RegistryRequest.Inspect(
                      image, RegistryCredential.find(credentials, image.value())))
              .map(request -> new Inspection(request, isPullError(service), managers))
              .filter(inspection -> !inspected.containsKey(inspection));
      if (due.isPresent()) {
        inspect(input, due.get(), now);
        return;
      }
    }
  }

  private void inspect(PlanningInput input, Inspection inspection, Instant now) {
    RegistryResponse result = context.queryRegistry(input, inspection.request());
    inspected.put(
        inspection,
        now.plus(result instanceof RegistryResponse.Failed ? FAILURE_TTL : MANIFEST_TTL));
    for (NodeSpec node : inspection.managers()) {
      var share = new RegistryRequest.ShareInspection(inspection.request().image(), result);
      try {
        context.agents().send(node, AgentEndpoints.QUERY_REGISTRY.call(share));
      } catch (IOException e) {
        inspected.put(inspection, now.plus(FAILURE_TTL));
      }
    }
  }

  private static boolean isPullError(ServiceStatus service) {
    return service.error().flatMap(TaskError::image).isPresent();
  }

  /** After swarm's rollback, only the error names the image that could not be pulled. */
  private static Optional<ImageReference> failedImage(ServiceStatus service) {
    if (!service.rollout().hasFailed()) {
      return service.error().flatMap(_ -> service.pinnedImage());
    }
    return service.error().flatMap(TaskError::image);
  }
}
