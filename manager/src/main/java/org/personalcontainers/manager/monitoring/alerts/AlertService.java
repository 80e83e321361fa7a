package org.personalcontainers.manager.monitoring.alerts;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.monitoring.AlertList;
import org.personalcontainers.core.api.monitoring.AlertList.Destination;
import org.personalcontainers.core.api.monitoring.AlertList.Mute;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.spec.AlertsSpec;
import org.personalcontainers.core.spec.AlertsSpec.Channel;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.monitoring.health.check.AlertFailure;
import org.personalcontainers.manager.store.secret.SecretRepository;

/** Lists, tests and mutes alerts. No result contains a credential or the path of a URL. */
public record AlertService(ApiContext context) {
  private static final Duration MAX_MUTE = Duration.ofDays(365);

  public AlertList list() {
    List<Destination> channels = new ArrayList<>();
    Optional<AlertsSpec> alerts = context.state().spec().alerts();
    for (Channel channel : alerts.map(AlertsSpec::channels).orElse(List.of())) {
      AlertsSpec spec = alerts.orElseThrow();
      channels.add(
          destination(
              spec, channel, AlertFailure.find(spec, channel, context.cluster().documents())));
    }
    return new AlertList(
        channels, repository().sent(), repository().mutes(context.clock().instant()));
  }

  private static Destination destination(AlertsSpec spec, Channel channel, Optional<String> error) {
    Object target =
        switch (channel) {
          case NTFY -> spec.ntfy().orElseThrow().url();
          case EMAIL -> spec.email().orElseThrow().server();
          case WEBHOOK -> spec.webhook().orElseThrow().url();
          case HEARTBEAT -> spec.heartbeat().orElseThrow();
        };
    return new Destination(channel, target.toString(), error);
  }

  /** Tests all channels at once. A success ends the channel's ALERT_DELIVERY_FAILED finding. */
  public AlertList.TestResult test(RequestContext request) {
    ClusterSpec cluster = context.state().spec();
    AlertsSpec spec =
        cluster
            .alerts()
            .filter(alerts -> !alerts.channels().isEmpty())
            .orElseThrow(() ->
                ApiException.conflict(
                    "no alert channel is configured",
                    "add one under alerts: with pcctl cluster edit, or on the overview of the web UI; see docs/guides/alerts.md"));
    if (request.isDryRun()) {
      return new AlertList.TestResult(
          spec.channels().stream().map(it -> destination(spec, it, Optional.empty())).toList());
    }
    AlertNotification message =
        AlertNotification.test(cluster.cluster(), context.clock().instant());
    List<CompletableFuture<Destination>> deliveries =
        spec.channels().stream()
            .map(channel ->
                CompletableFuture.supplyAsync(
                    () -> test(spec, channel, message), Thread::startVirtualThread))
            .toList();
    context.recordEvent(
        request, EventType.ALERT_TESTED, EventSubject.CLUSTER, "tested the alert channels");
    return new AlertList.TestResult(deliveries.stream().map(CompletableFuture::join).toList());
  }

  private Destination test(AlertsSpec spec, Channel channel, AlertNotification message) {
    SecretRepository secrets = new SecretRepository(context.cluster().documents());
    Optional<String> error = new AlertSender().send(spec, channel, message, secrets);
    if (error.isEmpty()) {
      repository()
          .deleteFailure(channel)
          .ifPresent(write -> context.cluster().write(List.of(write)));
    }
    return destination(spec, channel, error);
  }

  public Mute mute(FindingCode code, AlertList.MuteRequest body, RequestContext request) {
    context.state();
    if (body.durationSeconds() < 1 || body.durationSeconds() > MAX_MUTE.toSeconds()) {
      throw ApiException.badRequest(
          "a mute must last between 1 second and 365 days", "use a duration such as 2h or 7d");
    }
    Instant until =
        context
            .clock()
            .instant()
            .plusSeconds(body.durationSeconds())
            .truncatedTo(ChronoUnit.SECONDS);
    Mute mute = new Mute(code, until, request.actor());
    replaceMute(
        code, List.of(mute), request, EventType.ALERT_MUTED, "muted " + code + " until " + until);
    return mute;
  }

  public void unmute(FindingCode code, RequestContext request) {
    if (list().mutes().stream().noneMatch(mute -> mute.code() == code)) {
      throw ApiException.notFound(code + " is not muted", "to list mutes, run: pcctl alert ls");
    }
    replaceMute(code, List.of(), request, EventType.ALERT_UNMUTED, "unmuted " + code);
  }

  private void replaceMute(
      FindingCode code, List<Mute> added, RequestContext request, EventType type, String message) {
    if (!request.isDryRun()) {
      AlertRepository stored = repository();
      List<Mute> mutes = new ArrayList<>(stored.mutes(context.clock().instant()));
      mutes.removeIf(mute -> mute.code() == code);
      mutes.addAll(added);
      context.write(stored.writeMutes(mutes));
      context.recordEvent(request, type, EventSubject.Kind.ALERT.named(code), message);
    }
  }

  private AlertRepository repository() {
    return new AlertRepository(context.cluster().documents());
  }
}
