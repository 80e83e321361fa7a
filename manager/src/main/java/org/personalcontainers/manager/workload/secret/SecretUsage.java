package org.personalcontainers.manager.workload.secret;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.workload.stack.FallbackRevisions;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * The stacks that use secrets, including stopped stacks.
 *
 * @param revisions the current revision of each stack
 * @param fallbacks the revisions that are still running while the current one has not started
 */
public record SecretUsage(
    SortedMap<StackName, StackRevision> revisions, SortedMap<StackName, StackRevision> fallbacks) {
  public SecretUsage {
    revisions = SortedCopies.copy(revisions);
    fallbacks = SortedCopies.copy(fallbacks);
  }

  public static SecretUsage of(ApiContext context, ClusterState state) {
    StackRepository stackRepository = StackRepository.of(context);
    SortedMap<StackName, StackRevision> revisions = new TreeMap<>();
    state
        .stacks()
        .forEach((stack, desired) ->
            StackStateLookup.content(desired)
                .flatMap(content -> stackRepository.current(stack, content))
                .ifPresent(revision -> revisions.put(stack, revision)));
    return new SecretUsage(
        revisions, FallbackRevisions.of(context.planningInput(state)).revisions(stackRepository));
  }

  /** Returns only the stacks that use the given secret. */
  public SecretUsage of(SecretName secret) {
    return new SecretUsage(using(secret, revisions), using(secret, fallbacks));
  }

  private static SortedMap<StackName, StackRevision> using(
      SecretName secret, SortedMap<StackName, StackRevision> revisions) {
    SortedMap<StackName, StackRevision> users = new TreeMap<>(revisions);
    users.values().removeIf(revision -> !revision.secretUses().references().containsKey(secret));
    return users;
  }

  public List<StackName> names() {
    TreeSet<StackName> names = new TreeSet<>(revisions.keySet());
    names.addAll(fallbacks.keySet());
    return List.copyOf(names);
  }
}
