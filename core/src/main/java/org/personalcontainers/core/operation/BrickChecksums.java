package org.personalcontainers.core.operation;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The result of {@link BackgroundJob.ChecksumBrick}.
 *
 * @param buckets one checksum for each selected bucket
 * @param examples the checksum of each file in the first bucket; present only in the last round,
 *     and only if the bucket is small
 */
public record BrickChecksums(List<Integer> buckets, Optional<SortedMap<String, Integer>> examples) {
  public BrickChecksums {
    buckets = List.copyOf(buckets);
    examples = examples.map(SortedCopies::copy);
  }
}
