package org.personalcontainers.manager.store.history;

import java.util.List;
import java.util.StringJoiner;

/** Computes a line diff of two texts, with a minus for removed lines and a plus for added lines. */
public final class LineDiff {
  /** Above this many line pairs, the diff lists all old lines and then all new lines. */
  private static final long MAX_PAIRS = 4_000_000;

  private final List<String> before;
  private final List<String> after;
  private final StringJoiner lines = new StringJoiner("\n", "", "\n").setEmptyValue("");

  private LineDiff(List<String> before, List<String> after) {
    this.before = before;
    this.after = after;
  }

  public static String of(String before, String after) {
    List<String> old = before.lines().toList();
    List<String> updated = after.lines().toList();
    int head = commonPrefixLength(old, updated);
    int tail =
        commonPrefixLength(
            old.subList(head, old.size()).reversed(),
            updated.subList(head, updated.size()).reversed());
    return new LineDiff(
            old.subList(head, old.size() - tail), updated.subList(head, updated.size() - tail))
        .text();
  }

  private static int commonPrefixLength(List<String> one, List<String> other) {
    int same = 0;
    while (same < one.size() && same < other.size() && one.get(same).equals(other.get(same))) {
      same++;
    }
    return same;
  }

  private String text() {
    if ((long) before.size() * after.size() > MAX_PAIRS) {
      before.forEach(line -> lines.add("- " + line));
      after.forEach(line -> lines.add("+ " + line));
      return lines.toString();
    }
    walk(longestCommon());
    return lines.toString();
  }

  /** Returns the length of the longest common subsequence for each pair of suffixes. */
  private int[][] longestCommon() {
    int[][] common = new int[before.size() + 1][after.size() + 1];
    for (int i = before.size() - 1; i >= 0; i--) {
      for (int j = after.size() - 1; j >= 0; j--) {
        common[i][j] =
            before.get(i).equals(after.get(j))
                ? common[i + 1][j + 1] + 1
                : Math.max(common[i + 1][j], common[i][j + 1]);
      }
    }
    return common;
  }

  private void walk(int[][] common) {
    int i = 0;
    int j = 0;
    while (i < before.size() || j < after.size()) {
      if (i < before.size() && j < after.size() && before.get(i).equals(after.get(j))) {
        i++;
        j++;
      } else if (j == after.size() || (i < before.size() && common[i + 1][j] >= common[i][j + 1])) {
        lines.add("- " + before.get(i++));
      } else {
        lines.add("+ " + after.get(j++));
      }
    }
  }
}
