package org.personalcontainers.gluster.heal;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.health.StorageHealth.SplitBrain;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.CachedFact;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.gluster.command.GlusterCli;
import org.personalcontainers.gluster.command.GlusterErrors;
import org.personalcontainers.gluster.command.GlusterOutputException;
import org.personalcontainers.gluster.command.GlusterReply;
import org.personalcontainers.gluster.command.LockRetry;
import org.personalcontainers.gluster.command.XmlElement;

/**
 * Counts the files pending heal. {@code heal info summary} inspects every file and never finishes
 * with tens of thousands of files. The count then comes from the heal index, which is read within
 * seconds.
 */
public final class HealCounter {
  /** Inspecting thousands of files takes minutes on a small node. */
  private static final Duration SUMMARY_TIMEOUT = Duration.ofMinutes(5);

  /** All members take part, and each reads the index of every brick. */
  private static final Duration INDEX_TIMEOUT = Duration.ofSeconds(30);

  /** While the index has more entries, inspecting every file would time out again. */
  private static final int MAX_FILES_TO_INSPECT = 10_000;

  /** A small backlog can be healed by then, and a failed query can succeed. */
  private static final Duration INDEX_TTL = Duration.ofMinutes(1);

  /** Most heals end sooner, and need no query to find the brick with the outdated copies. */
  private static final Duration TARGET_INTERVAL = Duration.ofSeconds(30);

  /** The files are listed again earlier if their number changes. */
  private static final Duration SPLIT_BRAIN_TTL = Duration.ofMinutes(5);

  /** If the index count is unknown, the backoff is this many times longer. */
  private static final int UNKNOWN_BACKOFF_FACTOR = 12;

  /** Each count keeps one CPU core busy, and a small node has four. */
  private static final int MAX_CONCURRENT = 4;

  private static final int MAX_SHARDS_IN_USE = 64;

  private final GlusterCli gluster;
  private final LongSupplier nanos;
  private final Semaphore permits = new Semaphore(MAX_CONCURRENT, true);
  private final Map<VolumeName, Backoff> backoffs = new ConcurrentHashMap<>();
  private final Map<VolumeName, HealActivity> activities = new ConcurrentHashMap<>();
  private final Map<VolumeName, CachedFact<SplitBrain>> splitBrains = new ConcurrentHashMap<>();
  private final Map<VolumeName, IndexSizes> indexSizes = new ConcurrentHashMap<>();

  /** The number of entries in each brick's heal index, while files stay pending. */
  private record IndexSizes(long readAt, List<Integer> sizes) {}

  /** The pause after an inspection that timed out. It lasts at least as long as that inspection. */
  private record Backoff(long since, long duration, CachedFact<Fact<Integer>> indexCount) {}

  public HealCounter(GlusterCli gluster, LongSupplier nanos) {
    this.gluster = gluster;
    this.nanos = nanos;
  }

  /** Returns true unless the last inspection of all files timed out. */
  public boolean canInspectAll(VolumeName volume) {
    return !backoffs.containsKey(volume);
  }

  /** Can take minutes. Only one thread per volume may call this at a time. */
  public Fact<Integer> count(VolumeName volume) {
    Backoff backoff = backoffs.get(volume);
    if (backoff == null) {
      return inspectAll(volume);
    }
    Fact<Integer> indexCount = backoff.indexCount().get().flatMap(count -> count);
    return hasExpired(backoff, indexCount) ? inspectAll(volume) : indexCount;
  }

  /**
   * With an empty index the inspection is fast, and only the inspection proves that all files are
   * healed.
   */
  private boolean hasExpired(Backoff backoff, Fact<Integer> indexCount) {
    long elapsed = nanos.getAsLong() - backoff.since();
    return switch (indexCount) {
      case Fact.Known<Integer>(Integer files) ->
          files == 0 || (files <= MAX_FILES_TO_INSPECT && elapsed >= backoff.duration());
      case Fact.Unknown<Integer> _ -> elapsed >= UNKNOWN_BACKOFF_FACTOR * backoff.duration();
    };
  }

  private static boolean areTooMany(Fact<Integer> indexCount) {
    return indexCount.ifKnown().filter(files -> files > MAX_FILES_TO_INSPECT).isPresent();
  }

  private Fact<Integer> inspectAll(VolumeName volume) {
    permits.acquireUninterruptibly();
    try {
      GlusterReply summary = summary(volume);
      summary
          .toFact(HealInfoParser::parseActivity)
          .ifKnown()
          .ifPresent(activity -> remember(volume, activity));
      Fact<Integer> count = HealInfoParser.parseSummary(summary);
      Fact<Integer> pending = areOnlyBeingWritten(volume, count) ? Fact.known(0) : count;
      pending.ifKnown().ifPresent(files -> updateIndexSizes(volume, files));
      return pending;
    } finally {
      permits.release();
    }
  }

