package org.personalcontainers.manager.store.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LineDiffTest {
  @Test
  void marksRemovedAndAddedLines() {
    assertEquals("", LineDiff.of("a\nb\n", "a\nb\n"));
    assertEquals("- b\n+ x\n+ d\n", LineDiff.of("a\nb\nc\n", "a\nx\nc\nd\n"));
    assertEquals("+ a\n", LineDiff.of("", "a\n"));
    assertEquals("- a\n", LineDiff.of("a\n", ""));
  }

  @Test
  void listsAllLinesOfVeryLongTexts() {
    String before = "x\n".repeat(3000);
    String after = "y\n".repeat(3000);
    assertEquals(6000, LineDiff.of(before, after).lines().count());
  }
}
