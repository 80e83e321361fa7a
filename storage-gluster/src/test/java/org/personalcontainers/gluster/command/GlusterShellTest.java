package org.personalcontainers.gluster.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.gluster.host.ScriptedCommandRunner;

/** Tests that the shell is used while it responds and bypassed when it does not. */
class GlusterShellTest {
  private static final String ECHO = "while read line; do echo \"<?xml $line</cliOutput>\"; done";

  /** A timeout that is never reached, even on a busy machine. */
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(30);

  private final ScriptSessionRunner shells = new ScriptSessionRunner();

  private GlusterShell newShell(String script) {
    return new GlusterShell(shells.script(script), LONG_TIMEOUT, LONG_TIMEOUT);
  }

  private Optional<String> query(GlusterShell shell, String command) {
    return assertTimeoutPreemptively(
        LONG_TIMEOUT.multipliedBy(2), () -> shell.query(command).map(String::strip));
  }

  /** For a shell with a short timeout, because a process can start slowly on a busy machine. */
  private Optional<String> queryWithRetries(GlusterShell shell, String command) {
    Optional<String> response = Optional.empty();
    for (int tries = 0; response.isEmpty() && tries < 30; tries++) {
      shell.enable();
      response = query(shell, command);
    }
    return response;
  }

  private static Optional<String> response(String command) {
    return Optional.of("<?xml " + command + "</cliOutput>");
  }

  @Test
  void reusesOneProcessForSeveralQueries() {
    GlusterShell shell = newShell("echo Welcome; " + ECHO);
    assertEquals(response("pool list"), query(shell, "pool list"));
    assertEquals(response("volume info é"), query(shell, "volume info é"));
    assertEquals(1, shells.started());
  }

  @Test
  void queryToPeersWaitsLongerThanLocalQuery() {
    GlusterShell shell =
        new GlusterShell(shells.script("sleep 0.1; " + ECHO), Duration.ofMillis(1), LONG_TIMEOUT);
    assertEquals(
        response("volume status"),
        shell.queryPeers("volume status", LONG_TIMEOUT).map(String::strip));
  }

  @Test
  void staysDisabledAfterFailureUntilEnabled() {
    GlusterShell shell = newShell("read line; echo half");
    assertEquals(Optional.empty(), query(shell, "pool list"));
    shells.awaitExit();
    shells.script(ECHO);
    assertEquals(Optional.empty(), query(shell, "pool list"));
    shell.enable();
    assertEquals(response("pool list"), query(shell, "pool list"));
    assertEquals(2, shells.started());
  }

  /** The script would respond to the second query if it received it. */
  @Test
  void discardsLateResponse() {
    String late = "read line; read line; echo '<?xml late</cliOutput>'; exec sleep 86398";
    GlusterShell shell = new GlusterShell(shells.script(late), Duration.ofSeconds(1), LONG_TIMEOUT);
    assertEquals(Optional.empty(), query(shell, "first"));
    shells.awaitExit();
    shells.script(ECHO);
    assertEquals(response("second"), queryWithRetries(shell, "second"));
  }

  @Test
  void detectsExitOnNextQuery() {
    GlusterShell shell = newShell("read line; echo '<?xml one</cliOutput>'");
    assertEquals(response("one"), query(shell, "one"));
    shells.awaitExit();
    assertEquals(Optional.empty(), query(shell, "two"));
  }

  @Test
  void closesWhenIdleAndReopensOnDemand() {
    GlusterShell shell =
        new GlusterShell(shells.script(ECHO), LONG_TIMEOUT, Duration.ofMillis(200));
    assertEquals(response("one"), query(shell, "one"));
    shells.awaitExit();
    assertEquals(response("two"), query(shell, "two"));
    assertEquals(2, shells.started());
  }

  @Test
  void returnsEmptyWithoutUsableSession() {
    assertEquals(
        Optional.empty(), query(new GlusterShell(new ScriptedCommandRunner()), "pool list"));
  }

  /** Runs the current script in a real process instead of the gluster shell. */
  private static final class ScriptSessionRunner implements CommandRunner {
    private final CommandRunner local = new ProcessCommandRunner(List.of());
    private final List<ProcessHandle> processes = new ArrayList<>();
    private String script = "";

    ScriptSessionRunner script(String text) {
      script = text;
      return this;
    }

    @Override
    public Result run(Duration timeout, List<String> arguments, String input) {
      return local.run(timeout, arguments);
    }

    @Override
    public Optional<Session> openSession(List<String> arguments) {
      List<ProcessHandle> before = children();
      Optional<Session> session = local.openSession(List.of("sh", "-c", script));
      children().stream().filter(child -> !before.contains(child)).forEach(processes::add);
      return session;
    }

    private static List<ProcessHandle> children() {
      return ProcessHandle.current().children().toList();
    }

    int started() {
      return processes.size();
    }

    void awaitExit() {
      assertTimeoutPreemptively(Duration.ofSeconds(30), () -> processes.getLast().onExit().join());
    }
  }
}
