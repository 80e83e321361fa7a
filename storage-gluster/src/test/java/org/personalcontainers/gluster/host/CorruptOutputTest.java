package org.personalcontainers.gluster.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.gluster.command.BrickProcesses;
import org.personalcontainers.gluster.command.GlusterCli.XmlElementParser;
import org.personalcontainers.gluster.command.GlusterOutputException;
import org.personalcontainers.gluster.command.GlusterReply;
import org.personalcontainers.gluster.command.GlusterVolumeInfo;
import org.personalcontainers.gluster.command.XmlElement;
import org.personalcontainers.gluster.heal.HealCounter.HealInfoParser;
import org.personalcontainers.gluster.host.VolumeInspector.PoolListParser;

/**
 * Checks that corrupted output is either parsed or rejected, quickly and with no other exception.
 */
class CorruptOutputTest {
  private static final int ROUNDS = 4_000;
  private static final VolumeName DATA = new VolumeName("data");
  private static final List<String> FRAGMENTS =
      List.of(
          "<",
          ">",
          "&",
          "&amp;",
          "&nope;",
          "]]>",
          "<!--",
          "<![CDATA[",
          "-",
          "",
          "\0",
          "\uFFFF",
          "99999999999999999999",
          "N/A",
          "<a/>",
          "</peer>",
          "<!DOCTYPE x [<!ENTITY e \"e\">]>");

  private static String mutated(String text, Random random) {
    StringBuilder builder = new StringBuilder(text);
    for (int change = 0; change <= random.nextInt(3); change++) {
      int from = random.nextInt(builder.length() + 1);
      int to = Math.min(builder.length(), from + random.nextInt(40));
      builder.replace(from, to, FRAGMENTS.get(random.nextInt(FRAGMENTS.size())));
    }
    return random.nextInt(10) == 0
        ? builder.substring(0, random.nextInt(builder.length() + 1))
        : builder.toString();
  }

  private static void parse(String text) {
    XmlElement element = XmlElementParser.parse(text);
    List<Runnable> parsers =
        List.of(
            () -> PoolListParser.parse(element),
            () -> GlusterVolumeInfo.parseAll(element),
            () -> BrickProcesses.of(element),
            () -> HealInfoParser.parseSummary(new GlusterReply.Success(element)));
    for (Runnable parser : parsers) {
      try {
        parser.run();
      } catch (GlusterOutputException e) {
        assertNotNull(e.getMessage());
      }
    }
  }

  @Test
  void parsesOrRejectsCorruptOutput() {
    int rejected = 0;
    for (int seed = 0; seed < ROUNDS; seed++) {
      Random random = new Random(seed);
      String sample =
          GlusterSamples.text(GlusterSamples.ALL.get(random.nextInt(GlusterSamples.ALL.size())));
      String text = mutated(sample, random);
      try {
        parse(text);
      } catch (GlusterOutputException e) {
        rejected++;
      } catch (RuntimeException e) {
        throw new AssertionError("seed " + seed + ": " + text, e);
      }
    }
    assertTrue(rejected > ROUNDS / 10 && rejected < ROUNDS, "rejected: " + rejected);
  }

  @Test
  void adapterNeverThrows() {
    for (int seed = 0; seed < ROUNDS / 4; seed++) {
      Random random = new Random(seed);
      String text =
          mutated(
              GlusterSamples.text(
                  GlusterSamples.ALL.get(random.nextInt(GlusterSamples.ALL.size()))),
              random);
      CommandRunner.Result outcome = new CommandRunner.Exited(random.nextInt(3), text, "");
      GlusterCliAdapter gluster =
          new GlusterCliAdapter(new NodeName("pi1"), (_, _, _) -> outcome, Duration.ZERO);
      gluster.pool();
      gluster.volumes();
      gluster.set(DATA, new TreeMap<>());
      gluster.heal(DATA);
      gluster.probe(new NodeName("pi2"));
    }
  }

  @Test
  void parsesAllSamples() {
    for (String name : GlusterSamples.ALL) {
      assertEquals("cliOutput", GlusterSamples.element(name).name(), name);
    }
  }

  @Test
  void rejectsDeepOrLongXmlAndEntities() {
    for (String text :
        List.of(
            "<a>".repeat(100_000),
            "<a>" + "x".repeat(5 << 20) + "</a>",
            "<!DOCTYPE a [<!ENTITY b \"c\">]><a>&b;</a>",
            "<!DOCTYPE a SYSTEM \"file:///etc/passwd\"><a/>",
            "<!DOCTYPE a [<!ENTITY b SYSTEM \"file:///etc/passwd\">]><a>&b;</a>")) {
      assertTimeoutPreemptively(
          Duration.ofSeconds(10),
          () -> assertThrows(GlusterOutputException.class, () -> XmlElementParser.parse(text)));
    }
  }
}
