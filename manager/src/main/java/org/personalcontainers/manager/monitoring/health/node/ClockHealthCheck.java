package org.personalcontainers.manager.monitoring.health.node;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.status.MachineStatus.ClockSync;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports the nodes whose clocks differ from the clocks of most other nodes. */
public final class ClockHealthCheck implements HealthCheck {
  private static final Duration MAX_SKEW = Duration.ofSeconds(2);

  /** A slower response says too little about the clock. */
  private static final Duration MAX_ROUND_TRIP = Duration.ofSeconds(2);

  /** A node's clock is ahead of this manager's clock by the offset, plus or minus the error. */
  private record NodeClock(NodeName node, Duration offset, Duration error) {
    static NodeClock of(NodeName node, HealthInput.NodeReport report) {
      Duration error = Duration.between(report.requested(), report.received()).dividedBy(2);
      return new NodeClock(
          node, Duration.between(report.requested().plus(error), report.health().time()), error);
    }

    boolean agreesWith(NodeClock other) {
      return offset.minus(other.offset).abs().minus(error).minus(other.error).compareTo(MAX_SKEW)
          <= 0;
    }
  }

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    List<NodeClock> clocks =
        input.nodes().entrySet().stream()
            .map(entry -> NodeClock.of(entry.getKey(), entry.getValue()))
            .filter(clock -> !clock.error().isNegative())
            .filter(clock -> clock.error().multipliedBy(2).compareTo(MAX_ROUND_TRIP) <= 0)
            .toList();
    // Without a majority, a synchronized clock is right. Otherwise, this manager's clock is.
    clocks.stream()
        .max(
            Comparator.comparingLong(
                    (NodeClock clock) -> clocks.stream().filter(clock::agreesWith).count())
                .thenComparing(clock -> isSynchronized(input, clock.node()))
                .thenComparing(clock -> clock.offset().abs().negated()))
        .ifPresent(reference -> compare(reference, clocks, findings));
  }

  private static boolean isSynchronized(HealthInput input, NodeName node) {
    return input
        .cluster()
        .known(node, NodeStatus::machine)
        .flatMap(machine -> machine.clock().ifKnown())
        .filter(ClockSync.SYNCHRONIZED::equals)
        .isPresent();
  }

  private static void compare(
      NodeClock reference, List<NodeClock> clocks, FindingCollector findings) {
    List<NodeName> agreeing =
        clocks.stream().filter(reference::agreesWith).map(NodeClock::node).toList();
    for (NodeClock clock : clocks) {
      if (!reference.agreesWith(clock)) {
        Duration skew = clock.offset().minus(reference.offset());
        findings.warning(
            FindingCode.CLOCK_SKEW,
            EventSubject.node(clock.node()),
            "The clock of %s is %s %s %s. File times are wrong, and certificates may be rejected."
                .formatted(
                    clock.node(),
                    format(skew.abs().plusMillis(500)),
                    skew.isNegative() ? "behind" : "ahead of",
                    agreeing.size() > 3 ? "the other nodes" : NameListFormatter.format(agreeing)),
            "Allow outgoing UDP port 123, and run on %s: timedatectl set-ntp true"
                .formatted(clock.node()));
      }
    }
  }

  private static String format(Duration skew) {
    if (skew.toHours() >= 48) {
      return skew.toDays() + " days";
    }
    return skew.toSeconds() >= 120 ? skew.toMinutes() + " minutes" : skew.toSeconds() + " seconds";
  }
}
