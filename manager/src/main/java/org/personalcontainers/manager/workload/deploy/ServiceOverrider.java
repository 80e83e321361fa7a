package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.RestartStackRequest;
import org.personalcontainers.core.api.workload.ScaleStackRequest;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackRevisionRetention;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * Deploys a new revision of a stack that differs from the running one only in the replicas, the
 * image or the restart marker of some services. It needs none of the user's files.
 */
public record ServiceOverrider(ApiContext context, StackName name) {
  private static final int MAX_REPLICAS = 1000;

  /**
   * Adds the changes to the overrides that the stack already has. If the last deployment failed,
   * they apply to the revision that still runs. The caller records the event.
   *
   * @param cause a short text for the history, such as "scale web=3"
   * @param request outside of an API request, use {@link RequestContext#of}
   * @throws ApiException if the stack is stopped, or the stack or a service does not exist
   */
  public DeployStackResult apply(
      Map<ServiceName, ServiceOverride> changes,
      StackRevision.CauseKind kind,
      String cause,
      RequestContext request)
      throws InterruptedException {
    StackRevision next = next(request);
    changes.keySet().forEach(service -> resolve(next, service));
    StackRevision revision = next.withOverrides(changes).withCause(kind, cause);
    // Rejects an invalid image reference.
    revision.renderedServices();
    return submit(revision, List.of(), request);
  }

  public DeployStackResult scale(ScaleStackRequest scale, RequestContext request)
      throws InterruptedException {
    StackRevision next = next(request);
    if (scale.replicas().isEmpty()) {
      throw ApiException.badRequest("no service to scale", "name at least one service");
    }
    RenderedServices services = next.renderedServices();
    Map<ServiceName, ServiceOverride> changes = new TreeMap<>();
    List<String> counts = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    scale
        .replicas()
        .forEach((requested, count) -> {
          ServiceName service = resolve(next, requested);
          checkScalable(services, service, count);
          changes.put(service, ServiceOverride.ofReplicas(count));
          counts.add(service + "=" + count);
          if (count > 1 && services.hasNamedVolume(service)) {
            warnings.add(
                "the %d replicas of service %s will write to the same named volume, which can corrupt a database"
                    .formatted(count, service));
          }
        });
    return submit(
        next.withOverrides(changes).withCause("scale " + String.join(" ", counts)),
        warnings,
        request);
  }

  private void checkScalable(RenderedServices services, ServiceName service, int count) {
    if (count < 0 || count > MAX_REPLICAS) {
      throw ApiException.badRequest(
          "invalid number of replicas for service \"%s\": %d".formatted(service, count),
          "use a number from 0 to " + MAX_REPLICAS);
    }
    if (services.schedule(service).isPresent()) {
      throw ApiException.unprocessable(
          "cannot scale service \"" + service + "\" because it is a scheduled job",
          "to start it now, use pcctl stack run");
    }
    if (services.replicas(service).isEmpty()) {
      throw ApiException.unprocessable(
          "cannot scale service \"%s\" because its mode is %s"
              .formatted(service, services.mode(service)),
          "change deploy.mode or deploy.placement in the compose file, and deploy it again");
    }
    Optional<HostAccess> access =
        Optional.ofNullable(services.file().services().get(service))
            .flatMap(it -> it.resources().hostAccess());
    if (count > 1 && access.flatMap(HostAccess::network).isPresent()) {
      throw ApiException.unprocessable(
          "cannot scale service \"" + service + "\" because it shares a network namespace",
          "use 0 or 1 replicas, or remove network_mode");
    }
    if (count > 1 && access.flatMap(HostAccess::lanAddress).isPresent()) {
      throw ApiException.unprocessable(
          "cannot scale service \"" + service + "\" because only one task can have its LAN address",
          "use 0 or 1 replicas, or remove x-lan-address");
    }
    requireNodeForEachReplica(services, service, count, context.state().spec());
  }

