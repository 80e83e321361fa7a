package org.personalcontainers.manager.monitoring.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.monitoring.ClusterUsage;
import org.personalcontainers.core.api.monitoring.RecentUsage;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** Tests the measurements and their history against a fake node. */
class UsageMonitorTest {
  private static final NodeName PI1 = ApiFixture.PI1;
  private static final SwarmServiceName WEB = new SwarmServiceName("blog_web");
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final ApiFixture fixture = ApiFixture.of("nothing-to-do");
  private final FakeUsageSource node = new FakeUsageSource();
  private Instant now = START;
  private final UsageMonitor monitor = monitor(Duration.ZERO);

  private UsageMonitor monitor(Duration window) {
    NodeSpec spec = fixture.cluster().state().orElseThrow().spec().nodes().firstEntry().getValue();
    return new UsageMonitor(() -> List.of(spec), _ -> node, window, () -> now);
  }

  private void record(Duration sinceStart, int millicores) throws InterruptedException {
    now = START.plus(sinceStart);
    node.run(WEB.value(), millicores);
    monitor.record();
  }

  private static List<String> cpu(ClusterUsage.History history) {
    return history.points().stream()
        .map(point ->
            Duration.between(START, point.time()).toMinutes() + "m=" + point.cpuMillicores())
        .toList();
  }

  @Test
  void averagesEachStepAndLeavesGaps() throws InterruptedException {
    record(Duration.ofMinutes(0), 100);
    node.setTemperature(50);
    record(Duration.ofMinutes(4), 300);
    node.setReachable(false);
    record(Duration.ofMinutes(5), 0);
    node.setReachable(true);
    record(Duration.ofMinutes(10), 1000);

    assertEquals(List.of("0m=200", "10m=1000"), cpu(monitor.history(WEB)));
    assertEquals(
        new ClusterUsage.Point(START, 200, 1L << 30, Optional.of(5L << 30), Optional.of(50)),
        monitor.history(PI1).points().getFirst());
    assertEquals(
        new ClusterUsage.Point(START, 200, 64 << 20, Optional.empty(), Optional.empty()),
        monitor.history(WEB).points().getFirst());
  }

  @Test
  void keepsEachMinuteOfLastHour() throws InterruptedException {
    record(Duration.ofMinutes(0), 100);
    record(Duration.ofMinutes(1), 200);
    record(Duration.ofMinutes(2), 300);
    record(Duration.ofMinutes(60), 400);

    assertEquals(
        List.of("1m=200", "2m=300", "60m=400"),
        cpu(monitor.lastHour(Set.of(PI1)).nodes().firstEntry().getValue()));
  }

  @Test
  void newClusterHasPointBeforeFirstPeriodicMeasurement() throws InterruptedException {
    RecentUsage recent = JsonCodec.of(RecentUsage.class).read(get("recent").body());

    assertEquals(1, recent.nodes().firstEntry().getValue().points().size());
    assertEquals(1, fixture.usage().history(PI1).points().size());
  }

  @Test
  void dropsPointsAfter24Hours() throws InterruptedException {
    record(Duration.ofMinutes(0), 100);
    record(Duration.ofMinutes(5), 200);
    record(Duration.ofMinutes(10), 300);
    record(Duration.ofMinutes(1445), 400);
    assertEquals(List.of("10m=300", "1445m=400"), cpu(monitor.history(WEB)));
    now = START.plus(Duration.ofMinutes(1450));
    assertEquals(List.of("1445m=400"), cpu(monitor.history(WEB)));
  }

  @Test
  void dropsFuturePointsWhenClockIsSetBack() throws InterruptedException {
    record(Duration.ofMinutes(0), 100);
    record(Duration.ofMinutes(60), 200);
    record(Duration.ofMinutes(5), 300);
    assertEquals(List.of("0m=100", "5m=300"), cpu(monitor.history(PI1)));
  }

  @Test
  void ignoresCountersFromBeforeReboot() throws InterruptedException {
    record(Duration.ofMinutes(0), 3000);
    node.reboot();
    record(Duration.ofMinutes(5), 100);
    assertEquals(List.of("0m=3000", "5m=100"), cpu(monitor.history(PI1)));
  }

  @Test
  void evictsServiceThatStoppedFirst() throws InterruptedException {
    record(Duration.ZERO, 100);
    node.reboot();
    for (int i = 0; i < UsageMonitor.MAX_SERVICES; i++) {
      node.run("other_" + i, 0);
    }
    monitor.record();
    assertEquals(List.of(), cpu(monitor.history(WEB)));
    assertEquals(List.of("0m=0"), cpu(monitor.history(new SwarmServiceName("other_0"))));
  }

  @Test
  void reusesResultWithinWindow() throws InterruptedException {
    UsageMonitor slow = monitor(Duration.ofDays(1));
    node.setReachable(false);
    ClusterUsage first = slow.current();
    node.setReachable(true);
    assertEquals(first, slow.current());
    assertEquals(Optional.of("connection refused"), first.nodes().getFirst().error());
  }

  @Test
  void servesHistoryThroughApi() throws InterruptedException {
    fixture.usageSource(PI1).run(WEB.value(), 250);
    fixture.usage().record();
    for (String path : List.of("nodes/pi1", "services/blog_web")) {
      ClusterUsage.History history =
          JsonCodec.of(ClusterUsage.History.class).read(get(path).body());
      assertEquals(300, history.stepSeconds());
      assertEquals(250, history.points().getFirst().cpuMillicores());
    }
    assertEquals(404, get("nodes/pi7").status());
  }

  private ServerResponse get(String path) throws InterruptedException {
    RemotePeer root = new RemotePeer.LocalUser("root", "root");
    return fixture
        .api()
        .handle(new ServerRequest("GET", "/v1/usage/" + path, new TreeMap<>(), new byte[0], root));
  }
}
