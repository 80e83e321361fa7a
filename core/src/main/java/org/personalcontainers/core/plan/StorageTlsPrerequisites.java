package org.personalcontainers.core.plan;

import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.MountStatus;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;

/** Delays the Gluster steps that would fail or hang because a node's TLS setup is incomplete. */
record StorageTlsPrerequisites(PlanningInput input) {
  Optional<Reason> findBlocker(Step step) {
    if (!input.ledger().usesStorageTls()) {
      return Optional.empty();
    }
    Optional<NodeName> incomplete =
        switch (step) {
          case StorageStep.ProbePeer probe ->
              findIncomplete(probe.node()).or(() -> findIncomplete(probe.peer()));
          case StorageStep.PoolStep command ->
              peers().filter(peer -> !isConfigured(peer)).findFirst();
          case StorageStep.MountVolume mount
              when mount.source() instanceof MountStatus.Source.Volume ->
              findIncomplete(mount.node());
          default -> Optional.empty();
        };
    return incomplete.map(
        node -> new Reason.Prerequisite("storage TLS to be configured on " + node));
  }

  /** Returns the node if it cannot authenticate, or else a peer that does not accept it yet. */
  private Optional<NodeName> findIncomplete(NodeName node) {
    if (!isConfigured(node)) {
      return Optional.of(node);
    }
    String name = certificate(node).orElseThrow().name();
    return peers()
        .filter(peer -> certificate(peer).filter(it -> !it.trusted().contains(name)).isPresent())
        .findFirst();
  }

  /** Returns the Gluster peers that report their configuration. */
  private Stream<NodeName> peers() {
    return input.ledger().peers().keySet().stream()
        .filter(peer -> input.storageTls(peer).isPresent());
  }

  private boolean isConfigured(NodeName node) {
    Optional<String> name = input.ledger().storageName(node);
    return input.storageTls(node).filter(tls -> tls.mode() == StorageTlsStatus.Mode.ON).isPresent()
        && certificate(node).filter(it -> name.equals(Optional.of(it.name()))).isPresent();
  }

  private Optional<StorageTlsStatus.Certificate> certificate(NodeName node) {
    return input.storageTls(node).flatMap(StorageTlsStatus::certificate);
  }
}
