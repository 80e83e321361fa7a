package org.personalcontainers.manager.workload.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.agents.FakeAgents;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.events.EventLog;

/** Tests the lookup during a change, which can run while this manager has no observations. */
class StackStateLookupTest {
  private static final StackName OTHER = new StackName("other");

  private final FakeClusterAccess cluster =
      FakeClusterAccess.of(Path.of("src/test/resources/plans/stack-to-remove"));
  private final ApiContext context =
      new ApiContext(
          cluster,
          InstantSource.system(),
          new EventLog(ApiFixture.PI1, InstantSource.system()),
          new FakeAgents());
  private final SortedMap<StackName, DesiredStack> before = context.state().stacks();

  private Set<StackName> after() {
    return new StackStateLookup(context, OTHER).with(before, new DesiredStack.Removed()).keySet();
  }

  @Test
  void keepsPendingRemovalsAndDropsCompletedOnes() {
    assertEquals(Set.of(new StackName("blog"), OTHER), after());
  }

  @Test
  void keepsAllRemovalsWithoutObservations() {
    cluster.follow(new MemberId(new NodeName("pi2"), "ab".repeat(8)));
    assertEquals(Set.of(new StackName("blog"), new StackName("old"), OTHER), after());
  }
}
