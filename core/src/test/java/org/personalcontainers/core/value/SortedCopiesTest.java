package org.personalcontainers.core.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SortedCopiesTest {
  private final TreeMap<String, Integer> source = new TreeMap<>(Map.of("b", 2, "a", 1));

  @Test
  void copyIsIndependentOfSource() {
    SortedMap<String, Integer> copy = SortedCopies.copy(source);
    source.put("c", 3);
    assertEquals(Map.of("a", 1, "b", 2), copy);
  }

  @Test
  void copyIsImmutable() {
    SortedMap<String, Integer> map = SortedCopies.copy(source);
    SortedSet<String> set = SortedCopies.copy(List.of("b", "a"));
    assertThrows(UnsupportedOperationException.class, () -> map.put("c", 3));
    assertThrows(UnsupportedOperationException.class, () -> map.entrySet().clear());
    assertThrows(UnsupportedOperationException.class, () -> set.add("c"));
    assertThrows(UnsupportedOperationException.class, () -> set.iterator().remove());
  }

  @Test
  void doesNotCopyFrozenCollection() {
    SortedMap<String, Integer> map = SortedCopies.copy(source);
    SortedSet<String> set = SortedCopies.copy(List.of("b", "a"));
    assertSame(map, SortedCopies.copy(map));
    assertSame(set, SortedCopies.copy(set));
  }

  @Test
  void equalsCollectionWithSameContent() {
    SortedMap<String, Integer> one = SortedCopies.copy(source);
    SortedMap<String, Integer> other = SortedCopies.copy(source);
    assertEquals(one, other);
    assertEquals(one, other, "cached comparison");
    assertEquals(one, new TreeMap<>(source));
    assertEquals(new TreeMap<>(source), one);
    assertEquals(one.hashCode(), source.hashCode());
    source.put("a", 7);
    assertNotEquals(one, SortedCopies.copy(source));
    assertEquals(
        SortedCopies.copy(Set.of("a", "b")), SortedCopies.copy(new TreeSet<>(Set.of("b", "a"))));
    assertNotEquals(SortedCopies.copy(Set.of("a", "b")), SortedCopies.copy(Set.of("a", "c")));
  }

  @Test
  void iteratesInSortedOrder() {
    assertEquals(List.of("a", "b"), List.copyOf(SortedCopies.copy(source).keySet()));
    assertEquals(List.of("a", "b"), List.copyOf(SortedCopies.copy(List.of("b", "a"))));
  }

  @Test
  void equalCopiesShareTheirContent() {
    SortedMap<String, List<Integer>> one = SortedCopies.copy(Map.of("a", List.of(1)));
    SortedMap<String, List<Integer>> other = SortedCopies.copy(Map.of("a", List.of(1)));
    assertEquals(one, other);
    assertSame(one.get("a"), other.get("a"));
  }

  @Test
  void copiesWithEqualHashCodesKeepTheirContent() {
    SortedSet<String> set = SortedCopies.copy(Set.of("Aa"));
    SortedMap<String, Integer> map = SortedCopies.copy(Map.of("Aa", 1));
    assertNotEquals(set, SortedCopies.copy(Set.of("BB")));
    assertNotEquals(map, SortedCopies.copy(Map.of("BB", 1)));
    assertEquals("Aa", set.first());
    assertEquals("Aa", map.firstKey());
  }
}
