package org.personalcontainers.lab.drill.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.LabException;

class BootstrapFaultPickerTest {
  private static final List<String> STEPS =
      List.of(
          "pi1: write 2 nodes to /etc/hosts",
          "pi1: initialize the swarm at 192.0.2.1",
          "pi1: create empty directory /gluster/volumes/docker/brick.1",
          "pi2: create empty directory /gluster/volumes/docker/brick.1",
          "pi1: create volume docker",
          "pi1: start volume docker",
          "pi1: mount volume docker at /opt/docker",
          "pi2: mount volume docker at /opt/docker",
          "pi1: create the standard directories in /opt/docker",
          "pi2: manager joined the Raft group");

  @Test
  void sameSeedPicksSameFaults() {
    assertEquals(
        new BootstrapFaultPicker(4711).pick(STEPS, 8),
        new BootstrapFaultPicker(4711).pick(STEPS, 8));
    assertNotEquals(
        new BootstrapFaultPicker(4711).pick(STEPS, 8),
        new BootstrapFaultPicker(4712).pick(STEPS, 8));
  }

  @Test
  void alwaysPicksBrickVolumeStartAndRaftJoin() {
    for (long seed : LongStream.range(0, 200).toArray()) {
      Set<String> picked =
          new BootstrapFaultPicker(seed)
              .pick(STEPS, 8).stream()
                  .map(injection -> injection.point().step())
                  .collect(Collectors.toSet());
      assertEquals(8, picked.size());
      assertTrue(picked.stream().anyMatch(step -> step.contains("create empty directory")));
      assertTrue(picked.contains("pi1: start volume docker"));
      assertTrue(picked.contains("pi2: manager joined the Raft group"));
    }
  }

  @Test
  void picksEachFaultTwiceInEight() {
    var faults =
        new BootstrapFaultPicker(1)
            .pick(STEPS, 8).stream()
                .collect(
                    Collectors.groupingBy(
                        BootstrapFaultPicker.Injection::fault, Collectors.counting()));
    for (BootstrapFault fault : BootstrapFault.values()) {
      assertEquals(2, faults.get(fault));
    }
  }

  @Test
  void onlyPcctlHasFallbackFault() {
    assertEquals(BootstrapFault.MANAGER, BootstrapFault.COMMAND.fallback());
    assertThrows(LabException.class, BootstrapFault.MANAGER::fallback);
    assertThrows(LabException.class, BootstrapFault.AGENT::fallback);
  }

  @Test
  void targetsJoiningManagerItself() {
    BootstrapFaultPoint join =
        point("pi2: manager joined the Raft group", BootstrapFaultPoint.StepOwner.THIS_NODE);
    BootstrapFaultPoint start =
        point("pi2: start volume docker", BootstrapFaultPoint.StepOwner.ANY_NODE);
    assertEquals("pi2", BootstrapFault.MANAGER.node("pi1", join));
    assertEquals("pi1", BootstrapFault.MANAGER.node("pi1", start));
  }

  @Test
  void matchesEventWithOrWithoutNodePrefix() {
    BootstrapFaultPoint point =
        point("pi2: manager joined the Raft group", BootstrapFaultPoint.StepOwner.THIS_NODE);
    assertEquals("pi2", point.node());
    assertTrue(point.isReported(List.of(event("manager joined the Raft group"))));
    assertTrue(point.isReported(List.of(event("pi2: manager joined the Raft group"))));
    assertTrue(!point.isReported(List.of(event("retrying: pi2: manager joined the Raft group"))));
  }

  @Test
  void matchesClusterWideStepOnAnyNode() {
    String step = "pi1: create the standard directories in /opt/docker";
    assertTrue(
        point(step, BootstrapFaultPoint.StepOwner.ANY_NODE)
            .isReported(List.of(event("create the standard directories in /opt/docker"))));
    assertTrue(
        !point(step, BootstrapFaultPoint.StepOwner.THIS_NODE)
            .isReported(List.of(event("create the standard directories in /opt/docker"))));
    for (BootstrapFaultPicker.Injection injection :
        new BootstrapFaultPicker(1).pick(STEPS, STEPS.size())) {
      boolean perNode =
          injection.point().step().contains("mount volume")
              || injection.point().step().contains("empty directory");
      assertEquals(
          perNode
              ? BootstrapFaultPoint.StepOwner.THIS_NODE
              : BootstrapFaultPoint.StepOwner.ANY_NODE,
          injection.point().owner());
    }
  }

  private static BootstrapFaultPoint point(String step, BootstrapFaultPoint.StepOwner owner) {
    return new BootstrapFaultPoint(step, BootstrapFaultPoint.Phase.AFTER, owner);
  }

  private static ClusterEvent event(String text) {
    return new ClusterEvent(
        1,
        Instant.EPOCH,
        EventType.STEP_COMPLETED,
        ClusterEvent.Severity.INFO,
        EventSubject.node(new NodeName("pi2")),
        Optional.empty(),
        text);
  }
}
