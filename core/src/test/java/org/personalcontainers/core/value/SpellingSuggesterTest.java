package org.personalcontainers.core.value;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingSuggesterTest {
  private static final List<String> WORDS =
      List.of("address", "labels", "availability", "drain", "nodes", "mount");

  @ParameterizedTest
  @CsvSource({
    "adress, address",
    "addresses, address",
    "Address, address",
    "lables, labels",
    "avail, availability",
    "drained, drain",
    "node, nodes",
  })
  void suggestsSimilarWord(String input, String suggestion) {
    assertEquals(Optional.of(suggestion), SpellingSuggester.suggest(input, WORDS));
  }

  @ParameterizedTest
  @CsvSource({"version", "x", "''", "no", "port"})
  void suggestsNothingWithoutSimilarWord(String input) {
    assertEquals(Optional.empty(), SpellingSuggester.suggest(input, WORDS));
  }

  @Property(tries = 100)
  void onlySuggestsCandidates(@ForAll String input, @ForAll List<String> candidates) {
    SpellingSuggester.suggest(input, candidates)
        .ifPresent(word -> assertEquals(true, candidates.contains(word)));
  }
}
