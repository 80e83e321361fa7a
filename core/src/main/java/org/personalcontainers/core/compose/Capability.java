package org.personalcontainers.core.compose;

import java.util.Locale;
import java.util.Optional;

/** A Linux capability without the prefix CAP_, or ALL. The kernel decides which ones exist. */
public record Capability(String name) {
  public static final Capability ALL = new Capability("ALL");
  public static final Capability NET_ADMIN = new Capability("NET_ADMIN");
  public static final Capability NET_RAW = new Capability("NET_RAW");

  public Capability {
    if (!isName(name)) {
      throw new IllegalArgumentException("invalid capability");
    }
  }

  /** Like Docker, ignores the case and the prefix. Returns empty if the text is no name. */
  public static Optional<Capability> parse(String text) {
    return Optional.of(text.strip().toUpperCase(Locale.ROOT).replaceFirst("^CAP_", ""))
        .filter(Capability::isName)
        .map(Capability::new);
  }

  private static boolean isName(String text) {
    return text.matches("[A-Z_]{1,32}");
  }
}
