package org.personalcontainers.core.operation;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.personalcontainers.core.spec.SortedCopies;

/**
 * The result of {@link BackgroundJob.ChecksumBrick}.
 *
 * @param buckets one checksum for each selected bucket
 * @param examples the checksum of each file in the first bucket; present only in the last round,
 *     and only if the bucket is small
 */
public record BrickChecksums(List<Integer> buckets, Optional<SortedMap<String, Integer>> examples) {
  private static final int DIGITS = 8;
  private static final String EXAMPLES = "examples";

  public BrickChecksums {
    buckets = List.copyOf(buckets);
    examples = examples.map(SortedCopies::copy);
  }

  /** Returns a compact form, because job results are part of every node status. */
  public String encode() {
    HexFormat hex = HexFormat.of();
    StringBuilder text = new StringBuilder();
    buckets.forEach(checksum -> text.append(hex.toHexDigits(checksum)));
    examples.ifPresent(files -> {
      text.append('\n').append(EXAMPLES);
      files.forEach((path, checksum) ->
          text.append('\n')
              .append(hex.toHexDigits(checksum))
              .append(path.replaceAll("\\p{Cntrl}", "?")));
    });
    return text.toString();
  }

  /** Returns empty unless the text is a result for that number of buckets. */
  public static Optional<BrickChecksums> decode(String text, int bucketCount) {
    List<String> lines = text.lines().toList();
    if (lines.isEmpty() || lines.getFirst().length() != bucketCount * DIGITS) {
      return Optional.empty();
    }
    try {
      List<Integer> buckets =
          IntStream.range(0, bucketCount)
              .mapToObj(index -> checksum(text, index * DIGITS))
              .toList();
      SortedMap<String, Integer> files = new TreeMap<>();
      lines.stream().skip(2).forEach(line -> files.put(line.substring(DIGITS), checksum(line, 0)));
      return Optional.of(
          new BrickChecksums(buckets, lines.size() > 1 ? Optional.of(files) : Optional.empty()));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }

  private static int checksum(String text, int start) {
    return HexFormat.fromHexDigits(text, start, start + DIGITS);
  }
}
