package org.personalcontainers.core.spec;

import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/** The desired state of a node. */
public record NodeSpec(
    NodeName name,
    IpAddress address,
    SortedMap<LabelName, String> labels,
    Availability availability) {
  public NodeSpec {
    labels = SortedCopies.copy(labels);
  }

  public static NodeSpec of(NodeName name, IpAddress address) {
    return new NodeSpec(name, address, new TreeMap<>(), Availability.ACTIVE);
  }

  public NodeSpec withLabels(SortedMap<LabelName, String> value) {
    return new NodeSpec(name, address, value, availability);
  }

  public NodeSpec withAvailability(Availability value) {
    return new NodeSpec(name, address, labels, value);
  }
}
