package org.personalcontainers.manager.api;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.personalcontainers.core.acme.AddressUpdate;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.spec.JoinKeyId;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.ClusterCaRecords;
import org.personalcontainers.manager.cluster.join.JoinKeyRepository;
import org.personalcontainers.manager.cluster.join.NodeAdmission;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.reconciler.ReconcileTracer;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.monitoring.health.HealthMonitor;
import org.personalcontainers.manager.monitoring.usage.UsageMonitor;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.transport.identity.KeyFingerprint;

/** Adapts node admission and the join key repository to the API's interfaces. */
public final class ApiWiring {
  private ApiWiring() {}

  /** Returns the API dependencies of a production manager. */
  public static ManagerApi.Dependencies of(
      NodeName self,
      ClusterAccess cluster,
      NodeAdmission admission,
      JoinKeyRepository repository,
      AgentConnector agents,
      EventLog eventLog,
      UsageMonitor usage,
      Supplier<Optional<HealthMonitor>> health,
      ReconcileTracer tracer,
      Function<AddressUpdate, AddressUpdate.Result> dns,
      InstantSource clock) {
    return new ManagerApi.Dependencies(
        self,
        cluster,
        new AdmissionsAdapter(admission),
        new JoinKeysAdapter(repository),
        () -> ClusterCaRecords.clusterCa(cluster.documents()),
        agents,
        eventLog,
        usage,
        health,
        tracer,
        dns,
        clock);
  }

  private record AdmissionsAdapter(NodeAdmission admission) implements Admissions {
    @Override
    public List<NodeList.PendingNode> pending() {
      return admission.pending();
    }

    @Override
    public Result admit(NodeName node, Optional<KeyFingerprint> expectedKey, String actor)
        throws InterruptedException {
      return convert(admission.admit(node, expectedKey, actor));
    }

    @Override
    public Result replace(NodeName node, Optional<KeyFingerprint> expectedKey, String actor)
        throws InterruptedException {
      return convert(admission.replace(node, expectedKey, actor));
    }

    private static Result convert(NodeAdmission.Result result) {
      return switch (result) {
        case NodeAdmission.Result.Done done -> new Result.Admitted();
        case NodeAdmission.Result.NoJoinRequest none -> new Result.NoJoinRequest();
        case NodeAdmission.Result.Rejected(String message, String remedy) ->
            new Result.Rejected(message, remedy);
        case NodeAdmission.Result.Unknown(String reason) -> new Result.Unknown(reason);
      };
    }
  }

  private record JoinKeysAdapter(JoinKeyRepository repository) implements JoinKeyService {
    @Override
    public JoinKeyList list() {
      return new JoinKeyList(repository.list().stream().map(JoinKeysAdapter::key).toList());
    }

    private static JoinKeyList.Key key(JoinKeyRepository.Summary summary) {
      return new JoinKeyList.Key(
          summary.id(),
          summary.state(),
          summary.remaining().map(Duration::toSeconds),
          summary.uses());
    }

    @Override
    public CreateResult create(JoinKeyList.CreateRequest request, String actor) {
      return switch (repository.create(request)) {
        case JoinKeyRepository.CreateResult.Created(var key, JoinKeyRepository.Summary info) ->
            new CreateResult.Created(new JoinKeyList.Created(key(info), key.reveal()));
        case JoinKeyRepository.CreateResult.LimitReached(int limit) ->
            new CreateResult.LimitReached(limit);
        case JoinKeyRepository.CreateResult.Unavailable(String reason) ->
            new CreateResult.Unavailable(reason);
      };
    }

    @Override
    public RevokeResult revoke(JoinKeyId key, String actor) {
      return switch (repository.revoke(key)) {
        case JoinKeyRepository.RevokeResult.Done done -> new RevokeResult.Done();
        case JoinKeyRepository.RevokeResult.NoSuchKey none -> new RevokeResult.NoSuchKey();
        case JoinKeyRepository.RevokeResult.Unavailable(String reason) ->
            new RevokeResult.Unavailable(reason);
      };
    }
  }
}
