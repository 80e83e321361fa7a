package org.personalcontainers.core.check;

import java.util.Optional;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.ClusterTask;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;

/** Checks that only recorded keys are trusted, and that TLS is never switched by accident. */
record StorageTlsRules(ValidationContext context, ViolationCollector violations) {
  void check(Step step) {
    Ledger ledger = context.ledger();
    switch (step) {
      case WriteLedger(LedgerEntry.StorageKeyCreated(var node, var key)) when !reports(node, key) ->
          violations.add(PlanInvariant.ID_MISMATCH, step, node + " does not report this key");
      case WriteLedger(LedgerEntry.StorageTlsChanged(boolean enabled)) when !maySwitch(enabled) ->
          violations.add(
              PlanInvariant.PRECONDITION_NOT_MET,
              step,
              "the switch was not requested and approved");
      case HostStep.InstallStorageCertificate install when !isRecorded(install) ->
          violations.add(PlanInvariant.NOT_IN_LEDGER, step, "the key or a name is not recorded");
      case HostStep.SetStorageTls set
          when ledger.storageTls().filter(tls -> tls.enabled() == set.enabled()).isEmpty() ->
          violations.add(PlanInvariant.NOT_IN_LEDGER, step, "the cluster has another TLS setting");
      case HostStep.SuspendMount _ when !isSwitchRunning(!ledger.usesStorageTls()) ->
          violations.add(PlanInvariant.UNAPPROVED, step, "no operation switches TLS");
      default -> {}
    }
  }

  private boolean reports(NodeName node, String key) {
    return context
        .known(node, NodeStatus::host)
        .flatMap(host -> host.storageTlsOrNone().key())
        .equals(Optional.of(key));
  }

  private boolean isRecorded(HostStep.InstallStorageCertificate step) {
    Ledger ledger = context.ledger();
    return ledger
            .storageTls()
            .map(tls -> tls.keys().get(step.node()))
            .equals(Optional.of(step.key()))
        && ledger.storageName(step.node()).equals(Optional.of(step.name()))
        && ledger.storageNames().equals(step.trusted());
  }

  /** Without replicated volumes the switch interrupts nothing, so it needs no operation. */
  private boolean maySwitch(boolean enabled) {
    return isSwitchRunning(enabled)
        || (context.spec().storage().tls().equals(Optional.of(enabled))
            && context.ledger().volumes().values().stream()
                .allMatch(VolumeRecord.Local.class::isInstance));
  }

  private boolean isSwitchRunning(boolean enabled) {
    OperationTask task = new ClusterTask.SwitchStorageTls(enabled);
    return context.ledger().operations().running().stream().anyMatch(it -> it.task().equals(task));
  }
}
