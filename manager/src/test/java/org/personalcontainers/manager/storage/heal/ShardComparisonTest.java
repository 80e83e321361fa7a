package org.personalcontainers.manager.storage.heal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.status.ShardChecksums;
import org.personalcontainers.core.status.ShardChecksums.State;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.storage.heal.ShardComparison.Verdict;

class ShardComparisonTest {
  private final ShardComparison comparison = new ShardComparison();

  /** Each array has the first blocks of one node's copy. */
  private Verdict read(State state, int[]... copies) {
    SortedMap<NodeName, ShardChecksums> all = new TreeMap<>();
    for (int[] blocks : copies) {
      all.put(
          new NodeName("pi" + (all.size() + 1)),
          ShardChecksums.of(Arrays.copyOf(blocks, ShardChecksums.BLOCKS), 1, state));
    }
    return comparison.add(all);
  }

  private static int[] blocks(int... checksums) {
    return checksums;
  }

  @Test
  void findsOneDamagedBlockBesideOneThatKeepsChanging() {
    assertEquals(
        Verdict.READ_AGAIN, read(State.CLEAN, blocks(1, 10), blocks(2, 11), blocks(1, 12)));
    assertEquals(
        Verdict.READ_AGAIN, read(State.CLEAN, blocks(1, 13), blocks(2, 14), blocks(1, 15)));
    assertEquals(Verdict.DIFFERENT, read(State.CLEAN, blocks(1, 16), blocks(2, 17), blocks(1, 18)));
    assertEquals(Set.of(new NodeName("pi2")), comparison.outliers());
  }

  @Test
  void acceptsBlocksThatWereEachEqualOnce() {
    assertEquals(Verdict.READ_AGAIN, read(State.DIRTY, blocks(1, 5), blocks(2, 5), blocks(2, 5)));
    assertEquals(Verdict.EQUAL, read(State.DIRTY, blocks(2, 5), blocks(2, 6), blocks(2, 6)));
  }

  @Test
  void neverReportsBlockThatIsRewrittenAllTheTime() {
    Verdict verdict = Verdict.READ_AGAIN;
    for (int i = 0; verdict == Verdict.READ_AGAIN; i += 3) {
      verdict = read(State.CLEAN, blocks(i), blocks(i + 1), blocks(i + 2));
    }
    assertEquals(Verdict.EQUAL, verdict);
  }

  @Test
  void waitsForSlowWriteAndForHeal() {
    for (int i = 0; i < 5; i++) {
      assertEquals(Verdict.READ_AGAIN, read(State.DIRTY, blocks(2), blocks(2), blocks(1)));
    }
    assertEquals(Verdict.PENDING_HEAL, read(State.PENDING_HEAL, blocks(2), blocks(2), blocks(1)));
  }
}