  /** Refuses replicas that would stay pending, because all nodes already use their port. */
  static void requireNodeForEachReplica(
      RenderedServices services, ServiceName service, int replicas, ClusterSpec spec) {
    int nodes = spec.nodes().size();
    if (replicas > nodes && services.hasHostPort(service)) {
      throw ApiException.unprocessable(
          "service \"%s\" cannot run %d replicas: it publishes a port in host mode, so each node can run only one"
              .formatted(service, replicas),
          "set the replicas to %d, or remove the port and reach the service through the ingress; if a node lacks IPVS, all ports are published in host mode"
              .formatted(nodes));
    }
  }

  /** Restarts a service that runs once only if it is named, because it would run again. */
  public DeployStackResult restart(RestartStackRequest restart, RequestContext request)
      throws InterruptedException {
    StackRevision next = next(request);
    RenderedServices rendered = next.renderedServices();
    List<ServiceName> named =
        restart.services().stream().map(service -> resolve(next, service)).distinct().toList();
    List<ServiceName> services =
        named.isEmpty()
            ? next.services().keySet().stream()
                .filter(service -> !rendered.runsOnce(service))
                .toList()
            : named;
    if (services.isEmpty()) {
      throw ApiException.unprocessable(
          "stack \"" + name + "\" has only jobs",
          "to run a job again, run: pcctl stack restart " + name + " SERVICE");
    }
    Map<ServiceName, ServiceOverride> changes = new TreeMap<>();
    services.forEach(service -> changes.put(service, ServiceOverride.ofRestart(next.number())));
    String cause =
        "restart" + named.stream().map(service -> " " + service).collect(Collectors.joining());
    return submit(next.withOverrides(changes).withCause(cause), List.of(), request);
  }

  /**
   * Records the images that a replaced revision ran, so that a rollback to it gets the same images
   * although their tags have moved. Does nothing if the revision is the desired one again.
   */
  public void recordImages(int number, Map<ServiceName, ServiceOverride> images)
      throws InterruptedException {
    context.changeReadingStore(state -> {
      StackRepository repository = StackRepository.of(context);
      Optional<StackRevision> desired = StackRevisionRetention.of(context, state, name).current();
      return new Proposal.Accepted(
          state,
          repository
              .find(name, number)
              .filter(old -> desired.filter(old::hasSameContent).isEmpty())
              .flatMap(old -> repository.recordImages(name, old.number(), images))
              .stream()
              .toList());
    });
  }

  /** Returns the number of the revision that the next change is based on. */
  public Optional<Integer> effectiveNumber() {
    return new StackStateLookup(context, name).effectiveRevision().map(StackRevision::number);
  }

  /** Returns a copy of the running revision with the next number. */
  public StackRevision next(RequestContext request) {
    context.lastPass();
    // Read first, so that any concurrent deployment is detected at commit time.
    int number = StackRepository.of(context).nextNumber(name);
    StackStateLookup lookup = new StackStateLookup(context, name);
    StackRevision revision = lookup.effectiveRevision().orElseThrow(lookup::notManaged);
    if (lookup.running().isEmpty()) {
      throw ApiException.conflict(
          "stack \"" + name + "\" is stopped", "to start it, run: pcctl stack start " + name);
    }
    return revision.successor(number, context.attribution(request), "");
  }

  private DeployStackResult submit(
      StackRevision revision, List<String> warnings, RequestContext request)
      throws InterruptedException {
    StackRevisionRetention.of(context, context.state(), name).checkQuota(revision);
    return new StackDeployer(context, name).redeploy(revision, Map.of(), warnings, request);
  }

  /** Also accepts swarm's name for the service, STACK_SERVICE. */
  private ServiceName resolve(StackRevision revision, ServiceName service) {
    List<ServiceName> all = List.copyOf(revision.services().keySet());
    return all.contains(service)
        ? service
        : all.stream()
            .filter(candidate -> service.value().equals(name + "_" + candidate))
            .findFirst()
            .orElseThrow(() ->
                ApiException.notFound(
                    "stack \"%s\" has no service \"%s\"; available services: %s"
                        .formatted(name, service, NameListFormatter.format(all)),
                    "to list its services, run: pcctl stack ps " + name));
  }
}
