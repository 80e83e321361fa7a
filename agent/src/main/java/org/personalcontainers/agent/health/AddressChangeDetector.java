package org.personalcontainers.agent.health;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/**
 * Finds the new address of a node in the LAN. The firewall drops that node's connections, but its
 * attempts put the address into the ARP table, with the MAC address that the node had before.
 * Anyone in the LAN can forge that, so it only serves as a hint for the operator.
 */
final class AddressChangeDetector {
  private static final int PING_MILLIS = 500;
  private static final int MAX_CANDIDATES = 3;
  private static final String COMPLETE = "0x2";

  private final Path arpTable;
  private final Predicate<IpAddress> answers;
  private final Map<NodeName, String> macAddresses = new HashMap<>();
  private final Map<NodeName, List<IpAddress>> found = new ConcurrentHashMap<>();

  AddressChangeDetector(Path root, Predicate<IpAddress> answers) {
    this.arpTable = root.resolve("proc/net/arp");
    this.answers = answers;
  }

  static boolean answersPing(IpAddress address) {
    try {
      return InetAddress.ofLiteral(address.value()).isReachable(PING_MILLIS);
    } catch (IOException e) {
      return false;
    }
  }

  /** Takes the result of a probe. */
  synchronized void update(NodeName node, IpAddress address, boolean isReachable) {
    Map<IpAddress, String> table = read();
    if (isReachable) {
      macAddresses.compute(node, (_, old) -> table.getOrDefault(address, old));
      found.remove(node);
      return;
    }
    // Behind a router or a Wi-Fi repeater, many machines have the same MAC address.
    table.values().removeIf(mac -> !mac.equals(macAddresses.get(node)));
    table.remove(address);
    found.put(
        node,
        table.size() > MAX_CANDIDATES
            ? List.of()
            : table.keySet().stream().filter(answers).toList());
  }

  /** Returns the other addresses at which the machine of an unreachable node answers. */
  List<IpAddress> otherAddresses(NodeName node) {
    return found.getOrDefault(node, List.of());
  }

  /** The columns are the address, the hardware type, the flags and the MAC address. */
  private Map<IpAddress, String> read() {
    Map<IpAddress, String> table = new TreeMap<>();
    try {
      Files.readAllLines(arpTable).stream()
          .map(line -> line.split(" +", -1))
          .filter(columns -> columns.length > 3 && columns[2].equals(COMPLETE))
          .forEach(columns -> table.put(new IpAddress(columns[0]), columns[3]));
    } catch (IOException e) {
      // The operator then gets the finding without the hint.
    }
    return table;
  }
}
