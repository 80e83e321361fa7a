package org.personalcontainers.manager.cluster.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.cluster.RecoveryDiagnosis;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.StorageHealth;
import org.personalcontainers.core.health.StorageRecoveryAssessment;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.ClusterTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.plan.SurvivingBricks;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.manager.cluster.join.AdmissionRevocation;
import org.personalcontainers.manager.cluster.join.ClusterCaRecords;
import org.personalcontainers.manager.cluster.membership.FormerManagers;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.agents.NodeSurvey;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.control.state.LocalStore;
import org.personalcontainers.manager.monitoring.health.OpenFindingsRecord;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.history.LineDiff;
import org.personalcontainers.manager.store.history.NodeYamlEditor;
import org.personalcontainers.manager.store.history.SpecHistory;
import org.personalcontainers.manager.workload.stack.VolumePins;
import org.personalcontainers.transport.disk.IoErrorText;

/** Diagnoses the cluster from this manager, and replaces its store after a confirmation. */
public record ClusterRecovery(ApiContext context, NodeName self, AgentConnector agents) {

  private record Findings(RecoveryDiagnosis diagnosis, RecoveredState recovered) {}

  public RecoveryDiagnosis diagnose(RequestContext request) {
    try {
      return examine(request).diagnosis();
    } catch (IOException e) {
      throw diskError(e);
    }
  }

  /** Diagnoses again, because a node may have returned since the operator confirmed. */
  public synchronized RecoveryDiagnosis.Rebuilt rebuild(
      RequestContext request, RecoveryDiagnosis.Confirmation confirmed)
      throws InterruptedException {
    if (request.caller().method() != CallerIdentity.Method.LOCAL) {
      throw ApiException.forbidden(
          "the Raft store can be rebuilt only on its own node, because the stored users may be outdated",
          "run on %s: pcctl cluster recover".formatted(self));
    }
    if (confirmed.blockingVolume().isPresent()) {
      throw ApiException.conflict(
          "the remaining brick of volume \"%s\" cannot be checked; nothing was changed"
              .formatted(confirmed.blockingVolume().get()),
          "check glusterd and the brick's disk, and run the command again; to recover without the check, add --allow-unchecked-volumes");
    }
    try {
      Findings findings = examine(request);
      if (!confirmed.covers(findings.diagnosis().confirmation())
          || confirmed.situation() == RecoveryDiagnosis.Situation.OUTDATED_STATE) {
        throw ApiException.conflict(
            "the confirmation does not match the current diagnosis; nothing was changed",
            "run the command again: pcctl cluster recover");
      }
      ClusterState state = findings.recovered().state();
      store().replace(findings.recovered().documents(store().members()));
      recordEvents(request, findings.diagnosis());
      return new RecoveryDiagnosis.Rebuilt(
          state.epoch(),
          state.ledger().revision(),
          confirmed.lostNodes().isEmpty()
              ? Optional.empty()
              : Optional.of(state.ledger().operations().all().getLast().id()));
    } catch (IOException e) {
      throw diskError(e);
    }
  }

  private void recordEvents(RequestContext request, RecoveryDiagnosis diagnosis) {
    context.recordEvent(
        request,
        EventType.CLUSTER_RECOVERED,
        EventSubject.CLUSTER,
        "rebuilt the Raft store on %s from revision %d".formatted(self, diagnosis.revision()));
    for (NodeName node : diagnosis.confirmation().lostNodes()) {
      context.recordEvent(
          request, EventType.NODE_REMOVED, EventSubject.node(node), "removed lost node " + node);
    }
  }

  private ApiException diskError(IOException cause) {
    return ApiException.unavailable(
        "cannot read or rebuild the Raft store on %s: %s".formatted(self, IoErrorText.of(cause)),
        "the old data is kept; check the disk, restart personal-containers-manager, and run the command again");
  }

  private LocalStore store() {
    return context.cluster().localStore();
  }

  private LocalStore.Copy newestCopy() throws IOException {
    return store()
        .newest()
        .orElseThrow(() ->
            ApiException.conflict(
                "cannot recover on %s: its manager has no copy of the cluster state"
                    .formatted(self),
                "run the command on another manager node, or restore /var/lib/personal-containers/manager from a backup"));
  }

