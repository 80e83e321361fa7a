package org.personalcontainers.core.api.storage;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The shards in which the copies of a block volume differ, although Gluster considers them equal.
 *
 * @param shards the numbers of the shards, each of which has 16 MiB
 * @param nodes the nodes whose copy differs from a majority; all nodes if there is no majority
 */
public record CopyDifference(SortedSet<Integer> shards, SortedSet<NodeName> nodes) {
  private static final int MAX_LISTED = 5;

  public CopyDifference {
    shards = SortedCopies.copy(shards);
    nodes = SortedCopies.copy(nodes);
  }

  /** The request to repair a volume from one node's copy. */
  public record Resolution(NodeName keep) {}

  public CopyDifference plus(CopyDifference other) {
    SortedSet<Integer> allShards = new TreeSet<>(shards);
    allShards.addAll(other.shards);
    SortedSet<NodeName> allNodes = new TreeSet<>(nodes);
    allNodes.addAll(other.nodes);
    return new CopyDifference(allShards, allNodes);
  }

  /** Returns empty if no other shard differs. */
  public Optional<CopyDifference> without(int shard) {
    SortedSet<Integer> rest = new TreeSet<>(shards);
    rest.remove(shard);
    return rest.isEmpty() ? Optional.empty() : Optional.of(new CopyDifference(rest, nodes));
  }

  /** Returns text such as "on pi2 in shards 3, 7". */
  public String description() {
    String listed =
        shards.stream().limit(MAX_LISTED).map(String::valueOf).collect(Collectors.joining(", "));
    return "on %s in %s %s%s"
        .formatted(
            nodes.stream().map(NodeName::value).collect(Collectors.joining(", ")),
            shards.size() == 1 ? "shard" : "shards",
            listed,
            shards.size() > MAX_LISTED ? " and " + (shards.size() - MAX_LISTED) + " more" : "");
  }
}
