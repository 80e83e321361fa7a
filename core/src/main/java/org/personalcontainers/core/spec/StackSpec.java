package org.personalcontainers.core.spec;

import java.util.SortedMap;
import org.personalcontainers.core.value.SettingName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/** A stack and its settings in cluster.yml. */
public record StackSpec(StackName name, SortedMap<SettingName, String> settings) {
  public StackSpec {
    settings = SortedCopies.copy(settings);
  }
}
