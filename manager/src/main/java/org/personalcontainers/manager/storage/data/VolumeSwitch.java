package org.personalcontainers.manager.storage.data;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.compose.VolumeLocation;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.workload.deploy.VolumeRelocation;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;

/**
 * The change that makes a stack use a volume at another place.
 *
 * @param mount the volume's mount after the change
 * @param target where that mount has its files
 */
record VolumeSwitch(Proposal.Accepted proposal, VolumeMount mount, DataLocation target) {
  /** Throws an {@link ApiException} if the stack cannot use the volume there. */
  static VolumeSwitch of(
      ApiContext context,
      ClusterState state,
      StackName stack,
      String volume,
      VolumeLocation location,
      String actor) {
    SortedMap<DocumentName, StoredDocument> documents = context.cluster().documents();
    Proposal.Accepted proposal =
        new VolumeRelocation(state, context.planningInput(state), documents, stack)
            .propose(Map.of(volume, location), new Attribution(actor, context.clock().instant()));
    SortedMap<DocumentName, StoredDocument> written = new TreeMap<>(documents);
    for (DocumentWrite write : proposal.writes()) {
      if (write instanceof DocumentWrite.Put(var name, long revision, var content)) {
        written.put(name, new StoredDocument(name, revision, content));
      }
    }
    StackData after = new StackData(proposal.state(), new StackRepository(written));
    VolumeMount mount =
        after.find(volume).stream()
            .filter(use -> use.stack().equals(stack))
            .findFirst()
            .orElseThrow()
            .mount();
    return new VolumeSwitch(proposal, mount, after.location(mount).orElseThrow());
  }
}
