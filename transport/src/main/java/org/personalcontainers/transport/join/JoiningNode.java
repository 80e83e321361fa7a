package org.personalcontainers.transport.join;

import java.util.regex.Pattern;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/**
 * The identity of a node that requests to join, except for its public key.
 *
 * @param address the address at which other nodes reach it
 * @param machine the machine id, which outlives the node's name and key
 */
public record JoiningNode(NodeName name, IpAddress address, String machine) {
  private static final Pattern MACHINE = Pattern.compile("[0-9A-Za-z-]{1,64}");

  public JoiningNode {
    if (!MACHINE.matcher(machine).matches()) {
      throw new IllegalArgumentException(
          "a machine id must consist of 1 to 64 letters, digits or hyphens");
    }
  }
}
