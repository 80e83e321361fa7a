package org.personalcontainers.manager.api;

import java.util.List;
import org.personalcontainers.core.api.EventSubject;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.JoinKeyList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.JoinKeyId;
import org.personalcontainers.transport.http.ServerResponse;

/** Endpoints for the join keys used in join.yml. */
record JoinKeyEndpoints(ApiContext context, JoinKeyService joinKeys) {
  private static final JsonCodec<JoinKeyList> KEYS = JsonCodec.of(JoinKeyList.class);
  private static final JsonCodec<JoinKeyList.CreateRequest> REQUEST =
      JsonCodec.of(JoinKeyList.CreateRequest.class);
  private static final JsonCodec<JoinKeyList.Created> CREATED =
      JsonCodec.of(JoinKeyList.Created.class);

  List<Endpoint> all() {
    return List.of(
        Endpoint.get(
            "/v1/keys", JoinKeyList.class, "List join keys, without their secrets", this::keys),
        Endpoint.post(
            "/v1/keys",
            JoinKeyList.CreateRequest.class,
            JoinKeyList.Created.class,
            "Create a join key; the secret is returned only once",
            this::create),
        Endpoint.delete(
            "/v1/keys/{key}",
            "Revoke a join key; nodes that have already joined are not affected",
            this::revoke));
  }

  private ServerResponse keys(ApiRequest apiRequest) {
    context.state();
    return ApiResponses.of(KEYS, joinKeys.list());
  }

  private ServerResponse create(ApiRequest apiRequest) throws InterruptedException {
    context.state();
    return switch (joinKeys.create(apiRequest.body(REQUEST), apiRequest.actor())) {
      case JoinKeyService.CreateResult.Created(JoinKeyList.Created key) -> {
        recordEvent(apiRequest, EventType.JOIN_KEY_CREATED, key.info().id(), "created");
        yield ApiResponses.of(CREATED, key);
      }
      case JoinKeyService.CreateResult.LimitReached(int limit) ->
          throw ApiException.conflict(
              "too many valid join keys (the limit is " + limit + ")",
              "revoke one first; to list join keys, run: pcctl cluster key ls");
      case JoinKeyService.CreateResult.Unavailable(String reason) ->
          throw ApiException.unavailable(reason, "try again");
    };
  }

  private ServerResponse revoke(ApiRequest apiRequest) throws InterruptedException {
    context.state();
    JoinKeyId key = id(apiRequest.pathParameter("key"));
    return switch (joinKeys.revoke(key, apiRequest.actor())) {
      case JoinKeyService.RevokeResult.Done done -> {
        recordEvent(apiRequest, EventType.JOIN_KEY_REVOKED, key, "revoked");
        yield ServerResponse.noContent();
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

  private static JoinKeyId id(String text) {
    try {
      return new JoinKeyId(text);
    } catch (IllegalArgumentException invalid) {
      throw ApiException.badRequest(
          String.valueOf(invalid.getMessage()), "to list join keys, run: pcctl cluster key ls");
    }
  }
}
