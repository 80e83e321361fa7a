package org.personalcontainers.core.api.storage;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.VolumeFilePath;

/**
 * An operation that resolves files in split-brain.
 *
 * @param savedIn the directories in which the other versions are saved first
 * @param skipped the files for which no version could be chosen
 * @param remaining the number of files that do not fit into this operation
 */
public record SplitBrainResolution(
    List<Kept> kept,
    List<SaveDirectory> savedIn,
    List<Skipped> skipped,
    int remaining,
    OperationList.Item operation) {
  public SplitBrainResolution {
    kept = List.copyOf(kept);
    savedIn = List.copyOf(savedIn);
    skipped = List.copyOf(skipped);
  }

  /**
   * Selects files and the version to keep.
   *
   * @param path empty for all files
   * @param node required if {@code keep} is {@code node}
   */
  public record Request(Optional<VolumeFilePath> path, Keep keep, Optional<NodeName> node) {}

  /** The rule that selects a version. */
  public enum Keep {
    NEWEST,
    LARGEST,
    NODE
  }

  /** The version of a file that is kept. */
  public record Kept(VolumeFilePath path, SplitBrainList.Version version) {}

  /** A directory on a node. */
  public record SaveDirectory(NodeName node, String path) {}

  /** A file that stays in split-brain. */
  public record Skipped(VolumeFilePath path, String reason, String remedy) {}
}
