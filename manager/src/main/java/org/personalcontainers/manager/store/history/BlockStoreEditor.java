package org.personalcontainers.manager.store.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.store.DocumentWrite;

/** Keeps the block store in cluster.yml for as long as the cluster has block volumes. */
public final class BlockStoreEditor {
  private BlockStoreEditor() {}

  /** Returns whether a block volume exists, or a running stack needs one. */
  public static boolean isNeeded(ClusterState state) {
    return !state.ledger().blocks().volumes().isEmpty()
        || state.stacks().values().stream()
            .anyMatch(stack ->
                stack instanceof DesiredStack.Running run && run.blockVolumes().isPresent());
  }

  public static boolean isMissing(ClusterState state) {
    return isNeeded(state) && !state.spec().storage().hasBlockStore();
  }

  /** A file that does not mention block volumes keeps the block store of the current spec. */
  public static String keep(String yaml, ClusterSpec current) {
    return current.storage().hasBlockStore() ? enable(yaml) : yaml;
  }

  /** Adds {@code block_volumes: true}, unless the text has that key or lists the block store. */
  public static String enable(String yaml) {
    return parse(yaml)
        .filter(spec -> spec.storage().blockVolumes().isEmpty() && !spec.storage().hasBlockStore())
        .map(spec ->
            Stream.of(yaml, ClusterYaml.print(spec))
                .map(text -> NodeYamlEditor.withStorageEntry(text, "block_volumes: true"))
                .filter(text -> parse(text).flatMap(it -> it.storage().blockVolumes()).isPresent())
                .findFirst()
                .orElse(yaml))
        .orElse(yaml);
  }

  /**
   * Returns the change with a new revision of cluster.yml that has the block store. Returns it
   * unchanged if the spec has the store, and empty if cluster.yml does not allow one.
   */
  public static Optional<Proposal.Accepted> add(
      Proposal.Accepted change, SpecHistory history, Instant at, String actor) {
    ClusterState state = change.state();
    if (state.spec().storage().hasBlockStore()) {
      return Optional.of(change);
    }
    String yaml = enable(history.yaml(state));
    return parse(yaml)
        .filter(spec -> spec.storage().hasBlockStore())
        .map(state::withSpec)
        .map(next -> {
          List<DocumentWrite> writes = new ArrayList<>(change.writes());
          var entry =
              new RevisionList.Entry(next.ledger().revision(), at, actor, "add the block store");
          writes.addAll(history.writes(state, entry, yaml));
          return new Proposal.Accepted(next, writes);
        });
  }

  private static Optional<ClusterSpec> parse(String yaml) {
    return ClusterYaml.parse("cluster.yml", yaml)
            instanceof ClusterSpecResult.Valid(var spec, var _)
        ? Optional.of(spec)
        : Optional.empty();
  }
}
