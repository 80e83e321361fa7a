package org.personalcontainers.manager.api;

import java.util.List;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.spec.JoinKeyId;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;

/** Endpoints for the join keys used in join.yml. */
record JoinKeyEndpoints(ApiContext context, JoinKeyService joinKeys) {

  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(ClusterApi.LIST_JOIN_KEYS, this::keys),
        ApiRoute.of(ClusterApi.CREATE_JOIN_KEY, this::create),
        ApiRoute.of(ClusterApi.REVOKE_JOIN_KEY, this::revoke));
  }

  private JoinKeyList keys(ApiRequest apiRequest) {
    context.state();
    return joinKeys.list();
  }

  private JoinKeyList.Created create(ApiRequest apiRequest, JoinKeyList.CreateRequest request)
      throws InterruptedException {
    context.state();
    return switch (joinKeys.create(request, apiRequest.actor())) {
      case JoinKeyService.CreateResult.Created(JoinKeyList.Created key) -> {
        recordEvent(apiRequest, EventType.JOIN_KEY_CREATED, key.info().id(), "created");
        yield key;
      }
      case JoinKeyService.CreateResult.LimitReached(int limit) ->
          throw ApiException.conflict(
              "too many valid join keys (the limit is " + limit + ")",
              "revoke one first; to list join keys, run: pcctl cluster key ls");
      case JoinKeyService.CreateResult.Unavailable(String reason) ->
          throw ApiException.unavailable(reason, "try again");
    };
  }

  private NoBody revoke(ApiRequest apiRequest) throws InterruptedException {
    context.state();
    JoinKeyId key = apiRequest.path(ApiParameters.JOIN_KEY);
    return switch (joinKeys.revoke(key, apiRequest.actor())) {
      case JoinKeyService.RevokeResult.Done done -> {
        recordEvent(apiRequest, EventType.JOIN_KEY_REVOKED, key, "revoked");
        yield NoBody.INSTANCE;
      }
      case JoinKeyService.RevokeResult.NoSuchKey none ->
          throw ApiException.notFound(
              "join key \"" + key + "\" not found", "to list join keys, run: pcctl cluster key ls");
      case JoinKeyService.RevokeResult.Unavailable(String reason) ->
          throw ApiException.unavailable(reason, "try again");
    };
  }

  private void recordEvent(ApiRequest apiRequest, EventType type, JoinKeyId key, String verb) {
    context.recordEvent(
        apiRequest, type, EventSubject.Kind.JOIN_KEY.named(key), verb + " join key " + key);
  }
}
