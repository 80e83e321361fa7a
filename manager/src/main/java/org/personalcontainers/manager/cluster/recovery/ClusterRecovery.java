package org.personalcontainers.manager.cluster.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.api.CallerIdentity;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.RecoveryDiagnosis;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.manager.cluster.join.ClusterCaRecords;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.agents.NodeSurvey;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.control.state.LocalStore;
import org.personalcontainers.transport.disk.IoErrorText;

/** Diagnoses the cluster from this manager, and replaces its store after a confirmation. */
public final class ClusterRecovery {
  private final ApiContext context;
  private final NodeName self;
  private final AgentConnector agents;

  private record Findings(RecoveryDiagnosis diagnosis, RecoveredState recovered) {}

  public ClusterRecovery(ApiContext context, NodeName self, AgentConnector agents) {
    this.context = context;
    this.self = self;
    this.agents = agents;
  }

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

  private Findings examine(RequestContext request) throws IOException {
    LocalStore.Copy copy =
        store()
            .newest()
            .orElseThrow(
                () ->
                    ApiException.conflict(
                        "cannot recover on %s: its manager has no copy of the cluster state"
                            .formatted(self),
                        "run the command on another manager node, or restore /var/lib/personal-containers/manager from a backup"));
    ClusterState state = RecoveredState.stateOf(copy.documents());
    SortedMap<NodeName, NodeSurvey> nodes = NodeSurvey.of(state.spec().nodes().values(), agents);
    RecoveryCheck check = check(copy, nodes);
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
            .map(
                node ->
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

  private RecoveryCheck check(LocalStore.Copy copy, SortedMap<NodeName, NodeSurvey> nodes)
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
        context.leader(self).isPresent(),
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
}
