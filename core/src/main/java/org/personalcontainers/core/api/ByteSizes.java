package org.personalcontainers.core.api;

import java.util.Locale;

/** Formats sizes in binary units. */
public final class ByteSizes {
  private static final double MIB = 1 << 20;
  private static final double GIB = 1 << 30;

  private ByteSizes() {}

  public static String format(long bytes) {
    // A small file must not look empty.
    if (bytes > 0 && bytes < MIB / 20) {
      return Math.ceilDiv(bytes, 1024) + " KiB";
    }
    return bytes < GIB
        ? String.format(Locale.ROOT, "%.1f MiB", bytes / MIB)
        : String.format(Locale.ROOT, "%.2f GiB", bytes / GIB);
  }
}
