package org.personalcontainers.manager.workload.deploy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.VolumeLocation;
import org.personalcontainers.core.compose.rendered.SecretReferences;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.workload.check.VolumeLocationCheck;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.placement.VolumePlacement;
import org.personalcontainers.manager.workload.stack.AuthorizedRevision;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackRevisionRetention;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.manager.workload.stack.VolumePins;

/**
 * Switches a stack to volumes whose data has been copied to another kind or node. It does no I/O,
 * so it can run on the reconciler thread.
 *
 * @param input the state with the latest observations
 */
public record VolumeRelocation(
    ClusterState state,
    PlanningInput input,
    SortedMap<DocumentName, StoredDocument> documents,
    StackName name) {
  /**
   * Returns the change that records the new locations and adds a revision that uses them. Later
   * deployments and rollbacks keep them. A stopped stack stays stopped, and the revision is never
   * rolled back automatically. The caller must add the block store with {@link BlockStoreEditor}.
   *
   * @param moves the new locations, by {@link VolumeMount#volume}
   * @throws ApiException if the stack cannot use these locations; call it before copying, too
   */
  public Proposal.Accepted propose(Map<String, VolumeLocation> moves, Attribution attribution) {
    StackRevision current = current();
    moves.forEach((volume, location) -> check(current, volume, location));
    SortedMap<DocumentName, DocumentWrite> writes = new TreeMap<>();
    SortedMap<DocumentName, StoredDocument> recorded = new TreeMap<>(documents);
    for (DocumentWrite write : new VolumePins(documents).move(name, moves)) {
      DocumentWrite.Put put = (DocumentWrite.Put) write;
      writes.put(put.name(), put);
      recorded.put(
          put.name(), new StoredDocument(put.name(), put.expectedRevision(), put.content()));
    }
    StackRepository repository = new StackRepository(recorded);
    var placement = VolumePlacement.fromRecords(input, repository, Collections.emptySortedMap());
    var parser =
        new DeployRequestParser(
            repository, name, current.specSettings(), Optional.of(current), placement);
    StackRevision revision =
        RestoredRevision.render(parser, current, true)
            .revision()
            .redeployed(
                repository.nextNumber(name), current.position(), attribution.at(), attribution.by())
            .withCause("move " + String.join(" ", new TreeSet<>(moves.keySet())));
    checkLocations(current, revision, moves);
    var retention =
        new StackRevisionRetention(
            repository, name, observed(name), this::observed, state.stacks());
    AuthorizedRevision authorized =
        StackAuthorizer.asOwner(name, state, repository, input).checkRevision(name, revision);
    retention.writes(authorized).forEach(write -> writes.put(write.name(), write));
    return new Proposal.Accepted(
        state.withStacks(SortedCopies.with(state.stacks(), name, desired(repository, revision))),
        List.copyOf(writes.values()));
  }

  private StackRevision current() {
    return Optional.ofNullable(state.stacks().get(name))
        .flatMap(StackStateLookup::content)
        .flatMap(content -> new StackRepository(documents).find(name, content))
        .orElseThrow(() ->
            ApiException.conflict(
                "stack \"" + name + "\" is not deployed, or its revision cannot be read",
                "deploy it first"));
  }

  private Optional<StackStatus> observed(StackName stack) {
    return input.observedStack(stack);
  }

  private void check(StackRevision current, String volume, VolumeLocation location) {
    ComposeFile file = current.renderedServices().file();
    List<VolumeMount> all = VolumeMount.all(file, name);
    List<VolumeMount> users = all.stream().filter(mount -> mount.volume().equals(volume)).toList();
    if (users.isEmpty()) {
      throw refuse(volume, "stack " + name + " does not use it");
    }
    for (VolumeMount mount : users) {
      if (mount.definition() == VolumeMount.Definition.CUSTOM) {
        throw refuse(volume, "it has a driver or driver_opts");
      }
      if (all.stream().anyMatch(mount::isNestedWith)) {
        throw refuse(volume, "the stack also mounts a directory above or below it");
      }
      if (ComposeYaml.needsSeveralNodes(file, mount.service())) {
        throw refuse(volume, "service " + mount.service().name() + " runs on several nodes");
      }
    }
    if (location.kind() == StorageKind.BLOCK && NamedVolumes.blockName(volume).isEmpty()) {
      throw refuse(volume, "its name is too long, or does not end with a letter or digit");
    }
    for (VolumePins.Entry entry : new VolumePins(documents).entries()) {
      if (entry.volume().equals(volume)
          && !entry.stack().equals(name)
          && Optional.ofNullable(state.stacks().get(entry.stack()))
              .flatMap(StackStateLookup::content)
              .isPresent()) {
        throw refuse(volume, "stack " + entry.stack() + " uses it too");
      }
    }
  }

  /** Constraints and other local volumes can keep a service away from the new node. */
  private void checkLocations(
      StackRevision before, StackRevision after, Map<String, VolumeLocation> moves) {
    SortedMap<String, NodeName> expected = NamedVolumes.pins(before.stack(), name);
    moves.forEach(
        (volume, location) -> expected.compute(volume, (_, _) -> location.node().orElse(null)));
    SortedMap<String, NodeName> actual = NamedVolumes.pins(after.stack(), name);
    for (String volume :
        Stream.concat(expected.keySet().stream(), actual.keySet().stream()).toList()) {
      if (!Objects.equals(expected.get(volume), actual.get(volume))) {
        throw refuse(
            String.join(", ", moves.keySet()),
            "local volume %s would not be on the node of its services, which have placement constraints or other local volumes"
                .formatted(volume));
      }
    }
  }

  private DesiredStack desired(StackRepository repository, StackRevision revision) {
    SecretReferences.Resolved resolved = repository.resolveSecrets(name, revision).orElseThrow();
    VolumeLocationCheck.validate(state.stacks(), repository, name, resolved.stack());
    Optional<ContentHash> settings = revision.specSettings().content();
    return state.stacks().get(name) instanceof DesiredStack.Running
        ? StackStateLookup.desired(name, resolved, observed(name))
            .withSettings(settings)
            .withLastGoodRevision(Optional.of(revision.number()))
            .withGate(HealthGate.pending(Optional.empty()))
        : new DesiredStack.Stopped(resolved.stack().content(), settings);
  }

  private static ApiException refuse(String volume, String reason) {
    return ApiException.conflict(
        "cannot move volume " + volume + ": " + reason,
        "change the compose file first, or choose another destination");
  }
}
