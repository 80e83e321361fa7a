package org.personalcontainers.manager.workload.check;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.workload.stack.StackRevision;

/**
 * Warns about changes to a stack's existing networks, which swarm never updates.
 *
 * @param running the revision that is running
 */
public record NetworkChangeWarnings(StackName stack, StackRevision running) {
  /** Returns one warning if the revision changes existing networks, otherwise none. */
  public List<String> of(StackRevision revision) {
    SortedMap<String, String> existing = networks(running);
    List<String> changed =
        networks(revision).entrySet().stream()
            .filter(network -> existing.containsKey(network.getKey()))
            .filter(network -> !existing.entrySet().contains(network))
            .map(Map.Entry::getKey)
            .toList();
    return changed.isEmpty() ? List.of() : List.of(warning(changed));
  }

  private SortedMap<String, String> networks(StackRevision revision) {
    return ComposeYaml.parseStored(revision.file(), revision.stack().compose(), VariableValues.NONE)
            instanceof ComposeParseResult.Parsed(var file, var _)
        ? ComposeYaml.networks(file, stack)
        : Collections.emptySortedMap();
  }

  private String warning(List<String> changed) {
    return "changes to network "
        + String.join(", ", changed)
        + " are not applied, because swarm cannot update existing networks; after this deployment,"
        + " run: pcctl stack stop "
        + stack
        + " && pcctl stack start "
        + stack;
  }
}
