package org.personalcontainers.cli.change;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.output.OutputFormat;

/**
 * Shows progress lines. On a terminal they are redrawn in place; otherwise a line is printed when
 * it changes.
 */
public final class ProgressDisplay {
  /** Disables line wrapping, because redrawing relies on the number of lines. */
  private static final String NO_WRAP = "\u001b[?7l";

  private static final String WRAP = "\u001b[?7h";

  /** This many lines fit on almost any terminal, so the terminal height is not queried. */
  private static final int ALWAYS_FITS = 10;

  private final CliConsole console;
  private final PrintStream stream;
  private List<String> shown = List.of();

  /**
   * The status of a node or a service, or plain text if the name is empty.
   *
   * @param width the width of the name column
   */
  public record Line(String name, int width, String status) {
    public Line(String text) {
      this("", 0, text);
    }

    public String text() {
      return name.isEmpty() ? status : name + " ".repeat(width - name.length() + 2) + status;
    }
  }

  /** With JSON or YAML output, progress goes to standard error. */
  public ProgressDisplay(CliConsole console, OutputFormat format) {
    this.console = console;
    this.stream = format == OutputFormat.TABLE ? console.out() : console.err();
  }

  public void show(List<String> text) {
    showLines(text.stream().map(Line::new).toList());
  }

  public void showLines(List<Line> all) {
    List<String> lines = fitToHeight(all);
    if (console.isTerminal()) {
      redraw(lines);
    } else {
      lines.stream()
          .filter(line -> !shown.contains(line))
          .forEach(line -> stream.print(line + "\n"));
    }
    stream.flush();
    shown = List.copyOf(lines);
  }

  /** Lines that scroll off the screen cannot be redrawn and would pile up. */
  private List<String> fitToHeight(List<Line> all) {
    List<String> lines = all.stream().map(Line::text).toList();
    if (!console.isTerminal() || lines.size() <= ALWAYS_FITS) {
      return lines;
    }
    int height = console.environment().terminalHeight().orElse(Integer.MAX_VALUE) - 1;
    return lines.size() <= height ? lines : lastLines(height, collapse(all));
  }

  /** Merges named lines that have the same status. */
  private static List<String> collapse(List<Line> lines) {
    Map<Object, List<Line>> groups = new LinkedHashMap<>();
    for (Line line : lines) {
      Object key = line.name().isEmpty() ? new Object() : line.status();
      groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(line);
    }
    return groups.values().stream().map(ProgressDisplay::summarize).toList();
  }

  private static String summarize(List<Line> lines) {
    Line first = lines.getFirst();
    return lines.size() == 1
        ? first.text()
        : first.name() + " and " + (lines.size() - 1) + " more: " + first.status();
  }

  /** Keeps the last lines, because the final one is the overall status. */
  private static List<String> lastLines(int height, List<String> lines) {
    int hidden = lines.size() - height + 1;
    return lines.size() <= height
        ? lines
        : Stream.concat(Stream.of(hidden + " more lines"), lines.stream().skip(hidden)).toList();
  }

  /** Moves the cursor up and overwrites the previous lines. */
  private void redraw(List<String> lines) {
    if (!shown.isEmpty()) {
      stream.print("\u001b[" + shown.size() + "A\u001b[J");
    }
    stream.print(NO_WRAP);
    lines.forEach(line -> stream.print(line + "\n"));
    stream.print(WRAP);
  }

  /** Restores the terminal and prints a message after an interrupt. */
  void printOnInterrupt(String message) {
    if (console.isTerminal()) {
      stream.print(WRAP);
    }
    stream.println();
    stream.println(message);
    stream.flush();
  }
}
