package org.personalcontainers.manager.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.EventSubject;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.SecretList;
import org.personalcontainers.core.api.SetSecretRequest;
import org.personalcontainers.core.api.SetSecretResult;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.SecretName;
import org.personalcontainers.manager.stack.SecretRepository;
import org.personalcontainers.transport.http.ServerResponse;

/** Secret endpoints. No endpoint returns a secret's value. */
record SecretEndpoints(ApiContext context) {
  private static final JsonCodec<SecretList> SECRETS = JsonCodec.of(SecretList.class);
  private static final JsonCodec<SetSecretRequest> SET_REQUEST =
      JsonCodec.of(SetSecretRequest.class);
  private static final JsonCodec<SetSecretResult> CHANGE = JsonCodec.of(SetSecretResult.class);

  List<Endpoint> all() {
    return List.of(
        Endpoint.get(
            "/v1/secrets",
            SecretList.class,
            "List secrets, without their values, and the stacks that use them",
            this::secrets),
        Endpoint.post(
            "/v1/secrets/{secret}",
            SetSecretRequest.class,
            SetSecretResult.class,
            "Create or update a secret and redeploy the stacks that use it; with `?fresh=yes` the"
                + " secret must not exist yet; supports `?dry=yes`",
            this::set),
        Endpoint.post(
            "/v1/secrets/{secret}/rotation",
            SetSecretRequest.class,
            SetSecretResult.class,
            "Update an existing secret and redeploy the stacks that use it; supports `?dry=yes`",
            this::rotate),
        Endpoint.delete(
            "/v1/secrets/{secret}",
            "Remove a secret that no stack uses; supports `?dry=yes`",
            this::remove));
  }

  private ServerResponse secrets(ApiRequest apiRequest) {
    SecretUsage usage = SecretUsage.of(context, context.state());
    List<SecretList.Secret> all = new ArrayList<>();
    new SecretRepository(context.cluster().documents())
        .all()
        .forEach((name, stored) -> all.add(toSummary(name, stored, usage.of(name))));
    return ApiResponses.of(SECRETS, new SecretList(all));
  }

  private static SecretList.Secret toSummary(
      SecretName name, SecretRepository.StoredSecret stored, SecretUsage usage) {
    Optional<SecretList.Version> value =
        stored
            .record()
            .map(record -> new SecretList.Version(record.at(), record.by(), record.version()));
    return new SecretList.Secret(name, value, usage.names());
  }

  private static SecretName name(ApiRequest apiRequest) {
    try {
      return new SecretName(apiRequest.pathParameter("secret"));
    } catch (IllegalArgumentException invalid) {
      throw ApiException.badRequest(
          String.valueOf(invalid.getMessage()), "to list secrets, run: pcctl secret ls");
    }
  }

  private ServerResponse set(ApiRequest apiRequest) throws InterruptedException {
    boolean createOnly = apiRequest.query("fresh").isPresent();
    return set(
        apiRequest,
        createOnly ? SecretUpdater.Precondition.MUST_NOT_EXIST : SecretUpdater.Precondition.NONE,
        EventType.SECRET_SET,
        "set");
  }

  private ServerResponse rotate(ApiRequest apiRequest) throws InterruptedException {
    return set(
        apiRequest, SecretUpdater.Precondition.MUST_EXIST, EventType.SECRET_ROTATED, "rotated");
  }

  private ServerResponse set(
      ApiRequest apiRequest, SecretUpdater.Precondition precondition, EventType type, String action)
      throws InterruptedException {
    SecretName name = name(apiRequest);
    SetSecretResult change =
        new SecretUpdater(context, name)
            .set(apiRequest.body(SET_REQUEST), precondition, apiRequest);
    switch (change.outcome()) {
      case CHANGED ->
          recordEvent(apiRequest, type, action + " secret " + name + describeRedeploys(change));
      case UNCHANGED, DRY_RUN -> {}
    }
    return ApiResponses.of(CHANGE, change);
  }

  private static String describeRedeploys(SetSecretResult change) {
    List<String> stacks =
        change.stacks().stream()
            .map(
                updated ->
                    updated.stack() + " (" + NameListFormatter.format(updated.services()) + ")")
            .toList();
    return stacks.isEmpty() ? "" : ", updating " + String.join(", ", stacks);
  }

  private ServerResponse remove(ApiRequest apiRequest) throws InterruptedException {
    SecretName name = name(apiRequest);
    ApiContext.RunMode mode = ApiContext.runMode(apiRequest);
    new SecretUpdater(context, name).remove(mode);
    if (mode == ApiContext.RunMode.APPLY) {
      recordEvent(apiRequest, EventType.SECRET_REMOVED, "removed secret " + name);
    }
    return ServerResponse.noContent();
  }

  private void recordEvent(ApiRequest apiRequest, EventType type, String message) {
    context.recordEvent(
        apiRequest, type, EventSubject.Kind.SECRET.named(name(apiRequest)), message);
  }
}
