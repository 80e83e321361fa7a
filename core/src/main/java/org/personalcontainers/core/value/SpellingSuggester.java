package org.personalcontainers.core.value;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests the intended word for a misspelled one. */
public final class SpellingSuggester {
  private static final int MAX_WORD_LENGTH = 64;
  private static final int MAX_CANDIDATES = 1_000;

  private SpellingSuggester() {}

  /** Formats a suggestion as the remedy of a problem. */
  public static String didYouMean(String suggestion) {
    return "did you mean \"" + suggestion + "\"?";
  }

  /** Returns the most similar candidate, or empty if none is similar. */
  public static Optional<String> suggest(String input, Collection<String> candidates) {
    if (input.length() > MAX_WORD_LENGTH) {
      return Optional.empty();
    }
    String lower = input.toLowerCase(Locale.ROOT);
    return candidates.stream()
        .limit(MAX_CANDIDATES)
        .filter(candidate -> candidate.length() <= MAX_WORD_LENGTH)
        .filter(candidate -> isSimilar(lower, candidate))
        .min(Comparator.comparingInt((String candidate) -> distance(lower, candidate)));
  }

  private static boolean isSimilar(String input, String candidate) {
    int shorter = Math.min(input.length(), candidate.length());
    boolean isPrefix = shorter >= 4 && (input.startsWith(candidate) || candidate.startsWith(input));
    return isPrefix || distance(input, candidate) <= tolerance(candidate);
  }

  /** Allows a third of the characters to differ, but none in words of one or two characters. */
  private static int tolerance(String candidate) {
    return candidate.length() < 3 ? 0 : Math.max(1, candidate.length() / 3);
  }

  /**
   * Returns the edit distance, counting insertions, deletions, substitutions and adjacent
   * transpositions.
   */
  private static int distance(String left, String right) {
    int[][] distances = new int[left.length() + 1][right.length() + 1];
    for (int i = 0; i <= left.length(); i++) {
      for (int j = 0; j <= right.length(); j++) {
        distances[i][j] =
            Math.min(i, j) == 0 ? Math.max(i, j) : minCost(distances, left, right, i, j);
      }
    }
    return distances[left.length()][right.length()];
  }

  private static int minCost(int[][] distances, String left, String right, int i, int j) {
    int replaced = distances[i - 1][j - 1] + (left.charAt(i - 1) == right.charAt(j - 1) ? 0 : 1);
    int cost = Math.min(replaced, Math.min(distances[i - 1][j], distances[i][j - 1]) + 1);
    boolean swapped =
        i > 1
            && j > 1
            && left.charAt(i - 1) == right.charAt(j - 2)
            && left.charAt(i - 2) == right.charAt(j - 1);
    return swapped ? Math.min(cost, distances[i - 2][j - 2] + 1) : cost;
  }
}
