package org.personalcontainers.manager.monitoring.alerts;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.monitoring.AlertList;
import org.personalcontainers.core.api.monitoring.AlertList.Alert;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.spec.AlertsSpec;
import org.personalcontainers.core.spec.AlertsSpec.Channel;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.monitoring.health.HealthListener;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.transport.disk.DurableFile;
import org.personalcontainers.transport.disk.IoErrorText;

/**
 * Sends one notification when a finding has lasted the grace period, and one when it is resolved.
 * The leader stores what it has sent in Raft. Without quorum, one manager reports that, stores it
 * in a local file, and later sends the resolution, whatever its role is then. There is no queue:
 * each pass sends the difference between the findings and what a channel has received.
 */
public final class AlertController implements HealthListener, AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  /** With one report every 10 to 15 s, this results in about one call per minute. */
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(50);

  /** A finding that returns within a third of the grace period, up to this, is the same alert. */
  private static final Duration RESOLVE_DELAY = Duration.ofMinutes(1);

  /** The time that a new leader gets to detect the findings of the previous one again. */
  private static final Duration TAKEOVER_DELAY = Duration.ofMinutes(2);

  private static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(10);
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(5);
  private static final int FAILURES_BEFORE_FINDING = 3;

  private final ApiContext context;
  private final NodeName self;
  private final DurableFile quorumFile;
  private final AlertSender sender;
  private final Consumer<String> log;
  private final AtomicReference<Optional<Runnable>> latest =
      new AtomicReference<>(Optional.empty());
  private final PeriodicTask task;
  private final Map<Channel, Backoff> backoffs = new EnumMap<>(Channel.class);
  private final AlertTracker quorumAlerts;
  private AlertTracker leaderAlerts = new AlertTracker(List.of(), Instant.EPOCH);
  private long leaderTerm = -1;

  private record Backoff(int failures, Instant nextAttempt) {}

  public AlertController(ApiContext context, NodeName self, Path quorumFile, Consumer<String> log) {
    this.context = context;
    this.self = self;
    this.quorumFile = new DurableFile(quorumFile);
    this.sender = new AlertSender();
    this.log = log;
    this.task = new PeriodicTask("send alerts", POLL_INTERVAL, log);
    this.quorumAlerts = new AlertTracker(readQuorumFile(), now().plus(RESOLVE_DELAY));
  }

  public void start() {
    task.repeat(POLL_INTERVAL, POLL_INTERVAL, this::runPass);
  }

  @Override
  public void onReport(HealthReport report, boolean leader) {
    latest.set(Optional.of(() -> process(report, leader)));
    task.wake();
  }

  private void runPass() {
    resolveQuorumLoss();
    latest.getAndSet(Optional.empty()).ifPresent(Runnable::run);
  }

  void process(HealthReport report, boolean leader) {
    Optional<ClusterSpec> spec = context.cluster().state().map(ClusterState::spec);
    RaftRole role = context.cluster().raftRole();
    if (spec.isPresent() && leader && role instanceof RaftRole.Leader) {
      processAsLeader(spec.get(), report, role.term());
    } else if (spec.flatMap(ClusterSpec::alerts).isPresent() && !leader && isFirstSurvivor()) {
      List<Finding> due =
          due(spec.get(), report).stream()
              .filter(finding -> finding.code() == FindingCode.QUORUM_LOST)
              .toList();
      notify(spec.get(), quorumAlerts, due, Optional.of(report.health()), this::writeQuorumFile);
    }
  }

  private void processAsLeader(ClusterSpec spec, HealthReport report, long term) {
    if (term != leaderTerm) {
      leaderAlerts = new AlertTracker(repository().sent(), now().plus(TAKEOVER_DELAY));
      leaderTerm = term;
    }
    List<Channel> channels = channels(spec);
    leaderAlerts.retain(channels);
    Stream.of(Channel.values()).filter(it -> !channels.contains(it)).forEach(this::clearFailure);
    storeSent();
    if (channels.isEmpty()) {
      return;
    }
    leaderAlerts.extend(alert -> isOpen(alert, report), expiry(spec));
    notify(spec, leaderAlerts, due(spec, report), Optional.of(report.health()), this::storeSent);
    if (channels.contains(Channel.HEARTBEAT)
        && !spec.isPaused()
        && report.health() != HealthState.CRITICAL) {
      deliver(spec, Channel.HEARTBEAT, AlertNotification.test(spec.cluster(), now()));
    }
  }

  /** A problem that has become worse, or that its cause hides, is not resolved. */
  private static boolean isOpen(Alert alert, HealthReport report) {
    return report.findings().stream()
        .filter(finding -> finding.severity() != Severity.INFO)
        .filter(finding -> finding.subject().equals(alert.subject()))
        .anyMatch(finding -> finding.code() == alert.code() || canHide(finding, alert));
  }

  /** When a node is reachable again, its old problems return as new findings. */
  private static boolean canHide(Finding finding, Alert alert) {
    return finding.code() == FindingCode.NODE_UNREACHABLE
        || (alert.code() != FindingCode.NODE_UNREACHABLE && finding.since().isAfter(alert.since()));
  }

  /** Managers that can still reach each other agree on the first by name. */
  private boolean isFirstSurvivor() {
    Set<NodeName> members = context.cluster().raftMembers();
    return context.cluster().peers().connected().stream()
        .noneMatch(peer -> members.contains(peer) && peer.compareTo(self) < 0);
  }

  void resolveQuorumLoss() {
    if (quorumAlerts.sent().isEmpty()) {
      return;
    }
    Optional<ClusterSpec> spec = context.cluster().state().map(ClusterState::spec);
    if (context.cluster().raftRole() instanceof RaftRole.NoLeader || spec.isEmpty()) {
      quorumAlerts.extend(_ -> true, spec.map(this::expiry).orElse(now().plus(RESOLVE_DELAY)));
      return;
    }
    quorumAlerts.retain(channels(spec.get()));
    notify(spec.get(), quorumAlerts, List.of(), Optional.empty(), this::writeQuorumFile);
    if (quorumAlerts.sent().isEmpty()) {
      writeQuorumFile();
    }
  }

  /** Returns the findings that still exist, are severe and old enough, and are not muted. */
  private List<Finding> due(ClusterSpec spec, HealthReport report) {
    AlertsSpec alerts = spec.alerts().orElseThrow();
    Severity minimum =
        switch (alerts.severity()) {
          case WARNING -> Severity.WARNING;
          case CRITICAL -> Severity.CRITICAL;
        };
    List<FindingCode> muted = repository().mutes(now()).stream().map(AlertList.Mute::code).toList();
    return report.findings().stream()
        .filter(Finding::confirmed)
        .filter(finding -> finding.severity().compareTo(minimum) >= 0)
        .filter(finding -> !finding.since().plus(alerts.grace()).isAfter(report.time()))
        .filter(finding -> !muted.contains(finding.code()))
        .toList();
  }

  private void notify(
      ClusterSpec spec,
      AlertTracker tracker,
      List<Finding> due,
      Optional<HealthState> health,
      Runnable save) {
    // Slow deliveries must not let an alert expire for the channels that follow.
    Instant start = now();
    for (Channel channel : channels(spec)) {
      List<Finding> firing = tracker.unsent(channel, due);
      List<Alert> resolved = tracker.resolved(channel, start);
      if (channel == Channel.HEARTBEAT || (firing.isEmpty() && resolved.isEmpty())) {
        continue;
      }
      var message = AlertNotification.of(spec.cluster(), now(), health, firing, resolved);
      if (deliver(spec, channel, message)) {
        tracker.onDelivered(channel, message, expiry(spec));
        save.run();
        record(
            EventType.ALERT_SENT,
            channel,
            "sent \"" + message.title() + "\" to " + channel.label());
      }
    }
  }

  /** Returns false if the delivery failed, or if it is too early for the next attempt. */
  private boolean deliver(ClusterSpec spec, Channel channel, AlertNotification message) {
    Backoff backoff = backoffs.getOrDefault(channel, new Backoff(0, Instant.EPOCH));
    if (now().isBefore(backoff.nextAttempt())) {
      return false;
    }
    SecretRepository secrets = new SecretRepository(context.cluster().documents());
    Optional<String> error = sender.send(spec.alerts().orElseThrow(), channel, message, secrets);
    int failures = error.isEmpty() ? 0 : backoff.failures() + 1;
    backoffs.put(channel, new Backoff(failures, now().plus(delay(channel, failures))));
    if (error.isEmpty()) {
      clearFailure(channel);
    } else if (failures == 1) {
      record(
          EventType.ALERT_NOT_DELIVERED,
          channel,
          "cannot deliver to " + channel.label() + ", retrying: " + error.get());
    } else if (failures >= FAILURES_BEFORE_FINDING) {
      context.cluster().write(List.of(repository().writeFailure(channel, error.get())));
    }
    return error.isEmpty();
  }

  private static Duration delay(Channel channel, int failures) {
    if (channel == Channel.HEARTBEAT) {
      return HEARTBEAT_INTERVAL;
    }
    return failures == 0
        ? Duration.ZERO
        : shorter(
            FIRST_RETRY_DELAY.multipliedBy(1L << Math.min(failures - 1, 10)), MAX_RETRY_DELAY);
  }

  private Instant expiry(ClusterSpec spec) {
    Duration grace = spec.alerts().map(AlertsSpec::grace).orElse(Duration.ZERO);
    // The extra second keeps an open alert from expiring at once if there is no grace period.
    return now().plus(shorter(RESOLVE_DELAY, grace.dividedBy(3))).plusSeconds(1);
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  private static List<Channel> channels(ClusterSpec spec) {
    return spec.alerts().map(AlertsSpec::channels).orElse(List.of());
  }

  private void clearFailure(Channel channel) {
    repository().deleteFailure(channel).ifPresent(write -> context.cluster().write(List.of(write)));
  }

  /** If the write fails, this leader still knows what it has sent, and the next pass retries. */
  private void storeSent() {
    AlertRepository stored = repository();
    if (!stored.sent().equals(leaderAlerts.sent())) {
      context.cluster().write(List.of(stored.writeSent(leaderAlerts.sent())));
    }
  }

  private List<Alert> readQuorumFile() {
    try {
      return quorumFile
          .read()
          .map(bytes -> AlertRepository.SENT_CODEC.read(bytes).alerts())
          .orElse(List.of());
    } catch (IOException | DecodeException e) {
      log.accept("ignoring " + quorumFile.path() + ": " + e.getMessage());
      return List.of();
    }
  }

  private void writeQuorumFile() {
    try {
      quorumFile.write(
          AlertRepository.SENT_CODEC.write(new AlertRepository.SentAlerts(quorumAlerts.sent())));
    } catch (IOException e) {
      log.accept("cannot write " + quorumFile.path() + ": " + IoErrorText.of(e));
    }
  }

  private void record(EventType type, Channel channel, String message) {
    context.eventLog().record(type, EventSubject.Kind.ALERT.named(channel.label()), message);
  }

  private AlertRepository repository() {
    return new AlertRepository(context.cluster().documents());
  }

  private Instant now() {
    return context.clock().instant();
  }

  @Override
  public void close() {
    task.close();
  }

  /** Tracks what each channel has been sent, and works out what it must be sent next. */
  private static final class AlertTracker {
    /** The limit for one notification. The next one contains the rest. */
    private static final int MAX_ITEMS = 50;

    /** The unresolved alerts, and the time after which each counts as resolved. */
    private final Map<Alert, Instant> expiries = new LinkedHashMap<>();

    AlertTracker(List<Alert> sent, Instant expiry) {
      sent.forEach(alert -> expiries.put(alert, expiry));
    }

    static boolean isAbout(Alert alert, Finding finding) {
      return alert.code() == finding.code() && alert.subject().equals(finding.subject());
    }

    List<Alert> sent() {
      return List.copyOf(expiries.keySet());
    }

    /** Postpones the resolution of the alerts whose problem still exists. */
    void extend(Predicate<Alert> isOpen, Instant expiry) {
      expiries.replaceAll((alert, old) -> isOpen.test(alert) ? expiry : old);
    }

    void retain(List<Channel> channels) {
      expiries.keySet().removeIf(alert -> !channels.contains(alert.channel()));
    }

    /** Returns the findings that are new to the channel, or have become more severe. */
    List<Finding> unsent(Channel channel, List<Finding> findings) {
      return findings.stream()
          .filter(finding ->
              sentTo(channel)
                  .filter(alert -> isAbout(alert, finding))
                  .noneMatch(alert -> alert.severity().compareTo(finding.severity()) >= 0))
          .limit(MAX_ITEMS)
          .toList();
    }

    List<Alert> resolved(Channel channel, Instant now) {
      return sentTo(channel)
          .filter(alert -> now.isAfter(expiries.getOrDefault(alert, now)))
          .limit(MAX_ITEMS)
          .toList();
    }

    void onDelivered(Channel channel, AlertNotification message, Instant expiry) {
      message.resolved().forEach(expiries::remove);
      for (Finding finding : message.firing()) {
        expiries.keySet().removeIf(alert -> alert.channel() == channel && isAbout(alert, finding));
        expiries.put(
            new Alert(
                channel, finding.code(), finding.severity(), finding.subject(), finding.since()),
            expiry);
      }
    }

    private Stream<Alert> sentTo(Channel channel) {
      return expiries.keySet().stream().filter(alert -> alert.channel() == channel);
    }
  }
}
