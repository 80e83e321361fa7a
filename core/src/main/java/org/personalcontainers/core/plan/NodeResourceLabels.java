package org.personalcontainers.core.plan;

import java.util.SortedMap;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.ShareName;

/** The swarm labels that say which resources a node has now. Services have constraints on them. */
public final class NodeResourceLabels {
  private NodeResourceLabels() {}

  /** Keeps the labels whose facts are unknown. */
  public static void update(
      PlanningInput input, NodeName node, SortedMap<LabelName, String> labels) {
    input.known(node, NodeStatus::host).ifPresent(host -> updateShares(host, labels));
    new DeviceAndLanPlacement(input).updateLabels(node, labels);
  }

  /** Returns whether a label name or a constraint refers to one of these labels. */
  public static boolean areIn(String text) {
    return text.contains(ShareName.LABEL_PREFIX) || text.contains(HostAccess.LABEL_PREFIX);
  }

  private static void updateShares(HostStatus host, SortedMap<LabelName, String> labels) {
    labels.keySet().removeIf(label -> label.value().startsWith(ShareName.LABEL_PREFIX));
    host.sharesOrNone()
        .forEach((name, share) -> {
          if (share.isMounted()) {
            labels.put(name.label(), "true");
          }
        });
  }
}
