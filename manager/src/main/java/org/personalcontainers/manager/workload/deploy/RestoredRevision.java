package org.personalcontainers.manager.workload.deploy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.api.DeployStackRequest;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.workload.check.VolumePlacement;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;

/**
 * A stored revision with the cluster's current variables, so that a rollback or a start does not
 * move an admin tool back to the public entry point.
 *
 * @param isRendered false if it is the stored revision
 * @param files the documents that must be stored before the revision
 */
record RestoredRevision(
    StackRevision revision,
    boolean isRendered,
    Map<DocumentName, String> files,
    List<String> warnings) {

  /** Only warns if rendering fails, for example because it needs files from the user's machine. */
  static RestoredRevision of(ApiContext context, StackName name, StackRevision stored) {
    ClusterState state = context.state();
    SpecStackSettings settings =
        stored
            .specSettings()
            .withVariables(state.spec(), state.stacks(), name, stored.text(), stored.values());
    if (settings.equals(stored.specSettings())) {
      return new RestoredRevision(stored, false, Map.of(), List.of());
    }
    DeployStackRequest request =
        new DeployStackRequest(
            stored.file(), stored.text(), stored.values().byName(), stored.app());
    try {
      DeployRequestParser.Parsed parsed =
          new DeployRequestParser(
                  StackRepository.of(context),
                  name,
                  settings,
                  Optional.of(stored),
                  VolumePlacement.of(context))
              .parse(request, state.spec(), new Attribution(stored.by(), stored.at()));
      return new RestoredRevision(
          parsed.revision().withOverrides(stored.overrides()), true, parsed.files(), List.of());
    } catch (ApiException needsOperator) {
      String warning =
          "revision %d uses old values from cluster.yml, so its admin tools may be public; to update them, run: pcctl stack deploy FILE --name %s"
              .formatted(stored.number(), name);
      return new RestoredRevision(stored, false, Map.of(), List.of(warning));
    }
  }
}
