package org.personalcontainers.core.step;

import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;

/**
 * A route from a node to containers on a macvlan network.
 *
 * @param source the node's own address on the parent interface
 */
public record MacvlanRoute(Subnet destination, InterfaceName parent, IpAddress source) {}
