package org.personalcontainers.core.api.cluster;

import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.SortedCopies;

/** Labels to set on a node and labels to remove from it. */
public record NodeLabelChange(SortedMap<LabelName, String> set, SortedSet<LabelName> remove) {
  public NodeLabelChange {
    set = SortedCopies.copy(set);
    remove = SortedCopies.copy(remove);
  }
}
