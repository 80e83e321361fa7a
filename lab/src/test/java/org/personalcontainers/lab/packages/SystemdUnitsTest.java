package org.personalcontainers.lab.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;

/** Tests the daemons' systemd units. */
class SystemdUnitsTest {
  private static final Pattern PAUSE =
      Pattern.compile("^ExecStopPost=.* 1\\) sleep (\\d+) ;; esac'$", Pattern.MULTILINE);
  private static final Pattern STOP_POST =
      Pattern.compile("^ExecStopPost=-?/bin/sh -c '(.+)'$", Pattern.MULTILINE);
  private static final Pattern STOP_TIMEOUT =
      Pattern.compile("^TimeoutStopSec=(\\d+)$", Pattern.MULTILINE);
  private static final Pattern PATHS = Pattern.compile("^\\w+Paths=(.+)$", Pattern.MULTILINE);

  /** Each start costs seconds of CPU time. Systemd kills a pause that exceeds the stop timeout. */
  @ParameterizedTest
  @ValueSource(strings = {"agent", "manager"})
  void pausesBeforeRestartingAfterFailedStart(String daemon) throws IOException {
    String unit = unit(daemon);
    int pause = number(PAUSE, unit);
    assertTrue(pause >= 8, "only " + pause + " s");
    assertTrue(pause < number(STOP_TIMEOUT, unit), "the pause exceeds the stop timeout");
  }

  /** The manager has read the same host name. Exit status 143 is a normal stop. */
  @ParameterizedTest
  @CsvSource({"0, --no-block try-restart personal-containers-manager.service", "143, ''"})
  void agentRestartAlsoRestartsManager(int status, String expected) throws IOException {
    Matcher stopPost = STOP_POST.matcher(unit("agent"));
    assertTrue(stopPost.find(), "no line matches " + STOP_POST);
    String script = "systemctl() { printf %s \"$*\"; }; " + stopPost.group(1).replace("$$", "$");
    CommandRunner systemd = new ProcessCommandRunner(List.of("env", "EXIT_STATUS=" + status));
    assertEquals(
        new CommandRunner.Exited(0, expected, ""),
        systemd.run(Duration.ofSeconds(30), List.of("sh", "-c", script)));
  }

  /** Systemd checks each listed path first, so a failed volume or disk would prevent the start. */
  @ParameterizedTest
  @ValueSource(strings = {"agent", "manager"})
  void startDependsOnNoDataDisk(String daemon) throws IOException {
    List<String> elsewhere =
        PATHS
            .matcher(unit(daemon))
            .results()
            .flatMap(line -> Stream.of(line.group(1).split(" +")))
            .filter(path -> !path.matches("-?/run/.+"))
            .toList();
    assertEquals(List.of(), elsewhere);
  }

  /** Otherwise a daemon would count as started before it accepts requests. */
  @ParameterizedTest
  @ValueSource(strings = {"agent", "manager"})
  void usesReadinessNotification(String daemon) throws IOException {
    assertTrue(unit(daemon).contains("\nType=notify\n"));
  }

  private static String unit(String daemon) throws IOException {
    return Files.readString(
        Path.of("../%s/src/deb/files/personal-containers-%<s.service".formatted(daemon)));
  }

  private static int number(Pattern line, String unit) {
    Matcher found = line.matcher(unit);
    assertTrue(found.find(), "no line matches " + line);
    return Integer.parseInt(found.group(1));
  }
}
