package org.personalcontainers.cli.output;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/**
 * A text table in which each column is as wide as its widest cell. All rows must have the same
 * number of cells.
 */
public record TextTable(List<List<String>> rows) {
  private static final int GAP = 2;

  public TextTable {
    rows = rows.stream().map(List::copyOf).toList();
  }

  public static TextTable ofRow(String... cells) {
    return new TextTable(List.of(List.of(cells)));
  }

  public static Builder builder(String... headings) {
    Builder builder = new Builder();
    if (headings.length > 0) {
      builder.add(headings);
    }
    return builder;
  }

  public void print(PrintStream out) {
    lines().forEach(line -> out.print(line + "\n"));
  }

  public List<String> lines() {
    int[] widths = widths();
    return rows.stream().map(row -> line(row, widths)).toList();
  }

  private static String line(List<String> row, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < row.size() - 1; column++) {
      String cell = row.get(column);
      line.append(cell).append(" ".repeat(widths[column] + GAP - length(cell)));
    }
    return line.append(row.getLast()).toString();
  }

  private int[] widths() {
    int[] widths = new int[rows.isEmpty() ? 0 : rows.getFirst().size()];
    for (List<String> row : rows) {
      for (int column = 0; column < widths.length; column++) {
        widths[column] = Math.max(widths[column], length(row.get(column)));
      }
    }
    return widths;
  }

  private static int length(String cell) {
    return cell.codePointCount(0, cell.length());
  }

  /** Collects the rows of a table. */
  public static final class Builder {
    private final List<List<String>> rows = new ArrayList<>();

    public void add(String... cells) {
      add(List.of(cells));
    }

    public void add(List<String> cells) {
      rows.add(cells);
    }

    public TextTable build() {
      return new TextTable(rows);
    }
  }
}
