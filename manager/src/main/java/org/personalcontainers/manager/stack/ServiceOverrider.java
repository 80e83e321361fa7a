package org.personalcontainers.manager.stack;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.api.DeployStackResult;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.cluster.ApiContext;
import org.personalcontainers.manager.cluster.ApiException;
import org.personalcontainers.manager.cluster.NameListFormatter;
import org.personalcontainers.manager.cluster.RequestContext;

/**
 * Deploys a new revision of a stack that differs from the running one only in the replicas, the
 * image or the restart marker of some services. It needs none of the user's files.
 */
public record ServiceOverrider(ApiContext context, StackName name) {
  /**
   * Adds the changes to the overrides that the stack already has. If the last deployment failed,
   * they apply to the revision that still runs. The caller records the event.
   *
   * @param cause a short text for the history, such as "scale web=3"
   * @param request outside of an API request, use {@link RequestContext#of}
   * @throws ApiException if the stack is stopped, or the stack or a service does not exist
   */
  public DeployStackResult apply(
      Map<ServiceName, ServiceOverride> changes, String cause, RequestContext request)
      throws InterruptedException {
    return apply(base(request), changes, cause, List.of(), request);
  }

  /** The revision to change, and the number of the revision that will replace it. */
  private record Target(StackRevision revision, int nextNumber) {}

  private Target base(RequestContext request) {
    context.lastPass();
    StackAuthorizer.of(context, request).checkChange(name);
    // Read first, so that any concurrent deployment is detected at commit time.
    int next = StackRepository.of(context).nextNumber(name);
    StackUpdater updater = new StackUpdater(context, name);
    StackRevision revision = updater.effectiveRevision().orElseThrow(updater::notManaged);
    if (updater.lookup().running().isEmpty()) {
      throw ApiException.conflict(
          "stack \"" + name + "\" is stopped", "to start it, run: pcctl stack start " + name);
    }
    return new Target(revision, next);
  }

  private DeployStackResult apply(
      Target target,
      Map<ServiceName, ServiceOverride> changes,
      String cause,
      List<String> warnings,
      RequestContext request)
      throws InterruptedException {
    SortedMap<ServiceName, ServiceOverride> overrides =
        new TreeMap<>(target.revision().overrides());
    changes.forEach(
        (service, change) -> {
          checkExists(target.revision(), service);
          overrides.merge(service, change, (earlier, later) -> later.after(earlier));
        });
    StackRevision revision =
        target
            .revision()
            .withOverrides(overrides, target.nextNumber(), context.attribution(request), cause);
    // Rejects an invalid image reference.
    revision.renderedServices();
    StackRevisionRetention.of(context, context.state(), name).checkQuota(revision);
    return new StackUpdater(context, name).submit(revision, warnings, request);
  }

  private void checkExists(StackRevision revision, ServiceName service) {
    if (!revision.services().containsKey(service)) {
      throw ApiException.notFound(
          "stack \"%s\" has no service \"%s\"; available services: %s"
              .formatted(
                  name,
                  service,
                  NameListFormatter.format(List.copyOf(revision.services().keySet()))),
          "to list its services, run: pcctl stack ps " + name);
    }
  }
}
