package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.change.ProgressDisplay.Line;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.output.OutputFormat;

/** Tests fifty nodes on a terminal with twelve lines, the last of which holds the cursor. */
final class ProgressDisplayTest {
  private static final String CURSOR_UP_ELEVEN_LINES = "\u001b[11A";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ProgressDisplay progress = new ProgressDisplay(terminal(), OutputFormat.TABLE);

  private CliConsole terminal() {
    PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
    Map<String, String> variables = Map.of(CliResult.HEIGHT, "12");
    return new CliConsole(
        InputStream.nullInputStream(),
        out,
        out,
        new CliResult.FakeEnvironment(variables, CliEnvironment.OutputKind.TERMINAL));
  }

  private String draw(List<Line> nodes) {
    output.reset();
    List<Line> all = new ArrayList<>(nodes);
    all.add(new Line("home: reconciling"));
    progress.showLines(all);
    return output.toString(StandardCharsets.UTF_8).replaceAll("\u001b\\[\\?7[hl]", "");
  }

  private static List<Line> nodes(String status) {
    return IntStream.range(10, 60).mapToObj(node -> new Line("pi" + node, 4, status)).toList();
  }

  @Test
  void collapsesLinesWithSameStatus() {
    List<Line> nodes = new ArrayList<>(nodes("Ready"));
    nodes.set(7, new Line("pi17", 4, "join the swarm (2s)"));
    String expected = "pi10 and 48 more: Ready\npi17  join the swarm (2s)\nhome: reconciling\n";
    assertEquals(expected, draw(nodes));
  }

  @Test
  void drawsNoMoreLinesThanFit() {
    List<Line> nodes =
        nodes("").stream()
            .map(line -> new Line(line.name(), 4, "status of " + line.name()))
            .toList();
    String first = draw(nodes);
    assertEquals(11, first.lines().count(), first);
    assertTrue(first.startsWith("41 more lines\npi51  status of pi51\n"), first);
    assertTrue(first.endsWith("\nhome: reconciling\n"), first);
    assertTrue(
        draw(nodes).startsWith(CURSOR_UP_ELEVEN_LINES), "all previous lines are overwritten");
  }

  /** Prints the terminal height as pcctl detects it. */
  static final class TerminalHeightPrinter {
    private TerminalHeightPrinter() {}

    public static void main(String[] command) {
      System.out.println(CliEnvironment.ofProcess().terminalHeight().orElse(0));
    }
  }

  @Test
  void detectsTerminalHeight(@TempDir Path directory) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String command = "stty rows 33; %s '%s'".formatted(java, TerminalHeightPrinter.class.getName());
    ProcessResult result =
        ProcessResult.run(
            directory,
            Map.of("CLASSPATH", System.getProperty("java.class.path")),
            List.of("script", "-qec", command, "/dev/null"));
    assertEquals("33", result.out().strip(), result.err());
  }
}
