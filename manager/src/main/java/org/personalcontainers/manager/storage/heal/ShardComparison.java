package org.personalcontainers.manager.storage.heal;

import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.status.ShardChecksums;
import org.personalcontainers.core.value.NodeName;

/**
 * Compares the copies of one shard while its volume is written. The bricks are not read at the same
 * instant, so a block differs only if its copies stay unequal and unchanged over several readings.
 */
final class ShardComparison {
  /** A write in progress can be on only some bricks for a few seconds. */
  private static final int READINGS_WHILE_DIRTY = 10;

  /** A block that keeps changing is rewritten on all bricks. */
  private static final int MAX_READINGS = 30;

  /** The result after a reading. */
  enum Verdict {
    EQUAL,
    DIFFERENT,
    READ_AGAIN,
    PENDING_HEAL
  }

  private final BitSet unequal = new BitSet();
  private final BitSet unchanged = new BitSet();
  private SortedMap<NodeName, int[]> last = new TreeMap<>();
  private int readings;
  private int unchangedReadings;

  ShardComparison() {
    unequal.set(0, ShardChecksums.BLOCKS);
  }

  Verdict add(SortedMap<NodeName, ShardChecksums> copies) {
    List<ShardChecksums.State> states =
        copies.values().stream().map(ShardChecksums::state).toList();
    if (copies.values().stream().map(ShardChecksums::checksums).distinct().count() == 1) {
      return Verdict.EQUAL;
    }
    if (states.contains(ShardChecksums.State.PENDING_HEAL)) {
      return Verdict.PENDING_HEAL;
    }
    SortedMap<NodeName, int[]> current = new TreeMap<>();
    copies.forEach((node, copy) -> current.put(node, copy.blocks()));
    for (int block : unequal.stream().toArray()) {
      List<Integer> checksums = checksums(current, block);
      unequal.set(block, Set.copyOf(checksums).size() > 1);
      unchanged.set(block, unchanged.get(block) && checksums.equals(checksums(last, block)));
    }
    last = current;
    if (unchanged.isEmpty()) {
      unchanged.or(unequal);
      unchangedReadings = 0;
    }
    if (++unchangedReadings
        >= (states.contains(ShardChecksums.State.DIRTY) ? READINGS_WHILE_DIRTY : 3)) {
      return Verdict.DIFFERENT;
    }
    return unequal.isEmpty() || ++readings == MAX_READINGS ? Verdict.EQUAL : Verdict.READ_AGAIN;
  }

  /** Returns the nodes whose copy of a differing block is not that of a majority. */
  SortedSet<NodeName> outliers() {
    SortedSet<NodeName> nodes = new TreeSet<>(last.keySet());
    nodes.removeIf(node ->
        unchanged.stream()
            .allMatch(block ->
                2
                        * Collections.frequency(
                            checksums(last, block), Objects.requireNonNull(last.get(node))[block])
                    > last.size()));
    return nodes;
  }

  private static List<Integer> checksums(SortedMap<NodeName, int[]> copies, int block) {
    return copies.values().stream().map(blocks -> blocks[block]).toList();
  }
}
