package org.personalcontainers.lab.security;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;

/**
 * Assigns additional addresses in the lab network to this host, as an attacker could. They are
 * removed with the lab's bridge.
 */
final class AttackerAddresses {
  private static final int FIRST = 201;

  private AttackerAddresses() {}

  static List<InetAddress> assign(String nodeAddress, int count)
      throws IOException, InterruptedException {
    String network = nodeAddress.substring(0, nodeAddress.lastIndexOf('.') + 1);
    String bridge = bridge(network);
    List<InetAddress> addresses = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String alias = network + (FIRST + i);
      Process ip =
          new ProcessBuilder("ip", "address", "replace", alias + "/32", "dev", bridge)
              .inheritIO()
              .start();
      SecurityAssertions.checkEquals(0, ip.waitFor(), "exit code of assigning address " + alias);
      addresses.add(InetAddress.getByName(alias));
    }
    return addresses;
  }

  private static String bridge(String network) throws IOException {
    return NetworkInterface.networkInterfaces()
        .filter(each ->
            each.getInterfaceAddresses().stream()
                .map(InterfaceAddress::getAddress)
                .anyMatch(address -> address.getHostAddress().startsWith(network)))
        .findFirst()
        .orElseThrow()
        .getName();
  }
}
