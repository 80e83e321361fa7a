package org.personalcontainers.manager.registry;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.manager.cluster.ApiContext;
import org.personalcontainers.manager.reconciler.ReconcilePass;

/**
 * Runs on the leader. Applies changed logins to existing services, and has the agent find out why
 * an image cannot be pulled. It stores nothing: a new leader repeats both.
 */
public final class RegistryController {

  /** Each inspection of an image that exists counts against Docker Hub's rate limit. */
  private static final Duration INSPECT_INTERVAL = Duration.ofMinutes(30);

  private final ApiContext context;
  private final RegistryGateway gateway;
  private final Map<Inspection, Instant> inspected = new HashMap<>();
  private Optional<Applied> applied = Optional.empty();

  /**
   * The state in which the credentials were last applied.
   *
   * @param version changes with any service, such as one that was skipped during its update
   */
  private record Applied(long term, List<RegistryCredential> credentials, long version) {}

  private record Inspection(NodeName node, RegistryRequest.Inspect request) {}

  public RegistryController(ApiContext context, RegistryGateway gateway) {
    this.context = context;
    this.gateway = gateway;
  }

  /** Does nothing unless this manager is the leader and has observed the swarm. */
  public void runPass() {
    Optional<ReconcilePass> pass = context.cluster().lastPass();
    var swarm = pass.flatMap(last -> last.input().swarm());
    var stacks = swarm.flatMap(view -> view.cluster().stacks().ifKnown());
    if (pass.isEmpty() || swarm.isEmpty() || stacks.isEmpty()) {
      return;
    }
    List<ServiceStatus> services =
        stacks.get().values().stream()
            .flatMap(stack -> stack.services().values().stream())
            .filter(service -> service.content().isPresent())
            .toList();
    List<RegistryCredential> credentials =
        RegistryLoginRecord.credentials(context.cluster().documents());
    apply(pass.get(), services, credentials);
    inspectFailed(pass.get().input(), swarm.get().via(), services, credentials);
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
    if (gateway.send(pass.input(), new RegistryRequest.ApplyCredentials(credentials))
        instanceof RegistryResponse.Failed failed) {
      throw new IllegalStateException(failed.detail());
    }
    applied =
        credentials.isEmpty() && services.stream().allMatch(ServiceStatus::isHealthy)
            ? Optional.of(new Applied(pass.term(), credentials, 0))
            : current;
  }

  /** The agent has already inspected the image of an update that swarm rolled back. */
  private void inspectFailed(
      PlanningInput input,
      NodeName node,
      List<ServiceStatus> services,
      List<RegistryCredential> credentials) {
    Instant now = context.clock().instant();
    inspected.values().removeIf(at -> at.plus(INSPECT_INTERVAL).isBefore(now));
    services.stream()
        .filter(
            service ->
                service.error().orElse("").startsWith(ServiceStatus.PULL_ERROR + service.image()))
        .flatMap(service -> service.pinnedImage().stream())
        .map(
            image ->
                new Inspection(
                    node,
                    new RegistryRequest.Inspect(
                        image, RegistryCredential.find(credentials, image.value()))))
        .filter(inspection -> !inspected.containsKey(inspection))
        .findFirst()
        .ifPresent(
            inspection -> {
              gateway.send(input, inspection.request());
              inspected.put(inspection, now);
            });
  }
}
