package org.personalcontainers.core.spec.yaml;

import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.SettingName;
import org.personalcontainers.core.value.Subnet;

/** The values of a network that could be parsed. */
sealed interface PartialNetworkSpec {
  KeyPath path();

  Optional<Subnet> subnet();

  NetworkSpec spec();

  record Overlay(
      KeyPath path,
      Optional<NetworkName> name,
      Optional<Subnet> subnet,
      Optional<Boolean> attachable,
      Optional<NetworkSpec.Encryption> encryption)
      implements PartialNetworkSpec {
    @Override
    public NetworkSpec spec() {
      return new NetworkSpec.Overlay(
          name.orElseThrow(), subnet, attachable.orElseThrow(), encryption.orElseThrow());
    }
  }

  record Macvlan(
      KeyPath path,
      Optional<NetworkName> name,
      Optional<Subnet> subnet,
      Optional<IpAddress> gateway,
      Optional<InterfaceName> parent,
      Optional<Subnet> pool,
      SortedMap<SettingName, IpAddress> addresses,
      Optional<NetworkName> config)
      implements PartialNetworkSpec {
    @Override
    public NetworkSpec spec() {
      return new NetworkSpec.Macvlan(
          name.orElseThrow(),
          subnet.orElseThrow(),
          gateway.orElseThrow(),
          parent.orElseThrow(),
          pool.orElseThrow(),
          addresses,
          config);
    }
  }
}
