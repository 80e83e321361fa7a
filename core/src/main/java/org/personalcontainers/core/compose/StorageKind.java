package org.personalcontainers.core.compose;

import java.util.Locale;

/** Where a stack keeps the data of a volume. */
public enum StorageKind {
  /** An image in the block store, mounted on one node at a time. */
  BLOCK,
  /** A directory on the shared volume. */
  SHARED,
  /** A Docker volume on one node. */
  LOCAL;

  /** Returns the value of {@code x-storage}. */
  public String keyword() {
    return name().toLowerCase(Locale.ROOT);
  }
}
