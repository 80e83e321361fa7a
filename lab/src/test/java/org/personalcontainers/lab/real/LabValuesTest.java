package org.personalcontainers.lab.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.NodeName;

/** Tests the validation and serialization of the lab's value types. */
class LabValuesTest {
  private static final NodeName ONE = new NodeName("pi1");
  private static final NodeName TWO = new NodeName("pi2");

  @Test
  void partitionIsSymmetric() {
    assertEquals(Partition.between(ONE, TWO), Partition.between(TWO, ONE));
    assertThrows(LabException.InvalidRequestException.class, () -> Partition.between(ONE, ONE));
  }

  @Test
  void partitionRoundTripsThroughText() {
    for (Partition partition : List.of(new Partition.FromAll(ONE), Partition.between(TWO, ONE))) {
      assertEquals(partition, Partition.parse(partition.toString()));
    }
  }

  @Test
  void netemProfileRoundTripsThroughText() {
    NetemProfile profile =
        new NetemProfile(Optional.of("1mbit"), Optional.empty(), Optional.of("5%"));

    assertEquals(profile, NetemProfile.parse(profile.toString()));
  }

  @Test
  void rejectsEmptyOrInvalidNetemProfile() {
    assertThrows(
        LabException.InvalidRequestException.class,
        () -> new NetemProfile(Optional.empty(), Optional.empty(), Optional.empty()));
    assertThrows(
        LabException.InvalidRequestException.class,
        () -> new NetemProfile(Optional.of("fast"), Optional.empty(), Optional.empty()));
  }

  @Test
  void rejectsPlainHostNamedLikeNode() {
    assertThrows(
        LabException.InvalidRequestException.class,
        () -> new LabLayout(3, List.of(new NodeName("pi9"))));
  }

  @Test
  void ownerWithReusedPidIsDead() {
    OwnerProcess current = OwnerProcess.current();

    assertTrue(OwnerProcess.parse(current.toString()).isAlive());
    assertFalse(new OwnerProcess(current.pid(), current.start() + "0").isAlive());
  }

  @Test
  void parsesStartTimeAfterAnyProcessName() {
    String stat = "7 (a) S (b) S 1 7 7 0 -1 4194304 102 0 0 0 0 0 0 0 20 0 1 0 6142362 2998272 388";

    assertEquals(6142362, OwnerProcess.startTicks(stat));
  }

  @Test
  void rejectsInvalidLabHome() {
    assertThrows(
        LabException.InvalidRequestException.class,
        () -> new LabHome(Path.of("/" + "long".repeat(20))));
    assertThrows(
        LabException.InvalidRequestException.class, () -> new LabHome(Path.of("/with space")));
    assertThrows(
        LabException.InvalidRequestException.class, () -> new LabHome(Path.of("relative")));
  }
}
