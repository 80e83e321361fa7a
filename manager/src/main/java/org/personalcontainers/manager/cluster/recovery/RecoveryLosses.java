package org.personalcontainers.manager.cluster.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.personalcontainers.core.api.RecoveryDiagnosis;
import org.personalcontainers.core.health.StorageHealth;
import org.personalcontainers.core.health.StorageRecoveryAssessment;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.SurvivingBricks;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.manager.control.agents.NodeSurvey;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.state.LocalStore;
import org.personalcontainers.manager.monitoring.health.OpenFindingsRecord;
import org.personalcontainers.manager.workload.stack.VolumePins;

/** Lists what a recovery loses, so that the operator sees it before confirming. */
record RecoveryLosses(
    LocalStore.Copy copy, ClusterState state, RecoveryCheck check, SortedSet<NodeName> lost) {
  List<StorageRecoveryAssessment> volumes() {
    SortedMap<NodeName, Observation> observations = new TreeMap<>();
    Map<NodeName, StorageHealth> health = new TreeMap<>();
    check
        .nodes()
        .forEach(
            (node, survey) -> {
              observations.put(node, survey.observation());
              survey
                  .health()
                  .flatMap(known -> known.storage().flatMap(Fact::ifKnown))
                  .ifPresent(storage -> health.put(node, storage));
            });
    return StorageRecoveryAssessment.of(
        state.planningInput(observations),
        lost,
        OpenFindingsRecord.load(copy.documents().all()),
        health);
  }

  /** A block volume is not lost with its node, but only with all copies of the block store. */
  private List<String> blockVolumeWarnings() {
    boolean noCopy =
        volumes().stream()
            .filter(volume -> volume.volume().equals(BlockVolumeName.STORE))
            .map(StorageRecoveryAssessment::outcome)
            .anyMatch(
                Set.of(SurvivingBricks.Outcome.NO_COPY, SurvivingBricks.Outcome.ARBITER_ONLY)
                    ::contains);
    List<String> warnings = new ArrayList<>();
    for (var entry : state.ledger().blocks().volumes().entrySet()) {
      var name = entry.getKey();
      var volume = entry.getValue();
      String prefix = "stack %s: block volume %s ".formatted(volume.stack(), name);
      if (noCopy) {
        warnings.add(prefix + "has no copy left, so its services stay down");
      } else if (volume.holder().filter(lost::contains).isPresent()) {
        warnings.add(
            prefix
                + "moves from %s to a remaining node, with the data that volume \"%s\" has there"
                    .formatted(volume.node(), BlockVolumeName.STORE));
      }
    }
    return warnings;
  }

  List<String> warnings(RecoveryDiagnosis.Situation situation) {
    List<String> warnings = new ArrayList<>();
    if (situation == RecoveryDiagnosis.Situation.OUTDATED_STATE) {
      return warnings;
    }
    List<NodeName> unknown =
        check.managers().stream()
            .filter(node -> !node.equals(check.self()))
            .filter(
                node ->
                    Optional.ofNullable(check.nodes().get(node))
                        .flatMap(NodeSurvey::manager)
                        .isEmpty())
            .toList();
    warnings.add(
        unknown.isEmpty()
            ? "changes from the last seconds before the failure may be missing from the export"
            : "changes to stacks, secrets and users that reached only %s are lost, including the removal of a user"
                .formatted(NameListFormatter.format(unknown)));
    for (var name : copy.unreadable()) {
      warnings.add("the stored document \"%s\" is missing or corrupt, and is lost".formatted(name));
    }
    for (var entry : state.ledger().volumes().entrySet()) {
      var name = entry.getKey();
      var volume = entry.getValue();
      if (volume instanceof VolumeRecord.Local local) {
        local.created().keySet().stream()
            .filter(lost::contains)
            .forEach(
                node ->
                    warnings.add(
                        "volume \"%s\" is not replicated; its files on %s are lost"
                            .formatted(name, node)));
      }
    }
    for (VolumePins.Pin pin : new VolumePins(copy.documents().all()).all()) {
      if (lost.contains(pin.node())) {
        warnings.add(
            "stack %s: volume %s exists only on %s; its service stays down, and starts with an empty volume at the next deployment"
                .formatted(pin.stack(), pin.volume(), pin.node()));
      }
    }
    warnings.addAll(blockVolumeWarnings());
    if (!lost.isEmpty()) {
      for (var operation : state.ledger().operations().running()) {
        warnings.add(
            "operation %s (%s) is still running, and will fail"
                .formatted(operation.id(), operation.task().description()));
      }
    }
    return warnings;
  }
}
