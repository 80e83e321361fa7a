package org.personalcontainers.manager.control.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.status.DirtyShards;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.manager.control.state.BlockVolumeFixture;
import org.personalcontainers.transport.agent.AgentEndpoints;

class DirtyShardLookupTest {
  private final ClusterSpec spec = new BlockVolumeFixture().input().spec();

  /** A node without an entry does not respond. */
  private Optional<Set<Integer>> find(Map<String, Set<Integer>> dirty) {
    FakeAgents agents =
        new FakeAgents()
            .on(
                AgentEndpoints.LIST_DIRTY_SHARDS,
                (node, _) ->
                    new DirtyShards(
                        new TreeSet<>(
                            Optional.ofNullable(dirty.get(node.name().value()))
                                .orElseThrow(IOException::new))));
    List<BrickLocation> bricks =
        spec.nodes().keySet().stream()
            .map(node ->
                new BrickLocation(
                    node, new HostPath("/gluster/blocks"), 1, new BrickId(node + "-1")))
            .toList();
    return new DirtyShardLookup(agents, spec, bricks)
        .find(BlockVolumeFixture.VOLUME)
        .map(DirtyShards::numbers);
  }

  @Test
  void joinsTheMarksOfTheSurvivingBricks() {
    assertEquals(Optional.of(Set.of(0, 7)), find(Map.of("pi2", Set.of(7), "pi3", Set.of(0))));
  }

  @Test
  void trustsNoSingleBrick() {
    assertEquals(Optional.empty(), find(Map.of("pi1", Set.of())));
  }
}
