package org.personalcontainers.core.json;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.personalcontainers.core.operation.BackupResult;
import org.personalcontainers.core.operation.BrickChecksums;
import org.personalcontainers.core.status.DirectorySpace;

/**
 * The type and the format of each job's result. Agents and managers of different versions exchange
 * results, so a format must not change.
 */
public final class JobResults {
  /** For {@link BackgroundJob.Backup}. */
  public static final JobResultCodec<BackupResult> BACKUP =
      JobResultCodec.of(JsonCodec.stored(BackupResult.class));

  /** For {@link BackgroundJob.MeasureData}. */
  public static final JobResultCodec<DataUsage> DATA_USAGE =
      JobResultCodec.of(JsonCodec.of(DataUsage.class));

  /** For {@link BackgroundJob.MeasureSpace}. */
  public static final JobResultCodec<DirectorySpace> DIRECTORY_SPACE =
      JobResultCodec.of(JsonCodec.of(DirectorySpace.class));

  /** For {@link BackgroundJob.UpgradePackages}. */
  public static final JobResultCodec<PendingUpdates> UPDATES =
      JobResultCodec.of(JsonCodec.of(PendingUpdates.class));

  /** For {@link BackgroundJob.ChecksumBrick}. */
  public static final JobResultCodec<BrickChecksums> CHECKSUMS =
      new JobResultCodec<>(JobResults::writeChecksums, JobResults::readChecksums);

  /** For {@link BackgroundJob.MeasureSync} and {@link BackgroundJob.TestVolume}. */
  public static final JobResultCodec<Duration> SYNC_LATENCY =
      new JobResultCodec<>(
          latency -> Long.toString(TimeUnit.MICROSECONDS.convert(latency)),
          micros -> Duration.of(Long.parseLong(micros), ChronoUnit.MICROS));

  /**
   * Text for the user, from {@link BackgroundJob.DescribeMachine} and {@link
   * BackgroundJob.DeleteBrick}.
   */
  public static final JobResultCodec<Optional<String>> NOTE =
      new JobResultCodec<>(
          note -> note.orElse(""), text -> Optional.of(text).filter(_ -> !text.isEmpty()));

  private static final int DIGITS = 8;

  private JobResults() {}

  /** The first line has the buckets. After a heading, each further line has one file. */
  private static String writeChecksums(BrickChecksums checksums) {
    HexFormat hex = HexFormat.of();
    StringBuilder text = new StringBuilder();
    checksums.buckets().forEach(checksum -> text.append(hex.toHexDigits(checksum)));
    checksums
        .examples()
        .ifPresent(files -> {
          text.append("\nexamples");
          files.forEach((path, checksum) ->
              text.append('\n')
                  .append(hex.toHexDigits(checksum))
                  .append(path.replaceAll("\\p{Cntrl}", "?")));
        });
    return text.toString();
  }

  private static BrickChecksums readChecksums(String text) {
    List<String> lines = text.lines().toList();
    String first = lines.get(0);
    List<Integer> buckets =
        IntStream.iterate(0, start -> start < first.length(), start -> start + DIGITS)
            .mapToObj(start -> checksum(first, start))
            .toList();
    SortedMap<String, Integer> files = new TreeMap<>();
    lines.stream().skip(2).forEach(line -> files.put(line.substring(DIGITS), checksum(line, 0)));
    return new BrickChecksums(buckets, lines.size() > 1 ? Optional.of(files) : Optional.empty());
  }

  private static int checksum(String text, int start) {
    return HexFormat.fromHexDigits(text, start, start + DIGITS);
  }
}