  private void updateIndexSizes(VolumeName volume, int pending) {
    if (pending == 0) {
      indexSizes.remove(volume);
      return;
    }
    long now = nanos.getAsLong();
    IndexSizes last = indexSizes.computeIfAbsent(volume, _ -> new IndexSizes(now, List.of()));
    if (now - last.readAt() >= TARGET_INTERVAL.toNanos()) {
      List<Integer> sizes =
          readIndex(volume).ifKnown().map(HealInfoParser::parseIndexSizes).orElse(last.sizes());
      indexSizes.put(volume, new IndexSizes(now, sizes));
    }
  }

  /**
   * Returns the first brick whose heal index is empty while another one's is not. The summary
   * cannot tell, because it also counts the writes that have failed on that brick. Runs no command.
   */
  public Optional<Brick> target(VolumeName volume, List<Brick> bricks) {
    return Optional.ofNullable(indexSizes.get(volume))
        .map(IndexSizes::sizes)
        .filter(sizes -> sizes.size() == bricks.size())
        .filter(sizes -> sizes.contains(0) && Collections.max(sizes) > 0)
        .map(sizes -> bricks.get(sizes.indexOf(0)));
  }

  /**
   * Gluster also counts the shards of the block store that have several writes in progress. The
   * index has only the shards of which a copy is outdated. An interrupted write loses nothing that
   * was synced.
   */
  private boolean areOnlyBeingWritten(VolumeName volume, Fact<Integer> count) {
    return volume.equals(BlockVolumeName.STORE)
        && count.ifKnown().filter(files -> files > 0 && files <= MAX_SHARDS_IN_USE).isPresent()
        && indexCount(volume).equals(Fact.known(0));
  }

  private void remember(VolumeName volume, HealActivity activity) {
    if (activity.splitBrain() != activity(volume).splitBrain()) {
      splitBrains.remove(volume);
    }
    activities.put(volume, activity);
  }

  /** Returns the details of the last successful inspection. Runs no command. */
  public HealActivity activity(VolumeName volume) {
    return activities.getOrDefault(volume, HealActivity.NONE);
  }

  /** Lists the files in split-brain, if the last inspection counted any. Takes no Gluster lock. */
  public SplitBrain splitBrain(VolumeName volume) {
    if (activity(volume).splitBrain() == 0) {
      return SplitBrain.NONE;
    }
    return splitBrains
        .computeIfAbsent(
            volume,
            _ -> new CachedFact<>(SPLIT_BRAIN_TTL, nanos, () -> Fact.known(listSplitBrain(volume))))
        .get()
        .ifKnown()
        .orElseThrow();
  }

  private SplitBrain listSplitBrain(VolumeName volume) {
    return gluster
        .run(INDEX_TIMEOUT, "volume", "heal", volume.value(), "info", "split-brain", "--nolog")
        .toFact(HealInfoParser::parseSplitBrain)
        .ifKnown()
        .filter(listed -> listed.files() > 0)
        .orElseGet(() -> new SplitBrain(activity(volume).splitBrain(), List.of()));
  }

  private GlusterReply summary(VolumeName volume) {
    long startedAt = nanos.getAsLong();
    // Without --nolog, the log would grow by 60 MB a day.
    GlusterReply reply =
        gluster.run(
            SUMMARY_TIMEOUT, "volume", "heal", volume.value(), "info", "summary", "--nolog");
    if (reply instanceof GlusterReply.NoResponse) {
      backoffs.put(volume, startBackoff(startedAt, volume));
    } else {
      backoffs.remove(volume);
    }
    return reply;
  }

  /**
   * The next observation reads the index. That is a Gluster transaction: it starts while the
   * observation holds the lock and can continue after the observation stops waiting. Commands that
   * it blocks are retried.
   */
  private Backoff startBackoff(long startedAt, VolumeName volume) {
    long now = nanos.getAsLong();
    Optional<Backoff> previous = Optional.ofNullable(backoffs.get(volume));
    return new Backoff(
        now, now - startedAt, previous.map(Backoff::indexCount).orElseGet(() -> index(volume)));
  }

  /** Caches failures too. */
  private CachedFact<Fact<Integer>> index(VolumeName volume) {
    return new CachedFact<>(HealCounter::ttl, nanos, () -> Fact.known(indexCount(volume)));
  }

  private static Duration ttl(Fact<Integer> indexCount) {
    return areTooMany(indexCount) ? SUMMARY_TIMEOUT : INDEX_TTL;
  }

  private Fact<Integer> indexCount(VolumeName volume) {
    return readIndex(volume).flatMap(HealInfoParser::parseHealCount);
  }

