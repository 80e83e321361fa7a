package org.personalcontainers.manager.control.agents;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.status.DirtyShards;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Finds the shards on which a volume's last holder may have left a write unfinished. It runs when
 * the attach step is sent, and so after that holder was detached or fenced. Gluster marks a shard
 * on a quorum of the bricks before it writes, so any other quorum has the mark.
 */
public record DirtyShardLookup(
    AgentConnector agents, ClusterSpec spec, List<BrickLocation> bricks) {
  /** The step must still be sent within the leader's lease. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private record Response(BrickLocation brick, Optional<DirtyShards> shards) {}

  /** Returns as soon as a quorum has responded, or empty if none does. */
  public Optional<DirtyShards> find(BlockVolumeName volume) {
    CompletionService<Response> responses =
        new ExecutorCompletionService<>(Thread::startVirtualThread);
    for (BrickLocation brick : bricks) {
      var call = AgentEndpoints.LIST_DIRTY_SHARDS.call(new DirtyShards.Query(brick.path(), volume));
      var _ =
          responses.submit(() ->
              new Response(
                  brick,
                  spec.node(brick.node()).flatMap(node -> agents.trySend(node, call, TIMEOUT))));
    }
    Set<BrickLocation> responded = new HashSet<>();
    SortedSet<Integer> shards = new TreeSet<>();
    try {
      for (int i = 0; i < bricks.size() && !isQuorum(responded); i++) {
        Response response = responses.take().resultNow();
        response
            .shards()
            .ifPresent(found -> {
              responded.add(response.brick());
              shards.addAll(found.numbers());
            });
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Optional.of(new DirtyShards(shards)).filter(_ -> isQuorum(responded));
  }

  /** This is Gluster's rule. */
  private boolean isQuorum(Set<BrickLocation> responded) {
    return 2 * responded.size() > bricks.size()
        || (!responded.isEmpty()
            && 2 * responded.size() == bricks.size()
            && responded.contains(bricks.getFirst()));
  }
}
