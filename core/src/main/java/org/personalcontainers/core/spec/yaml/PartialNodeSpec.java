package org.personalcontainers.core.spec.yaml;

import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;

/** The values of a node that could be parsed. */
record PartialNodeSpec(
    KeyPath path,
    Optional<NodeName> name,
    Optional<IpAddress> address,
    SortedMap<LabelName, String> labels,
    Optional<Availability> availability) {
  NodeSpec spec() {
    return NodeSpec.of(name.orElseThrow(), address.orElseThrow())
        .withLabels(labels)
        .withAvailability(availability.orElseThrow());
  }
}
