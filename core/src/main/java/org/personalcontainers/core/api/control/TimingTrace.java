package org.personalcontainers.core.api.control;

import java.time.Instant;
import java.util.List;

/** The timings of the most recent operations, in order of completion. */
public record TimingTrace(List<Span> spans) {
  public TimingTrace {
    spans = List.copyOf(spans);
  }

  /**
   * One timed operation.
   *
   * @param lane where it ran: a node, the manager or the CLI
   */
  public record Span(String lane, String name, Instant start, Instant end) {}
}
