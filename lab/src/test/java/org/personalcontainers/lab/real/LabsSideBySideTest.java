package org.personalcontainers.lab.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.NodeName;

/** Two labs on one machine are isolated from each other. */
@RealNodes(1)
class LabsSideBySideTest {
  @Test
  void faultsInOneLabDoNotAffectAnother(RealLab first) {
    RealNode node = first.node("pi1");
    String bootTime = node.output("stat", "-c", "%Y", "/proc/1");
    RealLab second = newLab();
    try {
      second.up(1, List.of(new NodeName("mallory")));
      RealNode sameName = second.node("pi1");

      assertNotEquals(node.address(), sameName.address());
      assertFalse(sameName.run("ping", "-c", "1", "-W", "1", node.address()).ok());
      second.disconnect(sameName.name());
      second.kill(List.of(sameName.name()));
      assertEquals(List.of("mallory"), running(second));
    } finally {
      second.down();
    }

    assertFalse(second.exists());
    assertEquals(bootTime, node.output("stat", "-c", "%Y", "/proc/1"));
    assertTrue(first.status().contains(" connected"), first.status());
  }

  private static List<String> running(RealLab lab) {
    return lab.nodes().stream()
        .filter(RealNode::isRunning)
        .map(node -> node.name().value())
        .toList();
  }

  private static RealLab newLab() {
    RealLab lab =
        RealLab.of(LabHome.fromEnvironment(), RealNodesExtension.uniqueName(), System.out::println);
    lab.bindToCurrentProcess();
    return lab;
  }
}
