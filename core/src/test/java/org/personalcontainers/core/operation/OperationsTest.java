package org.personalcontainers.core.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.LedgerWriter;
import org.personalcontainers.core.operation.VolumeTask.ReplicateVolume;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.VolumeId;

class OperationsTest {
  private static final VolumeName DOCKER = new VolumeName("docker");
  private static final VolumeName MEDIA = new VolumeName("media");
  private static final NodeName PI1 = new NodeName("pi1");
  private static final OperationTask CHANGE = new VolumeTask.ChangeBricks(DOCKER, List.of());
  private static final OperationTask DELETE = new VolumeTask.DeleteVolume(DOCKER);

  private Operations operations = Operations.NONE;

  private Operation start(OperationTask task) {
    operations = operations.withStarted(task, "anna", 1);
    return operations.all().getLast();
  }

  private void finish(Operation operation, Operation.State state) {
    operations = operations.with(operation.finished(state, Optional.empty(), 1));
  }

  private void fillHistory() {
    for (int i = 0; i < 100; i++) {
      finish(start(new VolumeTask.HealFiles(MEDIA, false)), Operation.State.SUCCEEDED);
    }
  }

  private static OperationTask replace(String node) {
    return new MaintenanceTask.ReplaceNode(new NodeName(node), PI1, List.of());
  }

  private static boolean exclude(OperationTask first, OperationTask second) {
    boolean conflict =
        Operations.NONE.withStarted(first, "anna", 1).conflictWith(second.scope()).isPresent();
    assertEquals(conflict, second.scope().overlaps(first.scope()), "the rule is symmetric");
    return conflict;
  }

  @Test
  void operationsExcludeEachOtherByScope() {
    assertTrue(exclude(CHANGE, DELETE));
    assertTrue(exclude(replace("pi2"), replace("pi3")));
    assertTrue(exclude(new ClusterTask.SwitchStorageTls(true), DELETE));
    assertTrue(
        exclude(new ClusterTask.RecoverCluster(List.of(PI1), new TreeSet<>()), replace("pi2")));
    assertFalse(exclude(CHANGE, new VolumeTask.DeleteVolume(MEDIA)));
    assertFalse(exclude(replace("pi2"), new VolumeTask.HealFiles(DOCKER, false)));
  }

  @Test
  void keepsCanceledOperationUntilItIsRepeated() {
    Operation canceled = start(CHANGE);
    finish(canceled, Operation.State.CANCELED);
    fillHistory();
    assertEquals(Optional.of(canceled.id()), operations.unfinishedLike(CHANGE).map(Operation::id));

    finish(start(CHANGE), Operation.State.SUCCEEDED);
    assertEquals(List.of(), operations.unfinished());
    fillHistory();
    assertEquals(Optional.empty(), operations.get(canceled.id()));
  }

  @Test
  void remembersPartialDeletionAfterAttemptsWithoutApproval() {
    finish(start(DELETE).withApproval(), Operation.State.FAILED);
    for (int i = 0; i < 100; i++) {
      finish(start(DELETE), Operation.State.CANCELED);
    }

    assertTrue(operations.isPartlyDeleted(DOCKER));
    assertEquals(2, operations.unfinished().size());
    assertTrue(operations.all().size() <= 33, "the history is bounded");
  }

  @Test
  void remembersFailedReplicationUntilVolumeIsDeleted() {
    ReplicateVolume task = new ReplicateVolume(DOCKER, PI1, new TreeMap<>());
    finish(start(task), Operation.State.FAILED);
    fillHistory();
    assertEquals(Optional.of(task), ledger().unfinishedReplication(DOCKER));

    finish(start(DELETE).withApproval(), Operation.State.SUCCEEDED);
    assertEquals(Optional.empty(), ledger().unfinishedReplication(DOCKER));
    assertFalse(operations.isPartlyDeleted(DOCKER));
  }

  /** Returns a ledger in which the volume is replicated. */
  private Ledger ledger() {
    BrickLocation brick =
        new BrickLocation(PI1, new HostPath("/gluster/docker"), 1, new BrickId("b"));
    Ledger ledger = Ledger.empty(new ClusterId("test"));
    for (LedgerEntry entry :
        List.of(
            new LedgerEntry.VolumePending(DOCKER, List.of(brick)),
            new LedgerEntry.VolumeCreated(DOCKER, new VolumeId("v")))) {
      ledger =
          assertInstanceOf(LedgerWriter.Outcome.Written.class, LedgerWriter.write(ledger, entry))
              .ledger();
    }
    return ledger.with(operations);
  }
}
