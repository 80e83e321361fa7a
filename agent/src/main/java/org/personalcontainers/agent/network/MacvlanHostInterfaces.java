package org.personalcontainers.agent.network;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.step.MacvlanRoute;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;

/**
 * Manages the node's own macvlan interfaces and their routes. The kernel passes no traffic between
 * a parent interface and its macvlan interfaces, so a node needs one of its own to reach its
 * containers.
 */
public final class MacvlanHostInterfaces {
  static final String PREFIX = "pc-macvlan";

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final NodeFileSystem files;
  private final CommandRunner runner;

  public MacvlanHostInterfaces(NodeFileSystem files, CommandRunner runner) {
    this.files = files;
    this.runner = runner;
  }

  /** Returns the destinations of the routes. */
  public SortedSet<Subnet> observe() throws IOException {
    SortedSet<Subnet> destinations = new TreeSet<>();
    if (existing().isEmpty()) {
      return destinations;
    }
    for (String line : files.readPseudoFile("/proc/1/net/route").lines().toList()) {
      String[] fields = line.split("\\s+", -1);
      if (fields[0].startsWith(PREFIX)) {
        // The kernel prints addresses as little-endian numbers on amd64 and arm64.
        int base = Integer.reverseBytes(HexFormat.fromHexDigits(fields[1]));
        byte[] bytes = HexFormat.of().parseHex(HexFormat.of().toHexDigits(base));
        var address = new IpAddress(InetAddress.getByAddress(bytes).getHostAddress());
        destinations.add(new Subnet(address, Integer.bitCount(HexFormat.fromHexDigits(fields[7]))));
      }
    }
    return destinations;
  }

  private List<String> existing() throws IOException {
    return files.list("/sys/class/net").stream().filter(name -> name.startsWith(PREFIX)).toList();
  }

  public void replace(List<MacvlanRoute> routes) throws IOException {
    for (String name : existing()) {
      run("ip link delete " + name);
    }
    Map<InterfaceName, String> names = new HashMap<>();
    for (MacvlanRoute route : routes) {
      if (!names.containsKey(route.parent())) {
        String name = PREFIX + names.size();
        create(name, route);
        names.put(route.parent(), name);
      }
      run(
          "ip route replace %s dev %s src %s"
              .formatted(route.destination(), names.get(route.parent()), route.source()));
    }
  }

  /**
   * The interface takes no address from the LAN. It sends ARP requests from a link-local address,
   * and answers only containers, so that other machines never map the node's address to it. The MAC
   * address is stable for the containers' ARP caches. Without multicast, mDNS ignores it.
   */
  private void create(String name, MacvlanRoute route) throws IOException {
    byte[] source = InetAddress.ofLiteral(route.source().value()).getAddress();
    run(
        "ip link add %s link %s address 02:68:%s type macvlan mode bridge"
            .formatted(name, route.parent(), HexFormat.ofDelimiter(":").formatHex(source)));
    set("ipv4/conf/" + name + "/arp_announce", "2");
    set("ipv4/conf/" + name + "/arp_filter", "1");
    if (files.exists("/proc/sys/net/ipv6")) {
      set("ipv6/conf/" + name + "/disable_ipv6", "1");
    }
    run("ip address add 169.254.0.%d/32 scope link dev %s".formatted(source[3] & 0xff, name));
    run("ip link set " + name + " multicast off up");
  }

  private void set(String key, String value) throws IOException {
    runner.runChecked(TIMEOUT, List.of("tee", "/proc/sys/net/" + key), value);
  }

  private void run(String command) throws IOException {
    runner.runChecked(TIMEOUT, List.of(command.split(" ")));
  }
}
