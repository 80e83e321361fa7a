package org.personalcontainers.manager.cluster.spec;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.storage.ShareList;
import org.personalcontainers.core.api.workload.SetSecretRequest;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.SharePassword;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.history.NodeYamlEditor;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.manager.workload.placement.ShareUsage;
import org.personalcontainers.manager.workload.secret.SecretUpdater;

/** Lists and changes the NAS shares in cluster.yml. */
public record ShareService(ApiContext context) {

  public ShareList list() {
    PlanningInput input = context.planningInput(context.state());
    List<ShareList.Share> all = new ArrayList<>();
    input
        .spec()
        .sharesOrNone()
        .forEach((name, config) ->
            all.add(
                new ShareList.Share(
                    name,
                    config,
                    name.path(),
                    input.shareStatuses(name),
                    ShareUsage.stacksUsing(context, name),
                    new ShareUsage(input.spec()).hasBackups(name))));
    return new ShareList(all);
  }

  public ApplySpecResult set(ShareName name, ShareList.Settings settings, RequestContext request)
      throws InterruptedException {
    Optional<String> password = settings.password().map(SharePassword::text);
    ShareSpec share;
    try {
      share =
          new ShareSpec(
              settings.url(),
              settings.user(),
              password.map(text -> secretFor(name, text)),
              settings.options());
    } catch (InvalidValueException e) {
      throw ApiException.badRequest("share " + name + ": " + e.problem(), e.remedy());
    }
    if (password.isPresent()) {
      String content =
          Base64.getEncoder().encodeToString(password.get().getBytes(StandardCharsets.UTF_8));
      new SecretUpdater(context, share.password().orElseThrow())
          .set(new SetSecretRequest(content), SecretUpdater.Precondition.NONE, request);
    }
    return apply(name, "share add", all -> SortedCopies.with(all, name, share), request);
  }

  /** A new password gets a new secret, so that the spec changes and the nodes mount again. */
  private SecretName secretFor(ShareName name, String password) {
    Optional<SecretName> current =
        Optional.ofNullable(context.state().spec().sharesOrNone().get(name))
            .flatMap(ShareSpec::password);
    return new SecretRepository(context.cluster().documents())
        .nameFor(password, current, "share." + name);
  }

  public ApplySpecResult remove(ShareName name, RequestContext request)
      throws InterruptedException {
    if (!context.state().spec().sharesOrNone().containsKey(name)) {
      throw ApiException.notFound("share \"" + name + "\" not found", ApiParameters.SHARE.remedy());
    }
    return apply(name, "share rm", all -> SortedCopies.without(all, name), request);
  }

  private ApplySpecResult apply(
      ShareName name,
      String reason,
      UnaryOperator<SortedMap<ShareName, ShareSpec>> change,
      RequestContext request)
      throws InterruptedException {
    ClusterState state = context.state();
    ClusterSpec desired =
        state.spec().toBuilder().shares(change.apply(state.spec().sharesOrNone())).build();
    String yaml = NodeYamlEditor.withSections(context.history().yaml(state), desired);
    return new SpecUpdater(context)
        .applySpec(
            new SpecUpdater.SpecUpdate(state.ledger().revision(), yaml, reason + " " + name),
            request,
            EventType.SPEC_CHANGED,
            EventSubject.Kind.SHARE.named(name));
  }
}
