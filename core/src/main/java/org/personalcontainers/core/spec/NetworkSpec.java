package org.personalcontainers.core.spec;

import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.SettingName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StoredDefault;
import org.personalcontainers.core.value.Subnet;

/** The desired state of a network. */
public sealed interface NetworkSpec {
  /** The default subnet of the ingress network. */
  Subnet INGRESS_SUBNET = Subnet.parse("172.20.20.0/24");

  NetworkName name();

  /** A network that spans all nodes. If it has no subnet, Docker chooses one. */
  record Overlay(
      NetworkName name, Optional<Subnet> subnet, boolean attachable, Encryption encryption)
      implements NetworkSpec {}

  /**
   * A network that gives containers their own LAN addresses. Each node gets a range of the pool.
   *
   * @param addresses fixed addresses outside the pool, which stacks read as variables
   * @param config the config-only network on each node; NAME-range if empty
   */
  record Macvlan(
      NetworkName name,
      Subnet subnet,
      IpAddress gateway,
      InterfaceName parent,
      Subnet pool,
      @StoredDefault("{}") SortedMap<SettingName, IpAddress> addresses,
      Optional<NetworkName> config)
      implements NetworkSpec {

    public Macvlan {
      addresses = SortedCopies.copy(addresses);
    }
  }

  /** Whether an overlay's traffic between nodes is encrypted. */
  enum Encryption {
    /** A new network is not encrypted; an existing network is accepted either way. */
    AUTO,
    ON,
    OFF
  }
}
