package org.personalcontainers.gluster.plan;

import java.util.Optional;
import java.util.SortedSet;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;

/** Gives every node a key and a certificate for Gluster, and the cluster's TLS setting. */
public final class StorageTlsPlanner implements ResourcePlanner {
  static final PlanSubject SUBJECT = PlanSubject.Kind.STORAGE_TLS.unnamed();

  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    new StorageTlsSwitchPlanner(input, builder).plan();
    if (input.spec().storage().driver() != StorageSpec.Driver.GLUSTER && !hasVolumes(input)) {
      return;
    }
    boolean enabled = input.ledger().usesStorageTls();
    boolean needsCertificates = enabled || input.spec().storage().tls().orElse(false);
    SortedSet<String> trusted = input.ledger().storageNames();
    for (NodeName node : input.spec().nodes().keySet()) {
      if (input.ledger().lostNodes().contains(node)) {
        continue;
      }
      input
          .storageTls(node)
          .ifPresent(tls -> {
            if (needsCertificates) {
              nextCertificateStep(input.ledger(), trusted, node, tls)
                  .ifPresent(step -> builder.add(SUBJECT, step));
            }
            // Without a key from the agent, TLS was set up manually and is left on.
            boolean isManaged =
                enabled || (input.ledger().storageTls().isPresent() && tls.key().isPresent());
            if (isManaged && tls.mode() != StorageTlsStatus.Mode.of(enabled)) {
              builder.add(SUBJECT, new HostStep.SetStorageTls(node, enabled));
            }
          });
    }
  }

  /**
   * Returns whether a handshake with the node's glusterd would fail. After one failed handshake, a
   * Gluster process also drops its other connections, so mounts on healthy nodes would lose quorum.
   */
  public static boolean wouldFailHandshakes(PlanningInput input, NodeName node) {
    Ledger ledger = input.ledger();
    if (!ledger.usesStorageTls() || !hasVolumes(input) || ledger.lostNodes().contains(node)) {
      return false;
    }
    Optional<String> name =
        input
            .storageTls(node)
            .filter(tls -> tls.mode() == StorageTlsStatus.Mode.ON)
            .flatMap(StorageTlsStatus::certificate)
            .map(StorageTlsStatus.Certificate::name);
    return name.isEmpty()
        || input.spec().nodes().keySet().stream()
            .filter(other -> !ledger.lostNodes().contains(other))
            .flatMap(
                other -> input.storageTls(other).flatMap(StorageTlsStatus::certificate).stream())
            .anyMatch(certificate -> !certificate.trusted().contains(name.get()));
  }

  static boolean hasVolumes(PlanningInput input) {
    return !input.ledger().volumes().values().stream()
        .allMatch(VolumeRecord.Local.class::isInstance);
  }

  /** Returns empty if the node has a current certificate and trusts exactly the recorded nodes. */
  static Optional<Step> nextCertificateStep(
      Ledger ledger, SortedSet<String> trusted, NodeName node, StorageTlsStatus tls) {
    if (tls.key().isEmpty()) {
      return Optional.of(new HostStep.CreateStorageKey(node));
    }
    String key = tls.key().get();
    if (!ledger.storageTls().map(record -> record.keys().get(node)).equals(tls.key())) {
      return Optional.of(new WriteLedger(new LedgerEntry.StorageKeyCreated(node, key)));
    }
    String name = ledger.storageName(node).orElseThrow();

    boolean isCurrent =
        tls.certificate()
            .filter(
                it -> it.name().equals(name) && it.trusted().equals(trusted) && !it.renewalDue())
            .isPresent();
    return isCurrent
        ? Optional.empty()
        : Optional.of(new HostStep.InstallStorageCertificate(node, key, name, trusted));
  }
}
