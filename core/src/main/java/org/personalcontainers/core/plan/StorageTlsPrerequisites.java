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
    if (input.ledger().storageTls().isEmpty()) {
      return Optional.empty();
    }
    if (step instanceof StorageStep.MountVolume mount
        && mount.source() instanceof MountStatus.Source.Volume
        && input.ledger().isSwitchingStorageTls()) {
      return Optional.of(new Reason.Prerequisite("the TLS setting to be changed"));
    }
    Optional<NodeName> incomplete =
        switch (step) {
          case StorageStep.ProbePeer probe ->
              findIncomplete(probe.node()).or(() -> findIncomplete(probe.peer()));
          case StorageStep.PoolStep command ->
              Stream.concat(Stream.of(command.node()), peers())
                  .filter(peer -> !isConfigured(peer))
                  .findFirst();
          case StorageStep.SwitchMount mount -> findIncomplete(mount.node());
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
    if (!input.ledger().usesStorageTls()) {
      return Optional.empty();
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
    if (!input.ledger().usesStorageTls()) {
      return input
          .storageTls(node)
          .filter(tls -> tls.key().isPresent() && tls.mode() != StorageTlsStatus.Mode.OFF)
          .isEmpty();
    }
    Optional<String> name = input.ledger().storageName(node);
    return input.storageTls(node).filter(tls -> tls.mode() == StorageTlsStatus.Mode.ON).isPresent()
        && certificate(node).filter(it -> name.equals(Optional.of(it.name()))).isPresent();
  }

  private Optional<StorageTlsStatus.Certificate> certificate(NodeName node) {
    return input.storageTls(node).flatMap(StorageTlsStatus::certificate);
  }
}