  private Fact<String> readIndex(VolumeName volume) {
    return LockRetry.run(() -> queryIndex(volume), HealCounter::isLockConflict);
  }

  private Fact<String> queryIndex(VolumeName volume) {
    return gluster.queryPlain(
        INDEX_TIMEOUT, "volume", "heal", volume.value(), "statistics", "heal-count");
  }

  private static boolean isLockConflict(Fact<String> output) {
    return output instanceof Fact.Unknown<String>(String reason)
        && GlusterErrors.isLockConflict(reason);
  }

  /** Returns the volumes in which the last inspection found split-brain. Runs no command. */
  public SortedSet<VolumeName> splitBrainVolumes() {
    return activities.keySet().stream()
        .filter(volume -> activity(volume).splitBrain() > 0)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Parses the number of files pending heal from Gluster's output. */
  public static final class HealInfoParser {
    private static final String CONNECTED = "Connected";
    private static final int MAX_PATHS = 3;
    private static final Pattern ENTRY_COUNT =
        Pattern.compile("(?m)^Number of entries: ([0-9]{1,9})$");

    private HealInfoParser() {}

    /** Parses {@code volume heal info summary}. */
    public static Fact<Integer> parseSummary(GlusterReply reply) {
      return switch (reply.toFact(HealInfoParser::count)) {
        case Fact.Known<Fact<Integer>>(Fact<Integer> count) -> count;
        case Fact.Unknown<Fact<Integer>>(String reason) -> Fact.unknown(reason);
      };
    }

    /**
     * Every healthy brick lists the files that the others lack, so the largest count is the result.
     * If all counts are zero but a brick did not respond, the result is unknown.
     */
    private static Fact<Integer> count(XmlElement output) {
      List<XmlElement> bricks = output.at("healInfo", "bricks").all("brick");
      List<XmlElement> responding = bricks.stream().filter(HealInfoParser::hasResponded).toList();
      int max = responding.stream().mapToInt(HealInfoParser::entries).max().orElse(0);
      if (max == 0 && (bricks.isEmpty() || responding.size() < bricks.size())) {
        return Fact.unknown(describeMissing(bricks));
      }
      return Fact.known(max);
    }

    /** Parses the details of {@code volume heal info summary}. */
    static HealActivity parseActivity(XmlElement output) {
      List<XmlElement> bricks =
          output.at("healInfo", "bricks").all("brick").stream()
              .filter(HealInfoParser::hasResponded)
              .toList();
      return new HealActivity(
          bricks.stream()
              .mapToInt(brick -> brick.number("numberOfEntriesInSplitBrain"))
              .max()
              .orElse(0),
          bricks.stream().anyMatch(brick -> brick.number("numberOfEntriesPossiblyHealing") > 0));
    }

    /** Parses {@code volume heal info split-brain}, in which several bricks list each file. */
    static SplitBrain parseSplitBrain(XmlElement output) {
      List<String> paths =
          output.at("healInfo", "bricks").all("brick").stream()
              .flatMap(brick -> brick.all("file").stream())
              .collect(
                  Collectors.toMap(
                      file -> file.attributes().getOrDefault("gfid", file.text()),
                      XmlElement::text,
                      (first, second) -> first.startsWith("/") ? first : second))
              .values()
              .stream()
              .sorted()
              .toList();
      return new SplitBrain(paths.size(), paths.stream().limit(MAX_PATHS).toList());
    }

    /**
     * Parses {@code volume heal statistics heal-count} and returns the largest count. These counts
     * omit files that are only marked dirty, so files can be pending even if all counts are zero.
     */
    static Fact<Integer> parseHealCount(String output) {
      List<Integer> counts = parseIndexSizes(output);
      return counts.isEmpty()
          ? Fact.unknown("counting the files pending heal timed out and will be retried")
          : Fact.known(Collections.max(counts));
    }

    static List<Integer> parseIndexSizes(String output) {
      return ENTRY_COUNT.matcher(output).results().map(it -> Integer.valueOf(it.group(1))).toList();
    }

    private static int entries(XmlElement brick) {
      int entries = brick.number("totalNumberOfEntries");
      if (entries < 0) {
        throw new GlusterOutputException("invalid number of entries pending heal: " + entries);
      }
      return entries;
    }

    private static boolean hasResponded(XmlElement brick) {
      return brick.requiredText("status").equals(CONNECTED)
          && !brick.requiredText("totalNumberOfEntries").equals("-");
    }

    private static String describeMissing(List<XmlElement> bricks) {
      return bricks.stream()
          .filter(brick -> !hasResponded(brick))
          .findFirst()
          .map(brick -> "brick " + brick.requiredText("name") + ": " + brick.requiredText("status"))
          .orElse("heal info lists no bricks");
    }
  }
}
