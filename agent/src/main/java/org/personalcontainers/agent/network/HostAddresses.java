package org.personalcontainers.agent.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;

/** Lists the machine's current IP addresses. */
public final class HostAddresses {
  /** Interfaces that exist only for containers. They are not reachable from outside. */
  private static final Pattern CONTAINER_INTERFACES =
      Pattern.compile(
          "docker.*|br-[0-9a-f]{12}|veth.*|vx-.*|" + MacvlanHostInterfaces.PREFIX + ".*");

  private HostAddresses() {}

  public static SortedMap<IpAddress, String> list() throws IOException {
    TreeMap<IpAddress, String> addresses = new TreeMap<>();
    for (NetworkInterface networkInterface : NetworkInterface.networkInterfaces().toList()) {
      if (!isContainerInterface(networkInterface.getName())) {
        reachable(networkInterface)
            .forEach(address -> addresses.put(address, networkInterface.getName()));
      }
    }
    return addresses;
  }

  /**
   * Returns the addresses in the subnet. Unlike {@link #list}, this includes loopback addresses.
   */
  public static Set<IpAddress> within(Subnet subnet) throws IOException {
    return NetworkInterface.networkInterfaces()
        .filter(network -> !isContainerInterface(network.getName()))
        .flatMap(NetworkInterface::inetAddresses)
        .map(HostAddresses::of)
        .filter(subnet::contains)
        .collect(Collectors.toSet());
  }

  public static IpAddress of(InetAddress address) {
    return new IpAddress(address.getHostAddress().replaceFirst("%.*", ""));
  }

  public static boolean isContainerInterface(String networkInterface) {
    return CONTAINER_INTERFACES.matcher(networkInterface).matches();
  }

  private static List<IpAddress> reachable(NetworkInterface network) {
    return network
        .inetAddresses()
        .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
        .map(HostAddresses::of)
        .toList();
  }
}
