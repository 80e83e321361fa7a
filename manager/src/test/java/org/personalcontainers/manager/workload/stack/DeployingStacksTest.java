package org.personalcontainers.manager.workload.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.workload.StackList.State;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.workload.stack.StackStateLookup.DeployingStacks;

/** A stack is stopped or removed while its deploy step is in flight. */
class DeployingStacksTest {
  private static final String SHOP = "services: {web: {image: 'shop:1'}}\n";

  private final StackApiFixture fixture = new StackApiFixture();

  @BeforeEach
  void startDeployment() throws InterruptedException {
    fixture.deployUnobserved("shop", SHOP);
    fixture.cluster().freezeLastPass();
    fixture.cluster().stopExecutingSteps();
  }

  @Test
  void isNotReportedStoppedBeforeNextObservation() throws InterruptedException {
    assertEquals(200, fixture.perform("shop", "stop").status());
    assertEquals(Optional.of(State.REMOVING), fixture.state("shop"));
  }

  @Test
  void detectsDeployJobOnAgent() {
    PlanningInput input = fixture.cluster().lastPass().orElseThrow().input();
    Step deploy = fixture.cluster().lastPass().orElseThrow().plan().steps().getFirst();
    NodeStatus pi1 = Objects.requireNonNull(input.statuses().get(ApiFixture.PI1));
    fixture
        .cluster()
        .observe(
            ApiFixture.PI1,
            new Observation.Reachable(
                pi1, List.of(new AgentJob(deploy, new Fence(1, 1, 1), Duration.ofSeconds(2)))));
    assertEquals(
        Set.of(new StackName("shop")),
        DeployingStacks.of(
            fixture.cluster().lastPass().orElseThrow().input(), new Plan(List.of(), List.of())));
  }

  @Test
  void keepsRemovalUntilStackIsGone() throws InterruptedException {
    assertEquals(200, fixture.remove("shop").status());
    assertEquals(Optional.of(State.REMOVING), fixture.state("shop"));
    fixture.deployUnobserved("blog", SHOP);
    assertRemovalPending();
  }

  /** The last observation missed the node that is deploying the stack. */
  @Test
  void keepsRemovalWhileNodeIsBrieflyUnreachable() throws InterruptedException {
    removeWithNodeUnreachableFor(Duration.ofSeconds(2));
    assertRemovalPending();
  }

  /** That node is no longer deploying anything, and may be down for weeks. */
  @Test
  void dropsRemovalIfNodeIsDownForLong() throws InterruptedException {
    removeWithNodeUnreachableFor(Duration.ofMinutes(5));
    assertFalse(
        desiredStacks().containsKey(new StackName("shop")), () -> desiredStacks().toString());
  }

  /** Then deploys another stack, which prunes completed removals. */
  private void removeWithNodeUnreachableFor(Duration duration) throws InterruptedException {
    assertEquals(200, fixture.remove("shop").status());
    fixture.cluster().freezeLastPass();
    fixture.cluster().observe(ApiFixture.PI1, new Observation.Unreachable("timed out", duration));
    fixture.deployUnobserved("blog", SHOP);
  }

  private SortedMap<StackName, DesiredStack> desiredStacks() {
    return fixture.cluster().state().orElseThrow().stacks();
  }

  private void assertRemovalPending() {
    assertInstanceOf(DesiredStack.Removed.class, desiredStacks().get(new StackName("shop")));
  }
}
