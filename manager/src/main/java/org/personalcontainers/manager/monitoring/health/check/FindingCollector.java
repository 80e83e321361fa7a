package org.personalcontainers.manager.monitoring.health.check;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.value.NodeName;

/** Collects the findings of one evaluation. The first finding for a code and subject is kept. */
public final class FindingCollector {
  private final Instant now;
  private final List<Finding> findings = new ArrayList<>();
  private final Set<NodeName> explained = new HashSet<>();

  public FindingCollector(Instant now) {
    this.now = now;
  }

  public void add(
      FindingCode code,
      Severity severity,
      EventSubject subject,
      String message,
      String remedy,
      EventSubject... affected) {
    if (!has(subject, code)) {
      findings.add(
          new Finding(code, severity, subject, now, message, remedy, List.of(affected), true));
    }
  }

  public void critical(
      FindingCode code,
      EventSubject subject,
      String message,
      String remedy,
      EventSubject... affected) {
    add(code, Severity.CRITICAL, subject, message, remedy, affected);
  }

  public void warning(
      FindingCode code,
      EventSubject subject,
      String message,
      String remedy,
      EventSubject... affected) {
    add(code, Severity.WARNING, subject, message, remedy, affected);
  }

  public void info(
      FindingCode code,
      EventSubject subject,
      String message,
      String remedy,
      EventSubject... affected) {
    add(code, Severity.INFO, subject, message, remedy, affected);
  }

  /** Adds a consequence to the message of the subject's first finding. */
  public void appendToMessage(EventSubject subject, String sentence, EventSubject... affected) {
    findings.stream()
        .filter(finding -> finding.subject().equals(subject) && finding.severity() != Severity.INFO)
        .findFirst()
        .ifPresent(cause ->
            findings.set(
                findings.indexOf(cause),
                new Finding(
                    cause.code(),
                    cause.severity(),
                    subject,
                    cause.since(),
                    cause.message() + " " + sentence,
                    cause.remedy(),
                    Stream.concat(cause.affected().stream(), Stream.of(affected)).toList(),
                    true)));
  }

  /** Returns whether any subject has one of these codes. */
  public boolean has(FindingCode... codes) {
    return findings.stream().anyMatch(finding -> List.of(codes).contains(finding.code()));
  }

  public boolean has(EventSubject subject, FindingCode... codes) {
    return findings.stream()
        .anyMatch(finding ->
            finding.subject().equals(subject) && List.of(codes).contains(finding.code()));
  }

  /**
   * Returns whether a finding already explains why the node's tasks, bricks or manager are down.
   */
  public boolean explainsOutageOf(NodeName node) {
    return explained.contains(node)
        || has(
            EventSubject.node(node),
            FindingCode.NODE_UNREACHABLE,
            FindingCode.AGENT_UNRESPONSIVE,
            FindingCode.NODE_IDENTITY_LOST,
            FindingCode.PORT_BLOCKED,
            FindingCode.NETWORK_PARTITION,
            FindingCode.DISK_FULL,
            FindingCode.DISK_READ_ONLY);
  }

  /** Returns whether the service is down because of something that it needs, such as a database. */
  public boolean explainsOutageOf(EventSubject service) {
    return findings.stream()
        .anyMatch(finding ->
            (finding.code() == FindingCode.BLOCK_VOLUME_DETACHED
                    || finding.code() == FindingCode.DATABASE_UNAVAILABLE
                    || finding.code() == FindingCode.DEVICE_MISSING
                    || finding.code() == FindingCode.SHARE_UNAVAILABLE
                    || finding.code() == FindingCode.LAN_UNAVAILABLE)
                && finding.concerns(service));
  }

  /** Records that a finding about another subject also explains an outage of this node. */
  public void markOutageExplained(NodeName node) {
    explained.add(node);
  }

  public List<Finding> all() {
    return List.copyOf(findings);
  }

  public static String capitalize(String text) {
    return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }
}
