package org.personalcontainers.gluster.host;

import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.health.StorageHealth.SplitBrain;
import org.personalcontainers.core.status.Fact;

/** Parses the number of files pending heal from Gluster's output. */
final class HealInfoParser {
  private static final String CONNECTED = "Connected";
  private static final int MAX_PATHS = 3;
  private static final Pattern ENTRY_COUNT =
      Pattern.compile("(?m)^Number of entries: ([0-9]{1,9})$");

  private HealInfoParser() {}

  /** Parses {@code volume heal info summary}. */
  static Fact<Integer> parseSummary(GlusterReply reply) {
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
    List<Integer> counts =
        ENTRY_COUNT
            .matcher(output)
            .results()
            .map(match -> Integer.valueOf(match.group(1)))
            .toList();
    return counts.isEmpty()
        ? Fact.unknown("counting the files pending heal timed out and will be retried")
        : Fact.known(Collections.max(counts));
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
