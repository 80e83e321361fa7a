package org.personalcontainers.agent.mount;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.agent.network.HostsFile;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/**
 * The hosts that a Gluster client asks for the volfile, in order. A client keeps the source address
 * of its first connection to glusterd. If that is a loopback address, it can never move on to
 * another node, and misses all later brick changes. A node's own name often resolves to 127.0.1.1,
 * so its address in the cluster comes first.
 */
record VolfileServers(List<String> hosts) {
  private static final String LOCALHOST = "localhost";

  /** This node's name stays in the list, because it still works after a change of address. */
  static VolfileServers of(List<NodeName> nodes, Optional<HostsFile.Entry> self) {
    List<String> hosts = new ArrayList<>();
    for (NodeName node : nodes) {
      if (self.isPresent() && self.get().name().equals(node)) {
        localAddress(nodes, self).ifPresent(hosts::add);
      }
      hosts.add(node.value());
    }
    return new VolfileServers(hosts.isEmpty() ? List.of(LOCALHOST) : hosts);
  }

  /** Asks this node's glusterd before the given nodes. */
  static VolfileServers localFirst(List<NodeName> nodes, Optional<HostsFile.Entry> self) {
    String local = localAddress(nodes, self).orElse(LOCALHOST);
    return new VolfileServers(
        Stream.concat(Stream.of(local), nodes.stream().map(NodeName::value)).toList());
  }

  /** Returns empty for a volume on one node, which must still mount if the network changes. */
  private static Optional<String> localAddress(
      List<NodeName> nodes, Optional<HostsFile.Entry> self) {
    return self.map(HostsFile.Entry::address)
        .filter(address -> nodes.size() > 1 && address.isIpv4())
        .map(IpAddress::value);
  }

  static Optional<HostsFile.Entry> self(NodeFileSystem files) throws IOException {
    return new HostsFile(files, "/etc/hosts").localEntry();
  }

  String source(VolumeName volume) {
    return hosts.getFirst() + ":/" + volume;
  }

  /** Returns the text to append to the other mount options. */
  String backupOption() {
    return hosts.size() == 1
        ? ""
        : ",backup-volfile-servers=" + String.join(":", hosts.subList(1, hosts.size()));
  }
}
