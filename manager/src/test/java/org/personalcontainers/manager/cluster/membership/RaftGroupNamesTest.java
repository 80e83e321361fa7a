package org.personalcontainers.manager.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class RaftGroupNamesTest {
  @Test
  void replacesOnlyEarlierGroupsOfSameCluster() {
    String first = RaftGroupNames.first();
    String second = RaftGroupNames.afterRecovery(first, 2);
    String third = RaftGroupNames.afterRecovery(second, 10);

    assertTrue(RaftGroupNames.isReplaced(first, third) && RaftGroupNames.isReplaced(second, third));
    assertFalse(RaftGroupNames.isReplaced(third, second));
    assertFalse(RaftGroupNames.isReplaced(third, third));
    assertFalse(RaftGroupNames.isReplaced(RaftGroupNames.first(), third));
  }
}
