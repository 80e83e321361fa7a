package org.personalcontainers.agent.logs;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.agent.logs.LogEndpoint.LogCursor;
import org.personalcontainers.agent.logs.LogEndpoint.LogLineParser;
import org.personalcontainers.core.compose.ServiceName;

/** Fuzzes the parsers for Docker's log lines and for cursors. */
class LogFuzzTest {
  private static final String LINE = FakeLogApi.line("01.5", "n1", "t1", "written");

  static Stream<byte[]> lines() {
    return Stream.of(LINE).map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("lines")
  @FuzzTest
  void parsesLines(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    LogLineParser.parse(
        new DockerLogStream.Chunk(DockerLogStream.Source.OUT, text),
        new ServiceName("web"),
        Map.of("n1", "pi1"));
  }

  static Stream<byte[]> cursors() {
    return Stream.of("1000.000000007_t1~999.000000000", "1000.000000007")
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("cursors")
  @FuzzTest
  void parsesCursors(byte[] bytes) {
    try {
      LogCursor.parse(new String(bytes, StandardCharsets.UTF_8));
    } catch (IllegalArgumentException _) {
      // The input is invalid.
    }
  }
}
