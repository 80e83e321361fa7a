package org.personalcontainers.core.spec;

import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Creates immutable sorted copies of collections, so that iteration order is deterministic. */
public final class SortedCopies {
  private SortedCopies() {}

  public static <K extends Comparable<K>, V> SortedMap<K, V> copy(Map<K, V> map) {
    return map instanceof FrozenMap<K, V> frozen ? frozen : new FrozenMap<>(map);
  }

  public static <T extends Comparable<T>> SortedSet<T> copy(Collection<T> elements) {
    return elements instanceof FrozenSet<T> frozen ? frozen : new FrozenSet<>(elements);
  }

  /** Returns a copy with the entry added or replaced. */
  public static <K extends Comparable<K>, V> SortedMap<K, V> with(
      SortedMap<K, V> map, K key, V value) {
    TreeMap<K, V> changed = new TreeMap<>(map);
    changed.put(key, value);
    return copy(changed);
  }

  /** Returns a copy without the key. */
  public static <K extends Comparable<K>, V> SortedMap<K, V> without(SortedMap<K, V> map, K key) {
    TreeMap<K, V> changed = new TreeMap<>(map);
    changed.remove(key);
    return copy(changed);
  }
}
