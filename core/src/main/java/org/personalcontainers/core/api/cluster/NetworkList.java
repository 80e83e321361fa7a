package org.personalcontainers.core.api.cluster;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.Subnet;

/** The networks in the cluster spec. */
public record NetworkList(List<Network> networks) {
  public NetworkList {
    networks = List.copyOf(networks);
  }

  /**
   * One network.
   *
   * @param subnet empty if Docker chooses the subnet
   * @param ranges the addresses that each node assigns to the containers of a macvlan network
   */
  public record Network(
      NetworkName name,
      Driver driver,
      Optional<Subnet> subnet,
      State state,
      SortedMap<NodeName, Subnet> ranges) {
    public Network {
      ranges = SortedCopies.copy(ranges);
    }
  }

  /** The Docker network driver. */
  public enum Driver {
    OVERLAY,
    MACVLAN
  }

  /** The observed state of a network. */
  public enum State {
    PENDING,
    CREATED,
    /** No swarm manager is reachable. */
    UNKNOWN
  }
}
