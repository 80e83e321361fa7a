package org.personalcontainers.manager.workload.deploy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.yaml.ImageVolumes;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.workload.placement.VolumePlacement;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.manager.workload.stack.VolumePins;

/**
 * A stored revision with the cluster's current variables, so that a rollback or a start does not
 * move an admin tool back to the public entry point, and with its volumes where they are now.
 *
 * @param isRendered false if it is the stored revision
 * @param files the documents that must be stored before the revision
 */
record RestoredRevision(
    StackRevision revision,
    boolean isRendered,
    Map<DocumentName, String> files,
    List<String> warnings) {

  /**
   * If only values from cluster.yml have changed, only warns if rendering fails, for example for
   * lack of a file.
   */
  static RestoredRevision of(ApiContext context, StackName name, StackRevision target) {
    Optional<StackRevision> current = new StackStateLookup(context, name).effectiveRevision();
    StackRevision stored = withKeptVolumesOf(target.withLoginOf(current), current);
    ClusterState state = context.state();
    SpecStackSettings settings =
        stored
            .specSettings()
            .withVariables(state.spec(), state.stacks(), name, stored.text(), stored.values())
            .withSharedOf(stored.specSettings());
    StackRepository repository = StackRepository.of(context);
    boolean hasMoved =
        !new VolumePins(repository.documents())
            .contradictedBy(name, stored.stack(), true)
            .isEmpty();
    boolean mustRender =
        hasMoved
            || !stored.values().equals(target.values())
            || !stored.imageDetails().equals(target.imageDetails())
            || stored.lacksIngressNetworks(name, state.stacks());
    if (settings.equals(stored.specSettings()) && !mustRender) {
      return new RestoredRevision(stored, false, Map.of(), List.of());
    }
    DeployRequestParser parser =
        new DeployRequestParser(
            repository,
            name,
            settings,
            Optional.of(stored),
            VolumePlacement.of(context, _ -> false));
    if (mustRender) {
      return render(parser, stored, true);
    }
    try {
      return render(parser, stored, false);
    } catch (ApiException needsOperator) {
      String warning =
          "revision %d uses old values from cluster.yml, so its admin tools may be public; to update them, run: pcctl stack deploy FILE --name %s"
              .formatted(stored.number(), name);
      return new RestoredRevision(stored, false, Map.of(), List.of(warning));
    }
  }

  /** The data that a later revision has given a volume stays there. */
  private static StackRevision withKeptVolumesOf(
      StackRevision stored, Optional<StackRevision> current) {
    StackRevision merged = stored.withImageDetails(stored.imageDetailsWithVolumesOf(current));
    return !merged.equals(stored) && lacksKeptVolume(merged) ? merged : stored;
  }

  private static boolean lacksKeptVolume(StackRevision revision) {
    ImageVolumes volumes = revision.imageVolumes();
    return volumes.file().services().values().stream()
        .anyMatch(it -> !volumes.toKeep(it).isEmpty());
  }

  /** Renders the stored file again, optionally with the local files that the revision contains. */
  static RestoredRevision render(
      DeployRequestParser parser, StackRevision stored, boolean withFiles) {
    DeployRequestParser.Parsed parsed =
        parser.parse(
            new DeployStackRequest(
                stored.file(), stored.text(), stored.values().byName(), stored.app()),
            parser.placement().input().spec(),
            new Attribution(stored.by(), stored.at()),
            Optional.of(new StackEdit(parser.repository(), parser.name(), Optional.of(stored), 0))
                .filter(_ -> withFiles));
    return new RestoredRevision(
        parsed.revision().withOverrides(stored.overrides()), true, parsed.files(), List.of());
  }
}
