package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.monitoring.usage.FakeUsageSource;

/** Tests {@code pcctl top} against the real API. */
final class TopCommandTest extends ShopStackFixture {
  private static final String TABLES =
      """
      NODE  CPU  MEMORY       DISK          TEMP  STATUS
      pi1   25%  1.0/4.0 GiB  5.0/30.0 GiB  48°C  Reachable
      pi2   13%  1.0/4.0 GiB  5.0/30.0 GiB  -     Reachable
      pi3   -    -            -             -     Unreachable: connection refused

      SERVICE   CPU     MEMORY     CONTAINERS  NODES
      shop_web  150.0%  128.0 MiB  2           pi1,pi2
      shop_db   2.0%    64.0 MiB   1           pi2
      """;

  @BeforeEach
  void runServices() {
    node("pi1").run("shop_web", 1000);
    node("pi1").setTemperature(48);
    node("pi2").run("shop_web", 500);
    node("pi2").run("shop_db", 20);
    node("pi3").setReachable(false);
  }

  private FakeUsageSource node(String name) {
    return fixture.apiFixture().usageSource(new NodeName(name));
  }

  @Test
  void printsOneMeasurementIfPipedOrRequested() {
    CliResult expected = new CliResult(ExitCode.SUCCESS, TABLES, "");
    assertEquals(expected, fixture.run("top"));
    assertEquals(expected, fixture.atTerminal("", "top", "--no-stream"));
    String json = fixture.atTerminal("", "top", "--output", "json").out();
    assertTrue(json.contains("\"cpuMillicores\": 1500"), json);
  }

  @Test
  @Timeout(120)
  void refreshesInPlaceAndFitsTerminal() {
    ByteArrayOutputStream screen =
        new ByteArrayOutputStream() {
          // Changes the load after the first frame, and closes the output after the second.
          @Override
          public void flush() throws IOException {
            String text = toString(StandardCharsets.UTF_8);
            if (text.contains("pi1   75%")) {
              throw new IOException("closed");
            } else if (!text.isEmpty()) {
              node("pi1").run("shop_web", 3000);
            }
          }
        };
    PrintStream out = new PrintStream(screen, false, StandardCharsets.UTF_8);
    CliEnvironment terminal =
        new CliResult.FakeEnvironment(
            fixture.with(CliResult.HEIGHT, "8").variables(), CliEnvironment.OutputKind.TERMINAL);

    Main.run(List.of("top"), new CliConsole(InputStream.nullInputStream(), out, out, terminal));

    String[] frames = screen.toString(StandardCharsets.UTF_8).split("\u001b\\[7A", -1);
    assertEquals(2, frames.length);
    assertTrue(
        frames[0].contains("pi1   25%") && frames[0].contains("NODES\n2 more lines"), frames[0]);
  }
}
