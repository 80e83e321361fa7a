package org.personalcontainers.core.value;

import java.util.Locale;

/**
 * The name of a node in cluster.yml. It is also the node's host name and its name in the hosts
 * file.
 */
public record NodeName(String value) implements StringValue<NodeName> {
  public NodeName {
    NameValidator.validate("node name", value, NameValidator.HOST, 63);
  }

  /** Converts a host name to its form in cluster.yml: lowercase and without the domain. */
  public static String withoutDomain(String host) {
    return host.split("\\.", 2)[0].toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return value;
  }
}
