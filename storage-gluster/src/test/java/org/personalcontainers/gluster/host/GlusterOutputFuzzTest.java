package org.personalcontainers.gluster.host;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.DictionaryEntries;
import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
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

/** Checks that the adapter handles any gluster output without unexpected exceptions. */
class GlusterOutputFuzzTest {
  private static final VolumeName DATA = new VolumeName("data");

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  static Stream<byte[]> outputs() {
    return GlusterSamples.ALL.stream()
        .map(GlusterSamples::text)
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @DictionaryEntries({
    "<",
    ">",
    "</",
    "/>",
    "&",
    "&amp;",
    "&nope;",
    "]]>",
    "<!--",
    "-->",
    "<![CDATA[",
    "<?x?>",
    "<a>",
    "</peer>",
    "<opRet>0</opRet>",
    "<opRet>-1</opRet>",
    "N/A",
    "\0",
    "\uffff",
    "a:b='c'",
    "<!DOCTYPE x [<!ENTITY e \"e\">]>",
    "<!DOCTYPE x SYSTEM \"file:///etc/passwd\">",
    "&#0;",
    "&#x1F4A9;"
  })
  @MethodSource("outputs")
  @FuzzTest
  void fuzzesXmlParser(byte[] bytes) {
    try {
      XmlElementParser.parse(text(bytes));
    } catch (GlusterOutputException _) {
      // The input is invalid.
    }
  }

  @MethodSource("outputs")
  @FuzzTest
  void fuzzesOutputParsers(byte[] bytes) {
    try {
      XmlElement element = XmlElementParser.parse(text(bytes));
      List<Runnable> all =
          List.of(
              () -> PoolListParser.parse(element),
              () -> GlusterVolumeInfo.parseAll(element),
              () -> BrickProcesses.of(element),
              () -> HealInfoParser.parseSummary(new GlusterReply.Success(element)));
      all.get(bytes.length % all.size()).run();

    } catch (GlusterOutputException _) {
      // The input is invalid.
    }
  }

  /** The adapter never throws, and its results must be printable. */
  @MethodSource("outputs")
  @FuzzTest
  void fuzzesAdapter(byte[] bytes) {
    CommandRunner.Result outcome = new CommandRunner.Exited(0, text(bytes), "");
    GlusterCliAdapter gluster =
        new GlusterCliAdapter(new NodeName("pi1"), (timeout, args, _) -> outcome, Duration.ZERO);
    List<Fact<?>> facts = List.of(gluster.pool(), gluster.volumes());
    List<DaemonResult> results =
        List.of(
            gluster.set(DATA, new TreeMap<>()),
            gluster.heal(DATA),
            gluster.probe(new NodeName("pi2")));
    assertFalse((facts.toString() + results).isBlank());
  }
}
