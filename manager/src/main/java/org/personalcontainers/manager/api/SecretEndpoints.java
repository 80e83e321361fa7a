package org.personalcontainers.manager.api;

import static org.personalcontainers.core.api.ApiParameters.SECRET;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.SecretApi;
import org.personalcontainers.core.api.workload.SecretList;
import org.personalcontainers.core.api.workload.SetSecretRequest;
import org.personalcontainers.core.api.workload.SetSecretResult;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.manager.workload.secret.SecretUpdater;
import org.personalcontainers.manager.workload.secret.SecretUsage;

/** Secret endpoints. No endpoint returns a secret's value. */
record SecretEndpoints(ApiContext context) {

  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(SecretApi.LIST_SECRETS, this::secrets),
        ApiRoute.of(SecretApi.SET_SECRET, this::set),
        ApiRoute.of(SecretApi.ROTATE_SECRET, this::rotate),
        ApiRoute.of(SecretApi.REMOVE_SECRET, this::remove));
  }

  private SecretList secrets(ApiRequest apiRequest) {
    SecretUsage usage = SecretUsage.of(context, context.state());
    List<SecretList.Secret> all = new ArrayList<>();
    new SecretRepository(context.cluster().documents())
        .all()
        .forEach((name, stored) -> all.add(toSummary(name, stored, usage.of(name))));
    return new SecretList(all);
  }

  private static SecretList.Secret toSummary(
      SecretName name, SecretRepository.StoredSecret stored, SecretUsage usage) {
    Optional<SecretList.Version> value =
        stored
            .record()
            .map(record -> new SecretList.Version(record.at(), record.by(), record.version()));
    return new SecretList.Secret(name, value, usage.names());
  }

  private SetSecretResult set(ApiRequest apiRequest, SetSecretRequest request)
      throws InterruptedException {
    boolean createOnly = apiRequest.isSet(ApiParameters.CREATE_ONLY);
    return update(
        apiRequest,
        request,
        createOnly ? SecretUpdater.Precondition.MUST_NOT_EXIST : SecretUpdater.Precondition.NONE,
        EventType.SECRET_SET,
        "set");
  }

  private SetSecretResult rotate(ApiRequest apiRequest, SetSecretRequest request)
      throws InterruptedException {
    return update(
        apiRequest,
        request,
        SecretUpdater.Precondition.MUST_EXIST,
        EventType.SECRET_ROTATED,
        "rotated");
  }

  private SetSecretResult update(
      ApiRequest apiRequest,
      SetSecretRequest request,
      SecretUpdater.Precondition precondition,
      EventType type,
      String action)
      throws InterruptedException {
    SecretName name = apiRequest.path(SECRET);
    SetSecretResult change =
        new SecretUpdater(context, name).set(request, precondition, apiRequest);
    switch (change.outcome()) {
      case CHANGED ->
          recordEvent(apiRequest, type, action + " secret " + name + describeRedeploys(change));
      case UNCHANGED, DRY_RUN -> {}
    }
    return change;
  }

  private static String describeRedeploys(SetSecretResult change) {
    List<String> stacks =
        change.stacks().stream()
            .map(updated ->
                updated.stack() + " (" + NameListFormatter.format(updated.services()) + ")")
            .toList();
    return stacks.isEmpty() ? "" : ", updating " + String.join(", ", stacks);
  }

  private NoBody remove(ApiRequest apiRequest) throws InterruptedException {
    SecretName name = apiRequest.path(SECRET);
    new SecretUpdater(context, name).remove(apiRequest);
    if (!apiRequest.isDryRun()) {
      recordEvent(apiRequest, EventType.SECRET_REMOVED, "removed secret " + name);
    }
    return NoBody.INSTANCE;
  }

  private void recordEvent(ApiRequest apiRequest, EventType type, String message) {
    context.recordEvent(
        apiRequest, type, EventSubject.Kind.SECRET.named(apiRequest.path(SECRET)), message);
  }
}
