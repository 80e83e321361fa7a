package org.personalcontainers.manager.store.history;

import java.util.TreeMap;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;

/** Builds specs with one extra node label. */
public final class LabeledSpecs {
  private LabeledSpecs() {}

  public static ClusterSpec parse(String yaml) {
    if (ClusterYaml.parse("cluster.yml", yaml)
        instanceof ClusterSpecResult.Valid(var spec, var origins)) {
      return spec;
    }
    throw new IllegalArgumentException("invalid cluster.yml in test: " + yaml);
  }

  public static ClusterSpec withLabel(String yaml, NodeName name) {
    ClusterSpec spec = parse(yaml);
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>(spec.nodes());
    NodeSpec node = java.util.Objects.requireNonNull(nodes.get(name));
    TreeMap<LabelName, String> labels = new TreeMap<>(node.labels());
    labels.put(new LabelName("more"), "it's \"so\"");
    nodes.put(name, node.withLabels(labels));
    return spec.withNodes(nodes);
  }
}
