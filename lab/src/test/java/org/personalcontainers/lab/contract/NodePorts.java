package org.personalcontainers.lab.contract;

import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/** A node and the ports that contract tests use. */
record NodePorts(
    NodeName name,
    IpAddress address,
    DockerDaemon docker,
    GlusterDaemon gluster,
    HostSystem host) {}
