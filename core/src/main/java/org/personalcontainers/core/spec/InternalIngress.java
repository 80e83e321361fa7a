package org.personalcontainers.core.spec;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;

/**
 * The entry point for private services. The agent of each ingress node forwards the port to the
 * local ingress container.
 *
 * @param addresses a node listens on those of its addresses that are in this range
 * @param challenge the ACME challenge for internal host names
 */
public record InternalIngress(Subnet addresses, int port, IngressSpec.Challenge challenge) {
  /** The name of the entry point in Traefik labels. */
  public static final String ENTRY_POINT = "internal";

  /** The port of the entry point in the ingress container, and the default port on the nodes. */
  public static final int CONTAINER_PORT = 8443;

  /** RFC 1918, shared address space (Tailscale), loopback, and IPv6 unique local addresses. */
  private static final List<Subnet> PRIVATE =
      Stream.of(
              "10.0.0.0/8",
              "172.16.0.0/12",
              "192.168.0.0/16",
              "100.64.0.0/10",
              "127.0.0.0/8",
              "fc00::/7",
              "::1/128")
          .map(Subnet::parse)
          .toList();

  public InternalIngress {
    checkPrivate(addresses);
    checkPort(port);
  }

  /** Parses a private address or subnet. */
  public static Subnet parseAddresses(String text) {
    if (text.contains("/")) {
      return checkPrivate(Subnet.parse(text));
    }
    IpAddress address = new IpAddress(text);
    return checkPrivate(new Subnet(address, address.isIpv4() ? 32 : 128));
  }

  /** The inverse of {@link #parseAddresses}. */
  public static String format(Subnet addresses) {
    return addresses.first().equals(addresses.last())
        ? addresses.base().value()
        : addresses.toString();
  }

  private static Subnet checkPrivate(Subnet addresses) {
    if (PRIVATE.stream().noneMatch(range -> range.contains(addresses))) {
      throw new InvalidValueException(
          format(addresses) + " is not a private address",
          "use a LAN or VPN address such as 192.168.1.11, a subnet such as 192.168.1.0/24, or"
              + " 127.0.0.1 for an SSH tunnel");
    }
    return addresses;
  }

  /** Rejects the ports that the nodes already use. */
  public static int checkPort(int port) {
    if (port < 1 || port > 65_535) {
      throw new InvalidValueException("invalid port " + port, "use a port from 1 to 65535");
    }
    if (Set.of(22, 80, 443, 2377, 7946).contains(port)
        || (port >= 7670 && port <= 7675)
        || (port >= 24_007 && port <= 24_135)) {
      throw new InvalidValueException(
          "port " + port + " is already used on every address of the nodes",
          "use another port, such as " + CONTAINER_PORT);
    }
    return port;
  }

  public static boolean isPrivate(IpAddress address) {
    return PRIVATE.stream().anyMatch(range -> range.contains(address));
  }

  @Override
  public String toString() {
    return format(addresses) + " port " + port;
  }
}
