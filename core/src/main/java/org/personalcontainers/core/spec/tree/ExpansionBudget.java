package org.personalcontainers.core.spec.tree;

/**
 * Counts what aliases, variables or other references copy. Without a limit, a few hundred bytes can
 * expand to gigabytes. Once it is exceeded, every addition fails.
 */
public final class ExpansionBudget {
  private static final int MAX_VALUES = 50_000;
  private static final int MAX_CHARACTERS = 2_000_000;

  /** For error messages. */
  public static final String LIMIT = MAX_VALUES + " values or " + MAX_CHARACTERS + " characters";

  private long values;
  private long characters;

  /** Counts a copy of the node, and returns whether the total is within the limit. */
  public boolean tryAdd(YamlNode node) {
    values++;
    return switch (node) {
      case YamlNode.Scalar scalar -> tryAddCharacters(scalar.text().length());
      case YamlNode.Mapping mapping ->
          hasRoom()
              && mapping.entries().stream()
                  .allMatch(
                      entry -> tryAddCharacters(entry.key().length()) && tryAdd(entry.value()));
      case YamlNode.Sequence sequence ->
          hasRoom() && sequence.items().stream().allMatch(this::tryAdd);
      case YamlNode.Invalid _ -> hasRoom();
    };
  }

  /** Counts one value with this length. */
  public boolean tryAddValue(int length) {
    values++;
    return tryAddCharacters(length);
  }

  private boolean tryAddCharacters(int count) {
    characters += count;
    return hasRoom();
  }

  public boolean hasRoom() {
    return values <= MAX_VALUES && characters <= MAX_CHARACTERS;
  }
}
