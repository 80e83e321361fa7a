package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.agent.docker.registry.DockerRegistryApi;
import org.personalcontainers.agent.docker.swarm.UnderlayInterface;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.compose.ServiceHashLabel;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.ServiceStatus.Rollout;

/** Deploys and removes stacks. */
public final class StackOperations {
  /** The containers of a removed service hold its networks for a short time. */
  public static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(10);

  private final DockerStackDeployCommand runner;
  private final StackConfigsAndSecrets objects;
  private final ImageDigestResolver digestResolver;
  private final Supplier<Fact<Integer>> linkMtu;
  private final Duration removalTimeout;

  public StackOperations(
      DockerApiClient api,
      DockerStackDeployCommand runner,
      DockerRegistryApi registry,
      Supplier<Fact<Integer>> linkMtu,
      Duration removalTimeout) {
    this.linkMtu = linkMtu;
    this.removalTimeout = removalTimeout;
    this.runner = runner;
    this.objects = new StackConfigsAndSecrets(api);
    this.digestResolver = new ImageDigestResolver(registry, System::nanoTime);
  }

  /**
   * Sends only the services that changed. Swarm treats every update as a change: a completed job
   * would run again, and a service that is updating would lose its rollback target.
   */
  public DaemonResult deploy(
      StackName name, RenderedStack stack, List<RegistryCredential> registries) {
    return switch (objects.list("/services", name)) {
      case DockerApiResponse.Ok services ->
          deploy(
              name,
              stack,
              SwarmStackService.parseAll(services.body()),
              new ServiceCredentials(registries));
      case DockerApiResponse response -> DockerResults.unknownOutcome(response);
    };
  }

  private DaemonResult deploy(
      StackName name,
      RenderedStack stack,
      List<SwarmStackService> running,
      ServiceCredentials logins) {
    return ComposeYaml.parse("-", stack.compose(), VariableValues.NONE)
            instanceof ComposeParseResult.Parsed(var file, var notices)
        ? deploy(name, stack, new RunningStackDiff(file, running), logins)
        : withConfigsAndSecrets(name, stack, () -> runner.deployAndPrune(name, stack));
  }

  private DaemonResult deploy(
      StackName name, RenderedStack stack, RunningStackDiff diff, ServiceCredentials logins) {
    Optional<RenderedStack> changed = diff.changedServices(stack);
    return changed.isEmpty() && diff.obsoleteServices().isEmpty()
        ? new DaemonResult.Done()
        : withConfigsAndSecrets(name, stack, () -> applyChanges(name, diff, changed, logins));
  }

  /** Creates the stack's configs and secrets, runs the action, and then prunes the unused ones. */
  private DaemonResult withConfigsAndSecrets(
      StackName name, RenderedStack stack, Supplier<DaemonResult> action) {
    DaemonResult created = objects.create(name, stack);
    DaemonResult result = created instanceof DaemonResult.Done ? action.get() : created;
    if (result instanceof DaemonResult.Done) {
      objects.prune(name, stack);
      digestResolver.clearCache();
    }
    if (result instanceof DaemonResult.Rejected) {
      cleanUpFailedDeploy(name);
    }
    return result;
  }

  /**
   * A stack without services is invisible, so its networks, configs and secrets would be left
   * behind. Docker would also reuse a leftover network, even one that no service can use.
   */
  private void cleanUpFailedDeploy(StackName name) {
    if (objects.list("/services", name) instanceof DockerApiResponse.Ok(JsonNode services)
        && services.isEmpty()) {
      new StackRemoval(objects, name, Duration.ZERO).removeResources();
    }
  }

  /**
   * Removes obsolete services first, because another service may now publish one of their ports.
   */
  private DaemonResult applyChanges(
      StackName name,
      RunningStackDiff diff,
      Optional<RenderedStack> changed,
      ServiceCredentials logins) {
    DaemonResult removed = removal(name).remove(diff.obsoleteServices());
    if (!(removed instanceof DaemonResult.Done) || changed.isEmpty()) {
      return removed;
    }
    return switch (linkMtu.get()) {
      case Fact.Known<Integer>(Integer mtu) ->
          deployChanged(name, diff, withMtu(changed.get(), mtu), logins);
      case Fact.Unknown<Integer>(String reason) -> new DaemonResult.Indeterminate(reason);
    };
  }

  /**
   * Docker applies the MTU only to networks that it creates. The hashes of the services stay the
   * same, so no service restarts because of it.
   */
  private static RenderedStack withMtu(RenderedStack stack, int mtu) {
    return mtu < UnderlayInterface.DEFAULT_MTU
            && ComposeYaml.parse("-", stack.compose(), VariableValues.NONE)
                instanceof ComposeParseResult.Parsed(var file, _)
        ? stack.withCompose(ComposeYaml.withMtu(file, mtu))
        : stack;
  }

  private DaemonResult deployChanged(
      StackName name, RunningStackDiff diff, RenderedStack changed, ServiceCredentials logins) {
    RenderedStack pinned = digestResolver.pin(diff.running(), changed, logins.credentials());
    return logins.isNeeded(diff.running())
        ? runner.deploy(name, logins.label(pinned), logins.clientConfig(diff.file()))
        : runner.deploy(name, pinned);
  }

  public DaemonResult remove(StackName name) {
    return removal(name).remove();
  }

  private StackRemoval removal(StackName name) {
    return new StackRemoval(objects, name, removalTimeout);
  }

  /**
   * Compares the running services of a stack with its compose file.
   *
   * @param running the stack's current services
   */
  private record RunningStackDiff(ComposeFile file, List<SwarmStackService> running) {
    /**
     * Returns the stack with only the services that need an update, or empty if all are up to date.
     */
    Optional<RenderedStack> changedServices(RenderedStack stack) {
      Set<ServiceName> upToDate = upToDate();
      return upToDate.containsAll(file.services().keySet())
          ? Optional.empty()
          : Optional.of(stack.withCompose(ComposeYaml.withoutServices(file, upToDate)));
    }

    /**
     * A service whose update is paused does not count as up to date, so that the update is retried.
     */
    private Set<ServiceName> upToDate() {
      return running.stream()
          .filter(service -> service.status().rollout() != Rollout.PAUSED)
          .filter(service -> service.status().content().isPresent())
          .filter(service -> service.status().content().equals(desiredContent(service.name())))
          .map(SwarmStackService::name)
          .collect(Collectors.toSet());
    }

    private Optional<ContentHash> desiredContent(ServiceName name) {
      return Optional.ofNullable(file.services().get(name)).flatMap(RunningStackDiff::content);
    }

    private static Optional<ContentHash> content(ComposeService service) {
      String label = service.metadata().deployLabels().getOrDefault(ServiceHashLabel.NAME, "");
      return InvalidValueException.ifValid(() -> new ContentHash(label));
    }

    /** Returns the running services that are no longer in the compose file. */
    List<SwarmStackService> obsoleteServices() {
      return running.stream()
          .filter(service -> !file.services().containsKey(service.name()))
          .toList();
    }
  }
}
