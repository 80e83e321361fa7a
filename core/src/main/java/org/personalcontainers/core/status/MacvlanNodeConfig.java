package org.personalcontainers.core.status;

import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.Subnet;

/** A macvlan network's configuration on one node, with that node's IP range. */
public record MacvlanNodeConfig(
    NetworkName name, Subnet subnet, IpAddress gateway, InterfaceName parent, Subnet range) {}
