package org.personalcontainers.core.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class NodeNameTest {
  @Test
  void rejectsInvalidHostName() {
    assertThrows(IllegalArgumentException.class, () -> new NodeName("Pi 1"));
  }

  @Property(tries = 50)
  void toStringReturnsName(@ForAll int number) {
    String name = "pi" + Math.abs((long) number);
    assertEquals(name, new NodeName(name).toString());
  }
}
