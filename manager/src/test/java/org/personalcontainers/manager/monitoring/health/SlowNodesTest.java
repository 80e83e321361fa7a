package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI1;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI2;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.ClusterStatus.NodeState;
import org.personalcontainers.core.api.storage.VolumeStatusList;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.agents.FakeAgents;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.FakeIngressClient;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.monitoring.status.NodeListBuilder;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.manager.workload.stack.StackListBuilder;

/** Tests what the API shows while nodes do not report their status in time. */
class SlowNodesTest {
  private static final Observation TIMED_OUT =
      new Observation.Unreachable("timed out", Duration.ofSeconds(5));

  private final HealthInputs inputs = HealthInputs.of("stack-runs");
  private final FakeClusterAccess cluster = inputs.cluster();
  private final NodeHealth health = inputs.health(PI1);
  private volatile Instant now = HealthInputs.NOW;
  private volatile Optional<Duration> failsAfter = Optional.empty();
  private final ApiContext context =
      new ApiContext(cluster, () -> now, new EventLog(PI1, () -> now), new FakeAgents());
  private final HealthMonitor monitor =
      new HealthMonitor(
          context, PI1, node -> () -> read(node.name()), new FakeIngressClient(), () -> {});

  private NodeHealth read(NodeName node) throws IOException {
    if (node.equals(PI2) && failsAfter.isPresent()) {
      now = now.plus(failsAfter.get());
      throw new IOException("no response");
    }
    return new NodeHealth(
        now,
        health.version(),
        health.machine(),
        health.network(),
        health.storage(),
        Optional.empty());
  }

  @BeforeEach
  void observeHealthyCluster() throws InterruptedException {
    monitor.runOnce();
    now = now.plusSeconds(12);
  }

  private List<NodeState> states() throws InterruptedException {
    return NodeListBuilder.all(monitor.verifiedSnapshot()).stream()
        .map(ClusterStatus.Node::state)
        .toList();
  }

  private List<FindingCode> findings() throws InterruptedException {
    return monitor.report(monitor.verifiedSnapshot()).findings().stream()
        .map(Finding::code)
        .filter(code -> code != FindingCode.BACKUP_NOT_CONFIGURED)
        .toList();
  }

  private void timeOutEverywhere() {
    context
        .snapshot()
        .input()
        .statuses()
        .keySet()
        .forEach(node -> cluster.observe(node, TIMED_OUT));
  }

  @Test
  void showsLastKnownValuesWithTheirAgeIfNoObservationArrives() throws InterruptedException {
    List<StackList.Stack> stacks = StackListBuilder.of(context, monitor.snapshot()).all();
    now = now.plusSeconds(7);
    timeOutEverywhere();

    assertEquals(Collections.nCopies(3, NodeState.SLOW), states());
    assertEquals(Optional.of(7L), NodeListBuilder.all(monitor.snapshot()).getFirst().ageSeconds());
    assertEquals(stacks, StackListBuilder.of(context, monitor.snapshot()).all());
    assertEquals(
        VolumeStatusList.Health.HEALTHY,
        monitor.volumes(monitor.snapshot()).volumes().getFirst().health());
    assertEquals(List.of(), findings());
    assertEquals(Map.of(), context.lastPass().input().statuses());
  }

  @Test
  void fillsInFactsThatTimedOutButNotFactsThatFailed() throws InterruptedException {
    inputs.statuses(
        status -> status.toBuilder().cluster(Fact.unknown("slow")).timedOut(true).build());
    assertTrue(monitor.snapshot().input().swarm().isPresent());
    assertEquals(List.of(), findings());

    inputs.statuses(status -> status.toBuilder().timedOut(false).build());
    assertEquals(List.of(FindingCode.SWARM_UNAVAILABLE), findings());
  }

  @Test
  void currentSwarmViewOfAnotherNodeWinsOverLastKnownOne() throws InterruptedException {
    inputs.member(HealthInputs.PI3, member -> member.withState(SwarmNode.State.DOWN));
    cluster.observe(PI2, TIMED_OUT);

    assertEquals(List.of(FindingCode.NODE_NOT_READY), findings());
  }

  @Test
  void reportsNodesThatStaySlow() throws InterruptedException {
    timeOutEverywhere();
    now = now.plus(LastKnownFacts.MAX_AGE);
    monitor.runOnce();

    assertEquals(Collections.nCopies(3, NodeState.SLOW), states());
    assertTrue(findings().contains(FindingCode.NODE_NOT_READY));
  }

  @Test
  void reportsStoppedAgentAtOnce() throws InterruptedException {
    failsAfter = Optional.of(Duration.ZERO);
    cluster.observe(PI2, TIMED_OUT);

    assertEquals(List.of(NodeState.READY, NodeState.UNREACHABLE, NodeState.READY), states());
    assertEquals(List.of(FindingCode.AGENT_UNRESPONSIVE), findings());
  }

  @Test
  void givesAgentThatTimesOutAMomentBeforeReportingIt() throws InterruptedException {
    failsAfter = Optional.of(Duration.ofSeconds(4));
    cluster.observe(PI2, TIMED_OUT);
    assertEquals(NodeState.SLOW, states().get(1));

    now = now.plus(NodeHealthPoller.MAX_PAUSE);
    assertEquals(NodeState.UNREACHABLE, states().get(1));
    assertTrue(findings().contains(FindingCode.AGENT_UNRESPONSIVE));
  }

  @Test
  void volumeIsNotHealthyWhileItsTableShowsAnUnreachableMount() throws InterruptedException {
    failsAfter = Optional.of(Duration.ZERO);
    cluster.observe(PI2, TIMED_OUT);

    assertEquals(
        VolumeStatusList.Health.DEGRADED,
        monitor.volumes(monitor.verifiedSnapshot()).volumes().getFirst().health());
  }
}
