package org.personalcontainers.core.compose;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.List;
import java.util.Locale;

/**
 * A network, config or secret that a stack uses but does not create, with its name in the swarm.
 */
public record ExternalResource(Kind kind, String name) {
  public enum Kind {
    NETWORK,
    CONFIG,
    SECRET;

    public String noun() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The names of all resources of one kind in the swarm. */
  public record Names(List<String> names) {
    public Names {
      names = List.copyOf(names);
    }
  }

  @Override
  public String toString() {
    return kind.noun() + " " + quoted(name);
  }
}
