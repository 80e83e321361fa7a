package org.personalcontainers.core.value;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Creates immutable sorted copies of collections, so that iteration order is deterministic. Copies
 * that are found equal share their content. That makes the next comparison fast, and the leader
 * does not keep a list of all hosts for each node.
 */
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

  /** An immutable sorted map that caches its hash code and never needs to be copied. */
  private static final class FrozenMap<K extends Comparable<K>, V> extends AbstractMap<K, V>
      implements SortedMap<K, V> {
    private volatile SortedMap<K, V> content;
    private int hash;

    FrozenMap(Map<K, V> map) {
      this.content = Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
      return content.entrySet();
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
      return content.get(key);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
      return content.containsKey(key);
    }

    @Override
    public @Nullable Comparator<? super K> comparator() {
      return null;
    }

    @Override
    public SortedMap<K, V> subMap(K from, K to) {
      return content.subMap(from, to);
    }

    @Override
    public SortedMap<K, V> headMap(K to) {
      return content.headMap(to);
    }

    @Override
    public SortedMap<K, V> tailMap(K from) {
      return content.tailMap(from);
    }

    @Override
    public K firstKey() {
      return content.firstKey();
    }

    @Override
    public K lastKey() {
      return content.lastKey();
    }

    @Override
    @SuppressWarnings("unchecked") // Equal content has the same type.
    public boolean equals(@Nullable Object other) {
      if (!(other instanceof FrozenMap<?, ?> frozen)) {
        return super.equals(other);
      }
      boolean equal = frozen.hashCode() == hashCode() && content.equals(frozen.content);
      if (equal) {
        content = (SortedMap<K, V>) frozen.content;
      }
      return equal;
    }

    @Override
    public int hashCode() {
      if (hash == 0) {
        hash = content.hashCode();
      }
      return hash;
    }
  }

  /** An immutable sorted set that caches its hash code and never needs to be copied. */
  private static final class FrozenSet<T extends Comparable<T>> extends AbstractSet<T>
      implements SortedSet<T> {
    private volatile SortedSet<T> content;
    private int hash;

    FrozenSet(Collection<T> elements) {
      this.content = Collections.unmodifiableSortedSet(new TreeSet<>(elements));
    }

    @Override
    public Iterator<T> iterator() {
      return content.iterator();
    }

    @Override
    public int size() {
      return content.size();
    }

    @Override
    public boolean contains(@Nullable Object element) {
      return content.contains(element);
    }

    @Override
    public @Nullable Comparator<? super T> comparator() {
      return null;
    }

    @Override
    public SortedSet<T> subSet(T from, T to) {
      return content.subSet(from, to);
    }

    @Override
    public SortedSet<T> headSet(T to) {
      return content.headSet(to);
    }

    @Override
    public SortedSet<T> tailSet(T from) {
      return content.tailSet(from);
    }

    @Override
    public T first() {
      return content.first();
    }

    @Override
    public T last() {
      return content.last();
    }

    @Override
    @SuppressWarnings("unchecked") // Equal content has the same type.
    public boolean equals(@Nullable Object other) {
      if (!(other instanceof FrozenSet<?> frozen)) {
        return super.equals(other);
      }
      boolean equal = frozen.hashCode() == hashCode() && content.equals(frozen.content);
      if (equal) {
        content = (SortedSet<T>) frozen.content;
      }
      return equal;
    }

    @Override
    public int hashCode() {
      if (hash == 0) {
        hash = content.hashCode();
      }
      return hash;
    }
  }
}
