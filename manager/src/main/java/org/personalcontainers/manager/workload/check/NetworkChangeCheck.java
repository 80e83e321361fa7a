package org.personalcontainers.manager.workload.check;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/** Warns about changes to a stack's existing networks, which swarm never updates. */
final class NetworkChangeCheck implements DeploymentCheck {
  @Override
  public List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    StackName stack = input.name();
    Optional<StackRevision> running = input.current();
    if (running.isEmpty() || new StackStateLookup(file.context(), stack).observed().isEmpty()) {
      return List.of();
    }
    SortedMap<String, String> existing = networks(stack, running.get());
    List<String> changed =
        networks(stack, input.revision()).entrySet().stream()
            .filter(network -> existing.containsKey(network.getKey()))
            .filter(network -> !existing.entrySet().contains(network))
            .map(Map.Entry::getKey)
            .toList();
    return changed.isEmpty() ? List.of() : List.of(warning(stack, changed));
  }

  private static SortedMap<String, String> networks(StackName stack, StackRevision revision) {
    return ComposeYaml.parseStored(revision.file(), revision.stack().compose(), VariableValues.NONE)
            instanceof ComposeParseResult.Parsed(var file, var _)
        ? ComposeYaml.networks(file, stack)
        : Collections.emptySortedMap();
  }

  private static String warning(StackName stack, List<String> changed) {
    return "changes to network "
        + String.join(", ", changed)
        + " are not applied, because swarm cannot update existing networks; after this deployment,"
        + " run: pcctl stack stop "
        + stack
        + " && pcctl stack start "
        + stack;
  }
}
