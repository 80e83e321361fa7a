package org.personalcontainers.core.health;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;

/**
 * The object that an event or a finding is about.
 *
 * @param name empty for the cluster itself
 */
public record EventSubject(Kind kind, String name) {
  public static final EventSubject CLUSTER = new EventSubject(Kind.CLUSTER, "");

  /** The kinds of objects. */
  public enum Kind {
    CLUSTER,
    NODE,
    VOLUME,
    BRICK,
    SHARE,
    SOURCE,
    STACK,
    SERVICE,
    ALERT,
    SECRET,
    REGISTRY,
    CERTIFICATE,
    APPROVAL,
    OPERATION,
    JOIN_KEY,
    USER;

    public EventSubject named(Object name) {
      return new EventSubject(this, name.toString());
    }

    /** Returns the kind as it appears in JSON and in filters, such as {@code join-key}. */
    public String code() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Selects subjects by {@code KIND} or {@code KIND/NAME}. */
  public record Filter(String value) {
    public Filter {
      List<String> kinds = Arrays.stream(Kind.values()).map(Kind::code).toList();
      if (!kinds.contains(value.split("/", 2)[0])) {
        throw new IllegalArgumentException(
            "expected KIND or KIND/NAME, where KIND is one of: " + String.join(", ", kinds));
      }
    }

    public boolean matches(EventSubject subject) {
      return value.equals(subject.kind().code()) || value.equals(subject.toString());
    }

    @Override
    public String toString() {
      return value;
    }
  }

  public static EventSubject node(NodeName node) {
    return Kind.NODE.named(node);
  }

  public static EventSubject brick(NodeName node, HostPath path) {
    return Kind.BRICK.named(node + ":" + path);
  }

  /** Returns {@code KIND/NAME}, or {@code cluster}. */
  @Override
  public String toString() {
    return name.isEmpty() ? kind.code() : kind.code() + "/" + name;
  }
}
