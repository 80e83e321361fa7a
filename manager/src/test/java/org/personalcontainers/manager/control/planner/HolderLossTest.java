package org.personalcontainers.manager.control.planner;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.control.state.BlockVolumeFixture.HOLDER;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPeer.Connection;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNode.State;
import org.personalcontainers.manager.control.state.BlockVolumeFixture;

/** Tests when a holder whose agent does not respond is lost. The heartbeat period is 2 s. */
class HolderLossTest {
  private static boolean isLost(State swarmState, Connection gluster, int silentSeconds) {
    BlockVolumeFixture fixture = new BlockVolumeFixture();
    SwarmNode member = fixture.input().member(HOLDER).orElseThrow().withState(swarmState);
    for (NodeStatus status : fixture.input().statuses().values()) {
      NodeStatus changed =
          status
              .withCluster(status.cluster().map(swarm -> swarm.withNode(member)))
              .withPool(status.pool().map(pool -> withHolder(pool, gluster)));
      fixture.cluster().observe(status.node(), new Observation.Reachable(changed, List.of()));
    }
    fixture
        .cluster()
        .observe(HOLDER, new Observation.Unreachable("timeout", Duration.ofSeconds(silentSeconds)));
    return new BlockPlacement(fixture.input()).isLost(HOLDER);
  }

  private static GlusterPool withHolder(GlusterPool pool, Connection connection) {
    var peers = new TreeMap<>(pool.peers());
    peers.replaceAll((id, peer) ->
        peer.hostname().equals(HOLDER.value())
            ? new GlusterPeer(id, peer.hostname(), connection, peer.state())
            : peer);
    return new GlusterPool(pool.self(), peers);
  }

  @Test
  void swarmDecidesWhenItKnows() {
    assertTrue(isLost(State.DOWN, Connection.CONNECTED, 1));
    assertFalse(isLost(State.READY, Connection.DISCONNECTED, 600));
  }

  @Test
  void silenceBeforeElectionCounts() {
    assertFalse(isLost(State.UNKNOWN, Connection.DISCONNECTED, 11));
    assertTrue(isLost(State.UNKNOWN, Connection.DISCONNECTED, 12));
  }

  @Test
  void electionDoesNotFenceNodeWhoseAgentAloneHasStopped() {
    assertFalse(isLost(State.UNKNOWN, Connection.CONNECTED, 600));
  }
}
