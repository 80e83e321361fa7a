package org.personalcontainers.manager.workload.stack;

import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.api.storage.CopyDifference;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.TypedDocument;

/**
 * What the comparisons of the block volumes' copies have found.
 *
 * @param lastStart when the last automatic comparison started; empty until there is a block volume
 * @param bootIds the boot IDs of the nodes with a brick, when the leader last saw them all
 */
public record VerificationRecord(
    Optional<Instant> lastStart,
    SortedMap<NodeName, String> bootIds,
    SortedMap<BlockVolumeName, CopyDifference> differences) {
  public static final TypedDocument<VerificationRecord> DOCUMENT =
      new TypedDocument<>(
          new DocumentName("verification"),
          VerificationRecord.class,
          new VerificationRecord(Optional.empty(), new TreeMap<>(), new TreeMap<>()));

  public Optional<CopyDifference> difference(BlockVolumeName volume) {
    return Optional.ofNullable(differences.get(volume));
  }

  public VerificationRecord withSchedule(Instant start, SortedMap<NodeName, String> boots) {
    return new VerificationRecord(Optional.of(start), boots, differences);
  }

  public VerificationRecord with(BlockVolumeName volume, Optional<CopyDifference> difference) {
    SortedMap<BlockVolumeName, CopyDifference> updated = new TreeMap<>(differences);
    updated.compute(volume, (_, _) -> difference.orElse(null));
    return new VerificationRecord(lastStart, bootIds, updated);
  }
}
