package org.personalcontainers.core.api.cluster;

import java.util.Optional;
import org.personalcontainers.core.value.IpAddress;

/** The new floating address; empty to remove it. */
public record SetVipRequest(Optional<IpAddress> address) {}
