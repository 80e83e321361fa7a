package org.personalcontainers.manager.status;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.join.AdmissionRevocation;
import org.personalcontainers.manager.join.RevocationList;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Reports nodes that are in the spec but not admitted. A removed node that a rollback adds to the
 * spec again does not rejoin automatically, because it still considers itself a member and sends no
 * join request.
 */
final class UnadmittedNodeWarnings {
  private UnadmittedNodeWarnings() {}

  /** Reports nothing if no key has been revoked, because then no node was ever removed. */
  static List<PlanResponse.Wait> all(
      PlanningInput input, SortedMap<DocumentName, StoredDocument> documents) {
    return RevocationList.of(documents).keys().isEmpty()
        ? List.of()
        : input.spec().nodes().keySet().stream()
            .filter(
                node ->
                    input.status(node).isEmpty()
                        && !AdmissionRevocation.isAdmitted(documents, node))
            .map(UnadmittedNodeWarnings::rejoinWarning)
            .toList();
  }

  private static PlanResponse.Wait rejoinWarning(NodeName node) {
    return new PlanResponse.Wait(
        PlanResponse.Kind.MANUAL_ACTION,
        "node " + node,
        Optional.of(node),
        "node "
            + node
            + " is in cluster.yml but not admitted: start a machine with that host name and this"
            + " cluster's join.yml; if the machine was removed with pcctl node rm, first reinstall"
            + " its system disk, or reset it by running there as root: docker swarm leave --force;"
            + " systemctl stop personal-containers-agent personal-containers-manager; rm -r"
            + " /var/lib/personal-containers; systemctl start personal-containers-agent",
        Optional.empty());
  }
}
