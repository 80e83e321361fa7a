package org.personalcontainers.agent.logs;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.fuzz.Fuzzer;

/** Fuzzes the parsers for Docker's log lines and for cursors. */
class FuzzTest {
  private static final String LINE = FakeLogApi.line("01.5", "n1", "t1", "written");

  @Test
  void parsesLines() {
    Fuzzer.of(FuzzTest.class, "log-line", NoSuchElementException.class)
        .samples(LINE)
        .dictionary("=", ",", " ", "\n")
        .run(
            bytes ->
                assertNotNull(
                    LogLineParser.parse(
                            new DockerLogStream.Chunk(
                                DockerLogStream.Source.OUT,
                                new String(bytes, StandardCharsets.UTF_8)),
                            new ServiceName("web"),
                            Map.of("n1", "pi1"))
                        .orElseThrow()
                        .text()));
  }

  @Test
  void parsesCursors() {
    Fuzzer.of(FuzzTest.class, "log-cursor", IllegalArgumentException.class)
        .samples("1000.000000007_t1~999.000000000", "1000.000000007")
        .dictionary("_", "~", ".", "-", "999999999999999999999")
        .run(bytes -> LogCursor.parse(new String(bytes, StandardCharsets.UTF_8)));
  }
}
