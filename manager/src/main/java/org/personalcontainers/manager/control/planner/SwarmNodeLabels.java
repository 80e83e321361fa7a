package org.personalcontainers.manager.control.planner;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.LabelName;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.SwarmNode;

/**
 * Merges the labels from the spec with labels that others set on a swarm node. An extra label
 * tracks which ones came from the spec, so that they can be removed when they leave the spec.
 */
record SwarmNodeLabels(IngressSpec ingress, NodeSpec node, SwarmNode member) {
  /** Returns the labels to set, or empty if they are up to date. */
  Optional<SortedMap<LabelName, String>> toUpdate() {
    TreeMap<LabelName, String> actual = new TreeMap<>(member.labels());
    Optional<String> tracked = Optional.ofNullable(actual.remove(LabelName.MANAGED_LABELS));
    TreeMap<LabelName, String> desired = new TreeMap<>(actual);
    tracked.stream()
        .flatMap(names -> Stream.of(names.split(",")))
        .forEach(name -> desired.keySet().removeIf(label -> label.value().equals(name)));
    desired.putAll(node.labels());
    desired.remove(IngressSpec.LABEL);
    if (!ingress.isIngressNode(node.name())) {
      desired.put(IngressSpec.LABEL, "false");
    }
    boolean trackingCurrent = tracked.isEmpty() || tracked.get().equals(names());
    if (desired.equals(actual) && trackingCurrent) {
      return Optional.empty();
    }
    if (!node.labels().isEmpty()) {
      desired.put(LabelName.MANAGED_LABELS, names());
    }
    return Optional.of(desired);
  }

  private String names() {
    return node.labels().keySet().stream().map(LabelName::value).collect(Collectors.joining(","));
  }
}
