package org.personalcontainers.agent.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.StackName;

class PollBackoffTest {
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(10);

  private final PollBackoff backoff = new PollBackoff(MAX_INTERVAL);

  /** Returns a snapshot of one service with three desired tasks. */
  static StatusSnapshot running(int running) {
    NodeStatus status = status(running, 7);
    return StatusSnapshot.of(1, status, status, List.of());
  }

  static NodeStatus status(int running, long version) {
    ServiceStatus service =
        ServiceStatus.builder("blog:1").desired(3).running(running).version(version).build();
    StackStatus stack = new StackStatus(new TreeMap<>(Map.of(new ServiceName("web"), service)));
    SortedMap<StackName, StackStatus> stacks = new TreeMap<>();
    stacks.put(new StackName("blog"), stack);
    SwarmStatus cluster =
        new SwarmStatus(
            new SwarmId("swarm"),
            1,
            Duration.ofSeconds(2),
            1,
            new TreeMap<>(),
            new TreeMap<>(),
            Fact.known(stacks));
    return StatusPollerTest.status("").withCluster(Fact.known(cluster));
  }

  private long seconds(StatusSnapshot snapshot) {
    return backoff.nextInterval(snapshot).toSeconds();
  }

  @Test
  void usesMaxIntervalWhenConvergedOrUnknown() {
    assertEquals(MAX_INTERVAL, backoff.nextInterval(running(3)));
    NodeStatus unknown = StatusPollerTest.status("");
    assertEquals(
        MAX_INTERVAL, backoff.nextInterval(StatusSnapshot.of(1, unknown, unknown, List.of())));
  }

  @Test
  void backsOffExponentiallyWithoutChange() {
    List<Long> intervals = List.of(seconds(running(0)), seconds(running(0)), seconds(running(0)));
    assertEquals(List.of(1L, 2L, 4L), intervals);
    assertEquals(8, seconds(running(0)));
    assertEquals(10, seconds(running(0)));
    assertEquals(10, seconds(running(0)));
  }

  @Test
  void changeResetsInterval() {
    seconds(running(0));
    seconds(running(0));
    assertEquals(1, seconds(running(1)));
    assertEquals(2, seconds(running(1)));
  }
}
