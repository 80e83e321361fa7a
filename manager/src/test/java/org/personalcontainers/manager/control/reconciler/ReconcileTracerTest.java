package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.control.TimingTrace;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.state.ReconcileRecorder;
import org.personalcontainers.manager.store.events.EventLog;

final class ReconcileTracerTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final HostStep STEP = new HostStep.WriteHosts(PI1, new TreeMap<>());

  private static final String TEXT = "write 0 nodes to /etc/hosts";

  private Instant now = Instant.ofEpochSecond(100);
  private final ReconcileTracer tracer =
      new ReconcileTracer(
          () -> now, new ReconcileRecorder(new EventLog(ApiFixture.PI1, () -> now)));

  private void advanceClock(long milliseconds) {
    now = now.plusMillis(milliseconds);
  }

  private static List<String> describe(TimingTrace trace) {
    return trace.spans().stream()
        .map(span ->
            span.lane()
                + " "
                + span.name()
                + " "
                + Duration.between(span.start(), span.end()).toMillis())
        .toList();
  }

  @Test
  void stepSpanLastsFromDispatchToResult() {
    tracer.onDispatched(new Fence(1, 1, 1), STEP);
    advanceClock(70);
    tracer.onStepResult(STEP, new StepResult.Done());
    assertEquals(List.of("pi1 " + TEXT + " 70"), describe(tracer.trace()));
  }

  @Test
  void spanNameIncludesFailure() {
    tracer.onDispatched(new Fence(1, 1, 1), STEP);
    tracer.onStepResult(STEP, new StepResult.Retry("busy"));
    assertEquals(List.of("pi1 " + TEXT + " (retrying) 0"), describe(tracer.trace()));
  }

  @Test
  void ignoresResultFromEarlierTerm() {
    tracer.onDispatched(new Fence(1, 1, 1), STEP);
    tracer.onLeadershipEnded("leadership lost", false);
    tracer.onStepResult(STEP, new StepResult.Done());
    assertEquals(List.of(), describe(tracer.trace()));
  }

  @Test
  void recordsStopwatchSpansAndObservations() {
    try (Stopwatch.Span _ = tracer.start("manager", "claim all nodes")) {
      advanceClock(30);
    }
    tracer.onObserved(PI1, Duration.ofMillis(20));
    assertEquals(List.of("manager claim all nodes 30", "pi1 observe 20"), describe(tracer.trace()));
  }

  @Test
  void keepsOnlyNewestSpans() {
    for (int i = 0; i < 1_500; i++) {
      tracer.onObserved(PI1, Duration.ofMillis(i));
    }
    assertEquals(1_000, tracer.trace().spans().size());
    assertEquals("pi1 observe 1499", describe(tracer.trace()).getLast());
  }
}
