package org.personalcontainers.manager.monitoring.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Compares messages with the golden file of the calling test class, which has one line for each
 * test method and message. {@code -Dgolden=write} rewrites the file, so run the whole class.
 */
public final class GoldenWording {
  private static final Map<Path, SortedSet<String>> WRITTEN = new HashMap<>();

  private GoldenWording() {}

  public static synchronized void assertWording(String text) {
    StackWalker.StackFrame test =
        StackWalker.getInstance().walk(frames -> frames.skip(1).findFirst()).orElseThrow();
    String testClass = test.getClassName().substring(test.getClassName().lastIndexOf('.') + 1);
    Path file = Path.of("src/test/resources/wording", testClass + ".txt");
    String line = test.getMethodName() + ": " + text.replace("\n", "\\n");
    try {
      if ("write".equals(System.getProperty("golden"))) {
        SortedSet<String> lines = WRITTEN.computeIfAbsent(file, _ -> new TreeSet<>());
        lines.add(line);
        Files.createDirectories(file.getParent());
        Files.write(file, lines, UTF_8);
      }
      assertTrue(
          Files.readAllLines(file, UTF_8).contains(line),
          () -> "not in " + file + "; to update it, run with -Dgolden=write\n" + line);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
