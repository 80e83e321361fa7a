package org.personalcontainers.transport.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.ClusterId;

class StorageCaTest {
  private final StorageCa ca = StorageCa.create(new ClusterId("home-fc8877f0e5488bb9"));

  private String authorityFor(int nodes) {
    SortedSet<String> names = new TreeSet<>();
    IntStream.range(0, nodes).forEach(i -> names.add("node" + i + ".0123456789abcdef"));
    return ca.issue(EcKeys.generate().getPublic(), names.first(), names, ClusterCa.NO_EXPIRY)
        .authority();
  }

  @Test
  void namesEveryNodeOfLargeClusterAndDropsRemovedOne() {
    String all = authorityFor(250);

    assertEquals(all, authorityFor(250));
    assertTrue(authorityFor(249).length() < all.length());
  }
}
