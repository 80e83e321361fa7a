package org.personalcontainers.core.compose;

import java.util.Locale;

/** Something of the admins that a stack with an owner can use only with their permission. */
public record SharedResource(Kind kind, String name) {
  public enum Kind {
    SECRET,
    NETWORK,
    REGISTRY,
    SHARE,
    WRITABLE_SHARE,
    /** An address that the ingress requests for each client. The ingress reaches every stack. */
    FORWARD_AUTH;

    public SharedResource named(Object name) {
      return new SharedResource(this, name.toString());
    }

    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public String describe() {
    return (kind == Kind.WRITABLE_SHARE ? "write access to share" : kind.label()) + " " + name;
  }
}