  private Findings examine(RequestContext request) throws IOException {
    ClusterSpec spec = RecoveredState.stateOf(newestCopy().documents()).spec();
    SortedMap<NodeName, NodeSurvey> nodes = NodeSurvey.of(spec.nodes().values(), agents);
    // A leader can be elected during the survey. Until then, the store may serve its export as if
    // the log were complete, so the copy is read again after the leader.
    boolean hasLeader = context.leader(self).isPresent();
    LocalStore.Copy copy = newestCopy();
    ClusterState state = RecoveredState.stateOf(copy.documents());
    RecoveryCheck check = check(copy, hasLeader, nodes);
    RecoveryDiagnosis.Situation situation = check.situation();
    if (situation != RecoveryDiagnosis.Situation.OUTDATED_STATE) {
      requireUsable(copy, state);
    }
    SortedSet<NodeName> lost = new TreeSet<>();
    if (situation == RecoveryDiagnosis.Situation.QUORUM_LOST) {
      nodes.keySet().stream().filter(node -> !check.responds(node)).forEach(lost::add);
    }
    List<Fence> fences =
        Stream.concat(
                Stream.concat(Stream.of(state.fence(0)), state.supersededBy().stream()),
                nodes.values().stream().flatMap(node -> node.fence().stream()))
            .toList();
    long epoch = fences.stream().mapToLong(Fence::epoch).max().orElseThrow() + 1;
    RecoveredState recovered =
        new RecoveredState(copy.documents(), self, lost, epoch, context.attribution(request));
    RecoveryLosses losses = new RecoveryLosses(copy, state, check, lost);
    List<RecoveryDiagnosis.NodeOutcome> outcomes =
        state.spec().nodes().values().stream()
            .map(node ->
                new RecoveryDiagnosis.NodeOutcome(
                    node.name(),
                    node.address(),
                    check.managers().contains(node.name()),
                    check.responds(node.name()),
                    lost.contains(node.name())))
            .toList();
    return new Findings(
        new RecoveryDiagnosis(
            state.spec().cluster(),
            situation,
            self,
            state.ledger().revision(),
            fences.stream().mapToLong(Fence::revision).max().orElseThrow(),
            copy.export().filter(_ -> check.logLost()).map(Path::toString),
            outcomes,
            recovered.specDiff(),
            losses.volumes(),
            losses.warnings(situation)),
        recovered);
  }

  private RecoveryCheck check(
      LocalStore.Copy copy, boolean hasLeader, SortedMap<NodeName, NodeSurvey> nodes)
      throws IOException {
    ClusterAccess cluster = context.cluster();
    SortedSet<NodeName> managers = new TreeSet<>(cluster.raftMembers());
    if (managers.isEmpty() || cluster.hasDamagedLog()) {
      store().members().forEach(member -> managers.add(member.node()));
    }
    managers.add(self);
    return new RecoveryCheck(
        self,
        copy.version(),
        hasLeader,
        cluster.state().flatMap(ClusterState::supersededBy).isPresent(),
        cluster.hasDamagedLog(),
        cluster.hasDamagedLog() && copy.export().isPresent(),
        managers,
        cluster.peers().connected(),
        nodes);
  }

  private void requireUsable(LocalStore.Copy copy, ClusterState state) {
    if (!state.spec().nodes().containsKey(self)) {
      throw ApiException.conflict(
          "cannot recover on %s: it is not in cluster.yml".formatted(self),
          "run the command on another manager node");
    }
    if (ClusterCaRecords.clusterCa(copy.documents().all()).isEmpty()) {
      throw ApiException.conflict(
          "cannot recover on %s: the cluster CA is missing from its data, or cannot be decrypted"
              .formatted(self),
          "restore /var/lib/personal-containers/manager/vault.json from a backup and restart the manager, or stop this manager and run the command on another one");
    }
  }

