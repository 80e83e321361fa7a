package org.personalcontainers.manager.workload.gate;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;

/**
 * What the compose file of a deployment means for its health check.
 *
 * @param hasHealthchecks swarm reports the tasks as running only when they are healthy
 * @param revertible the services that a rollback would change; empty if it must not be rolled back
 */
record HealthCriteria(
    List<IngressCheck> checks, boolean hasHealthchecks, Set<ServiceName> revertible) {
  /** For a revision that this manager cannot read. Only its tasks are watched. */
  private static final HealthCriteria NONE = new HealthCriteria(List.of(), false, Set.of());

  static HealthCriteria of(StackRepository repository, StackName stack, DesiredStack.Running run) {
    Optional<StackRevision> fallback =
        run.gate().flatMap(HealthGate::fallback).flatMap(number -> repository.find(stack, number));
    return repository
        .find(stack, run.content())
        .flatMap(revision ->
            repository
                .resolveSecrets(stack, revision)
                .flatMap(resolved -> ComposeYaml.parse(resolved.stack()))
                .map(file -> of(revision, file, fallback)))
        .orElse(NONE);
  }

  private static HealthCriteria of(
      StackRevision revision, ComposeFile file, Optional<StackRevision> fallback) {
    Set<ServiceName> changed =
        fallback.map(old -> changed(old.services(), revision.services())).orElse(Set.of());
    // If the user has just scaled a service to 0, other services are expected to be unhealthy.
    boolean stopsService =
        changed.stream()
            .anyMatch(service ->
                hasNoReplicas(file, service)
                    && new RenderedServices(file).schedule(service).isEmpty());
    List<IngressCheck> checks =
        IngressCheck.of(file, revision.app()).stream()
            .filter(check -> !stopsService && !hasNoReplicas(file, check.service()))
            .toList();
    // A service that runs once gets "failure_action: continue" by default.
    boolean optsOut =
        changed.stream()
            .filter(service -> !new RenderedServices(file).runsOnce(service))
            .flatMap(
                service -> file.deploySetting(service, "update_config", "failure_action").stream())
            .anyMatch(action -> !action.equals("rollback"));
    return new HealthCriteria(checks, file.hasHealthchecks(), optsOut ? Set.of() : changed);
  }

  private static boolean hasNoReplicas(ComposeFile file, ServiceName service) {
    return file.deploySetting(service, "replicas").equals(Optional.of("0"));
  }

  private static Set<ServiceName> changed(
      Map<ServiceName, ContentHash> before, Map<ServiceName, ContentHash> after) {
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .filter(service -> !Objects.equals(before.get(service), after.get(service)))
        .collect(Collectors.toSet());
  }
}
