package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.agent.docker.registry.DockerRegistryApi;
import org.personalcontainers.agent.docker.swarm.UnderlayInterface;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceHashLabel;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;

/** Deploys and removes stacks. */
public final class StackOperations {
  /** The containers of a removed service hold its networks for a short time. */
  public static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(10);

  private final DockerStackDeployCommand runner;
  private final StackConfigsAndSecrets objects;
  private final ImageDigestResolver digestResolver;
  private final ArchitectureConstraints architectures;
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
    this.architectures = new ArchitectureConstraints(api, registry::lastResult);
    this.objects = new StackConfigsAndSecrets(api);
    this.digestResolver = new ImageDigestResolver(registry, System::nanoTime);
  }

  /**
   * Sends only the services that changed. Swarm treats every update as a change: a completed job
   * would run again, and a service that is updating would lose its rollback target.
   */
  public DaemonResult deploy(
      StackName name,
      RenderedStack stack,
      List<RegistryCredential> registries,
      Set<ServiceName> deferred) {
    return switch (objects.list("/services", name)) {
      case DockerApiResponse.Ok services ->
          deploy(
              name,
              stack,
              StackServiceJson.parseAll(services.body()),
              deferred,
              new ServiceCredentials(registries));
      case DockerApiResponse response -> DockerResults.unknownOutcome(response);
    };
  }

  private DaemonResult deploy(
      StackName name,
      RenderedStack stack,
      List<StackServiceJson> running,
      Set<ServiceName> deferred,
      ServiceCredentials logins) {
    return ComposeYaml.parseStored("-", stack.compose(), VariableValues.NONE)
            instanceof ComposeParseResult.Parsed(var file, var notices)
        ? deploy(name, stack, new RunningStackDiff(file, running, deferred), logins)
        : DockerStackDeployCommand.UNREADABLE;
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
            && ComposeYaml.parseStored("-", stack.compose(), VariableValues.NONE)
                instanceof ComposeParseResult.Parsed(var file, _)
        ? stack.withCompose(ComposeYaml.withMtu(file, mtu))
        : stack;
  }

  private DaemonResult deployChanged(
      StackName name, RunningStackDiff diff, RenderedStack changed, ServiceCredentials logins) {
    RenderedStack pinned =
        architectures.apply(
            digestResolver.pin(diff.running(), changed, logins.credentials()), diff.running());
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
   * @param deferred the services that stay as they are
   */
  private record RunningStackDiff(
      ComposeFile file, List<StackServiceJson> running, Set<ServiceName> deferred) {
    /**
     * Returns the stack with only the services that need an update, or empty if all are up to date.
     */
    Optional<RenderedStack> changedServices(RenderedStack stack) {
      Set<ServiceName> unchanged = new HashSet<>(upToDate());
      unchanged.addAll(deferred);
      return unchanged.containsAll(file.services().keySet())
          ? Optional.empty()
          : Optional.of(stack.withCompose(ComposeYaml.withoutServices(file, unchanged)));
    }

    /**
     * A service whose update is paused does not count as up to date, so that the update is retried.
     */
    private Set<ServiceName> upToDate() {
      return running.stream()
          .filter(service -> service.status().rollout() != Rollout.PAUSED)
          .filter(service -> service.status().content().isPresent())
          .filter(service -> service.status().content().equals(desiredContent(service.name())))
          .map(StackServiceJson::name)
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
    List<StackServiceJson> obsoleteServices() {
      return running.stream()
          .filter(service -> !file.services().containsKey(service.name()))
          .toList();
    }
  }

  /**
   * Removes the objects that carry a stack's label: first the services, then their networks,
   * configs and secrets. {@code docker stack rm} does not wait in between, and fails if a network
   * is still in use.
   */
  private static final class StackRemoval {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);
    private static final String IN_USE = "in use";

    /**
     * Swarm reports an already deleted network with a server error status, so the message is
     * checked too.
     */
    private static final String NOT_FOUND = "not found";

    private final StackConfigsAndSecrets objects;
    private final StackName stack;
    private final long deadline;

    StackRemoval(StackConfigsAndSecrets objects, StackName stack, Duration timeout) {
      this.objects = objects;
      this.stack = stack;
      this.deadline = System.nanoTime() + timeout.toNanos();
    }

    DaemonResult remove() {
      DaemonResult services = remove(StackConfigsAndSecrets.SERVICES);
      return services instanceof DaemonResult.Done ? removeResources() : services;
    }

    /** Removes only the given services. The remaining services may still use their resources. */
    DaemonResult remove(List<StackServiceJson> services) {
      return services.stream()
          .map(service -> delete(StackConfigsAndSecrets.SERVICES, service.id()))
          .reduce(new DaemonResult.Done(), StackRemoval::firstFailure);
    }

    /**
     * Removes the networks, configs and secrets. An object that is still in use does not prevent
     * removal of the others.
     */
    DaemonResult removeResources() {
      return Stream.of(
              StackConfigsAndSecrets.NETWORKS,
              StackConfigsAndSecrets.CONFIGS,
              StackConfigsAndSecrets.SECRETS)
          .map(this::remove)
          .reduce(new DaemonResult.Done(), StackRemoval::firstFailure);
    }

    private static DaemonResult firstFailure(DaemonResult first, DaemonResult second) {
      return first instanceof DaemonResult.Done ? second : first;
    }

    private DaemonResult remove(String kind) {
      return switch (objects.list(kind, stack)) {
        case DockerApiResponse.Ok(JsonNode list) -> remove(kind, list);
        case DockerApiResponse failure -> DockerResults.unknownOutcome(failure);
      };
    }

    private DaemonResult remove(String kind, JsonNode list) {
      DaemonResult combined = new DaemonResult.Done();
      for (JsonNode object : list) {
        String id = object.path("ID").asText(object.path("Id").asText());
        combined = firstFailure(combined, delete(kind, id));
      }
      return combined;
    }

    private DaemonResult delete(String kind, String id) {
      DockerApiResponse response = objects.remove(kind, id);
      while (isInUse(response) && System.nanoTime() - deadline < 0) {
        LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
        response = objects.remove(kind, id);
      }
      return toResult(response);
    }

    private static DaemonResult toResult(DockerApiResponse response) {
      return switch (response) {
        case DockerApiResponse.Ok ok -> new DaemonResult.Done();
        case DockerApiResponse.Failed(int status, String message)
            when status == 404 || message.endsWith(NOT_FOUND) ->
            new DaemonResult.Done();
        case DockerApiResponse.Failed(int status, String message) when message.contains(IN_USE) ->
            new DaemonResult.Busy(message);
        case DockerApiResponse failure -> DockerResults.unknownOutcome(failure);
      };
    }

    private static boolean isInUse(DockerApiResponse response) {
      return response instanceof DockerApiResponse.Failed(int status, String message)
          && message.contains(IN_USE);
    }
  }

  /**
   * Pins images to digests. With only a tag, each node queries the registry before every container
   * start, waits if the registry is unreachable, and can get a different image each time.
   */
  static final class ImageDigestResolver {
    /** A deployment without Internet access is delayed once by this timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /**
     * Results are cached, because Docker Hub rate limits every query of a deployment that keeps
     * failing.
     */
    private static final Duration CACHE_TTL = Duration.ofHours(1);

    private final DockerRegistryApi registry;
    private final LongSupplier clock;
    private final Map<String, CachedDigest> cache = new ConcurrentHashMap<>();

    /** The digest that a tag resolved to, if the registry responded. */
    private record CachedDigest(CompletableFuture<Optional<String>> digest, long resolvedAt) {}

    /**
     * Creates a resolver.
     *
     * @param clock monotonic time in nanoseconds
     */
    ImageDigestResolver(DockerRegistryApi registry, LongSupplier clock) {
      this.registry = registry;
      this.clock = clock;
    }

    /** Clears the cache, so that the next deployment resolves tags again. */
    void clearCache() {
      cache.clear();
    }

    RenderedStack pin(
        List<StackServiceJson> running, RenderedStack stack, List<RegistryCredential> credentials) {
      return ComposeYaml.parseStored("-", stack.compose(), VariableValues.NONE)
              instanceof ComposeParseResult.Parsed(var file, var notices)
          ? stack.withCompose(
              ComposeYaml.withImages(file, images(running, file.services(), credentials)))
          : stack;
    }

    /** Resolves all images in parallel. */
    private Map<ServiceName, String> images(
        List<StackServiceJson> running,
        Map<ServiceName, ComposeService> desired,
        List<RegistryCredential> credentials) {
      Map<ServiceName, CompletableFuture<String>> lookups = new TreeMap<>();
      desired.forEach((name, service) ->
          lookups.put(
              name,
              running.stream()
                  .filter(candidate -> candidate.name().equals(name))
                  .findFirst()
                  .flatMap(candidate -> currentImage(service, candidate))
                  .or(() -> siblingImage(running, service.image()))
                  .map(CompletableFuture::completedFuture)
                  .orElseGet(() -> resolve(service.image(), credentials))));
      Map<ServiceName, String> images = new TreeMap<>();
      lookups.forEach((name, image) -> images.put(name, image.join()));
      return images;
    }

    /**
     * Reuses the running image, so that a moved tag replaces no container and a rollback gets the
     * previous image. A manually set image stays until the service itself changes.
     */
    private static Optional<String> currentImage(ComposeService desired, StackServiceJson running) {
      return Optional.ofNullable(desired.metadata().deployLabels().get(ServiceHashLabel.NAME))
          .flatMap(running::imageOf)
          .or(() ->
              Optional.of(running.image())
                  .filter(image -> (image + "@").startsWith(desired.image() + "@")));
    }

    /**
     * A new service gets the digest of a running service with the same tag, because a server and
     * its worker must match.
     */
    private static Optional<String> siblingImage(List<StackServiceJson> running, String image) {
      return running.stream()
          .map(StackServiceJson::image)
          .filter(existing -> existing.startsWith(image + "@"))
          .findFirst();
    }

    private CompletableFuture<String> resolve(String image, List<RegistryCredential> credentials) {
      // An image with a digest is inspected too, unless its platforms are known.
      return PushedImage.isPushed(image)
              || (image.contains("@")
                  && registry.lastResult(image).orElse(null) instanceof RegistryResponse.Manifest)
          ? CompletableFuture.completedFuture(image)
          : digest(image, RegistryCredential.find(credentials, image))
              .thenApply(resolved ->
                  resolved
                      .filter(_ -> !image.contains("@"))
                      .map(digest -> image + "@" + digest)
                      .orElse(image));
    }

    private CompletableFuture<Optional<String>> digest(
        String image, Optional<RegistryCredential> credential) {
      return cache
          .compute(
              image + " " + credential.map(RegistryCredential::id).orElse(""),
              (_, existing) ->
                  existing != null
                          && clock.getAsLong() - existing.resolvedAt() < CACHE_TTL.toNanos()
                      ? existing
                      : new CachedDigest(
                          CompletableFuture.supplyAsync(
                              () -> queryRegistry(image, credential), Thread::startVirtualThread),
                          clock.getAsLong()))
          .digest();
    }

    private Optional<String> queryRegistry(String image, Optional<RegistryCredential> credential) {
      return registry.inspect(image, credential, TIMEOUT)
              instanceof RegistryResponse.Manifest manifest
          ? Optional.of(manifest.digest()).filter(digest -> !digest.isEmpty())
          : Optional.empty();
    }
  }
}
