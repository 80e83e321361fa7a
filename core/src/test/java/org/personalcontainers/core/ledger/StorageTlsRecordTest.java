package org.personalcontainers.core.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.NodeName;

class StorageTlsRecordTest {
  private static final NodeName NODE = new NodeName("pi1");
  private static final Ledger EMPTY = Ledger.empty(new ClusterId("home"));

  private static Ledger withKey(String key) {
    return EMPTY.with(StorageTlsRecord.of(true).withKey(NODE, key));
  }

  @Test
  void newMachineWithSameNodeNameGetsAnotherCommonName() {
    assertNotEquals(withKey("old").storageName(NODE), withKey("new").storageName(NODE));
  }

  @Test
  void removedNodeStaysUntrustedWhenItsNameIsAddedAgain() {
    Ledger readded = withKey("old").withNodeRemoved(NODE).nextRevision(List.of(NODE));
    assertEquals(Set.of(), readded.storageNames());
  }
}