  /** Lists what a recovery loses, so that the operator sees it before confirming. */
  record RecoveryLosses(
      LocalStore.Copy copy, ClusterState state, RecoveryCheck check, SortedSet<NodeName> lost) {
    List<StorageRecoveryAssessment> volumes() {
      SortedMap<NodeName, Observation> observations = new TreeMap<>();
      Map<NodeName, StorageHealth> health = new TreeMap<>();
      check
          .nodes()
          .forEach((node, survey) -> {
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
              .filter(node ->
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
        warnings.add(
            "the stored document \"%s\" is missing or corrupt, and is lost".formatted(name));
      }
      for (var entry : state.ledger().volumes().entrySet()) {
        var name = entry.getKey();
        var volume = entry.getValue();
        if (volume instanceof VolumeRecord.Local local) {
          local.created().keySet().stream()
              .filter(lost::contains)
              .forEach(node ->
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

  /**
   * The content of the store after a recovery.
   *
   * @param before the documents that the cluster continues from
   * @param self the node that becomes the only Raft member
   * @param epoch higher than every epoch that is known
   */
  record RecoveredState(
      DocumentSet before,
      NodeName self,
      SortedSet<NodeName> lost,
      long epoch,
      Attribution attribution) {
    static ClusterState stateOf(DocumentSet documents) {
      return ClusterStateDocument.read(stateDocument(documents));
    }

    private static StoredDocument stateDocument(DocumentSet documents) {
      return Objects.requireNonNull(documents.all().get(ClusterStateDocument.NAME));
    }

    String specDiff() {
      return lost.isEmpty() ? "" : LineDiff.of(history().yaml(stateOf(before)), yaml());
    }

    private SpecHistory history() {
      return new SpecHistory(before.all());
    }

    private String yaml() {
      ClusterState old = stateOf(before);
      return NodeYamlEditor.remove(history().yaml(old), reducedSpec(old.spec(), lost), lost);
    }

    ClusterState state() {
      ClusterState old = stateOf(before);
      var next = new ClusterState(epoch, old.spec(), old.ledger(), Optional.empty(), old.desired());
      if (lost.isEmpty()) {
        return next;
      }
      next = next.withSpec(SpecUpdater.parseSpec(yaml()));
      for (NodeName node : lost) {
        next = next.withoutNode(node);
      }
      return next.with(next.ledger().with(operations(next)));
    }

    /** The other operations were planned for nodes and bricks that no longer exist. */
    private Operations operations(ClusterState next) {
      long revision = next.ledger().revision();
      Operations operations = next.ledger().operations();
      for (Operation running : operations.running()) {
        operations =
            operations.with(
                running.finished(
                    Operation.State.FAILED,
                    Optional.of("the cluster was recovered while it was running"),
                    revision));
      }
      List<NodeName> survivors =
          Stream.concat(Stream.of(self), next.spec().nodes().keySet().stream()).distinct().toList();
      var task = new ClusterTask.RecoverCluster(survivors, lost);
      return operations.withStarted(task, attribution.by(), revision).stamped(attribution.at());
    }

    /** Returns all documents of the new store, which replaces a Raft group with these members. */
    DocumentSet documents(Set<MemberId> formerMembers) {
      long index =
          before.all().values().stream().mapToLong(StoredDocument::revision).max().orElseThrow()
              + 1;
      ClusterState next = state();
      List<DocumentWrite> writes = new ArrayList<>();
      writes.add(ClusterStateDocument.write(next, stateDocument(before).revision()));
      if (!lost.isEmpty()) {
        RevisionList.Entry entry =
            new RevisionList.Entry(
                next.ledger().revision(),
                attribution.at(),
                attribution.by(),
                "recover without " + NameListFormatter.format(lost));
        writes.addAll(history().writes(stateOf(before), entry, yaml()));
      }
      DocumentSet result = before.overwrite(index, writes);
      for (NodeName node : lost) {
        result = result.overwrite(index, AdmissionRevocation.writes(result.all(), node));
      }
      return FormerManagers.dismiss(result, formerMembers, self, index);
    }

    /**
     * Derives a valid spec for the nodes that remain. A list that names a lost node falls back to
     * its default. The storage driver is kept.
     */
    private static ClusterSpec reducedSpec(ClusterSpec spec, Set<NodeName> lost) {
      ClusterSpec reduced = spec.withoutNodes(lost);
      TreeMap<VolumeName, VolumeSpec> volumes = new TreeMap<>(spec.storage().volumes());
      volumes.replaceAll((_, volume) -> without(volume, lost, reduced.nodes().size()));
      return reduced.toBuilder()
          .storage(spec.storage().with(spec.storage().driver(), volumes))
          .build();
    }

    private static VolumeSpec without(VolumeSpec volume, Set<NodeName> lost, int remaining) {
      int bricks = volume.replicas() + (volume.arbiter().isPresent() ? 1 : 0);
      if (bricks <= remaining
          && Collections.disjoint(volume.nodes(), lost)
          && volume.arbiter().filter(lost::contains).isEmpty()) {
        return volume;
      }
      int highestOdd = remaining % 2 == 1 ? remaining : remaining - 1;
      return volume.toBuilder()
          .replicas(Math.min(bricks, highestOdd))
          .arbiter(Optional.empty())
          .nodes(List.of())
          .build();
    }
  }
}
