package org.personalcontainers.core.compose;

import java.util.Optional;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * A published port of a service.
 *
 * @param published the external port; if empty, swarm chooses one
 * @param target the container port
 */
public record ServicePort(Optional<Range> published, Range target, Protocol protocol, Mode mode) {
  /** An inclusive range of ports. */
  public record Range(int first, int last) {
    private static final int MAX_PORT = 65_535;

    public Range {
      if (first < 1 || last > MAX_PORT || first > last) {
        throw new InvalidValueException(
            "invalid port " + format(first, last),
            "use ports from 1 to " + MAX_PORT + ", with the lower port of a range first");
      }
    }

    public boolean overlaps(Range other) {
      return first <= other.last && other.first <= last;
    }

    public int count() {
      return last - first + 1;
    }

    private static String format(int first, int last) {
      return first == last ? String.valueOf(first) : first + "-" + last;
    }

    @Override
    public String toString() {
      return format(first, last);
    }
  }

  public enum Protocol {
    TCP,
    UDP,
    SCTP
  }

  /**
   * An ingress port is published on every node, a host port only on the nodes that run a task of
   * the service.
   */
  public enum Mode {
    INGRESS,
    HOST
  }
}
