package org.personalcontainers.lab.commands;

import org.personalcontainers.core.value.NodeName;

/** Initial values of command fields, which picocli replaces when it parses the command line. */
final class ArgumentPlaceholders {
  static final NodeName NODE = new NodeName("unset");

  private ArgumentPlaceholders() {}
}
