package org.personalcontainers.agent.gluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.status.HostStatus.GlusterdUnit;

/** Tests glusterd's drop-in against a fake systemd. */
class GlusterdUnitConfigurerTest {
  private static final String DROP_IN =
      SystemdClient.UNIT_DIRECTORY + "glusterd.service.d/personal-containers.conf";

  private static final Pattern STOP_POST =
      Pattern.compile("^ExecStopPost=-/bin/sh -c '(.+)'$", Pattern.MULTILINE);

  @TempDir Path root;
  private NodeFileSystem files;
  private String properties = "";

  @BeforeEach
  void setUpFiles() {
    files = new NodeFileSystem(root);
  }

  private GlusterdUnitConfigurer service() {
    return new GlusterdUnitConfigurer(
        files, (_, _, _) -> new CommandRunner.Exited(0, properties, ""));
  }

  private String dropIn() throws IOException {
    service().configure();
    return files.read(DROP_IN).orElseThrow();
  }

  /** Returns the output of systemctl show for a unit that runs with the drop-in. */
  private static String asProperties(String dropIn) {
    return dropIn.replaceAll("(?m)^(Exec\\w+)=-(.+)$", "$1={ argv[]=$2 ; ignore_errors=yes }")
        + "UnitFileState=enabled\nActiveState=active\n";
  }

  @Test
  void runsSystemctlAgainOnlyAfterSystemdStateChanged() throws IOException {
    NodeFileSystem later = new NodeFileSystem(root, () -> Long.MAX_VALUE);
    later.createDirectories("/run/systemd/units");
    later.createDirectories("/etc/systemd/system/multi-user.target.wants");
    AtomicInteger calls = new AtomicInteger();
    GlusterdUnitConfigurer unit =
        new GlusterdUnitConfigurer(
            later,
            (_, _, _) -> {
              calls.incrementAndGet();
              return new CommandRunner.Exited(0, "ActiveState=active", "");
            });
    unit.observe();
    unit.observe();
    assertEquals(1, calls.get());

    Files.move(root.resolve("run/systemd/units"), root.resolve("old"));
    later.createDirectories("/run/systemd/units");
    unit.observe();
    assertEquals(2, calls.get());
  }

  @Test
  void outdatedDropInIsNotConfigured() throws IOException {
    String dropIn = dropIn();
    properties = asProperties(dropIn);
    assertEquals(GlusterdUnit.CONFIGURED, service().observe());
    properties = asProperties(dropIn.replaceAll("ExecStopPost=.+\n", ""));
    assertEquals(GlusterdUnit.UNCONFIGURED, service().observe());
  }

  /** The process keeps its old options, whatever systemd has loaded since. */
  @Test
  void unconfirmedRestartIsNotConfigured() throws IOException {
    CommandRunner busy =
        (_, argv, _) ->
            argv.contains("restart")
                ? new CommandRunner.Aborted("systemctl timed out after 60s")
                : new CommandRunner.Exited(0, properties, "");
    new GlusterdUnitConfigurer(files, busy).configure();
    properties = asProperties(files.read(DROP_IN).orElseThrow());
    assertEquals(GlusterdUnit.UNCONFIGURED, service().observe());
    service().configure();
    assertEquals(GlusterdUnit.CONFIGURED, service().observe());
  }

  /** systemd retries on its own. Repeating the step as well would never end. */
  @Test
  void daemonThatFailsToStartIsConfigured() throws IOException {
    CommandRunner broken =
        (_, argv, _) -> new CommandRunner.Exited(argv.contains("restart") ? 1 : 0, properties, "");
    properties = "ActiveState=activating\n";
    new GlusterdUnitConfigurer(files, broken).configure();
    properties =
        asProperties(files.read(DROP_IN).orElseThrow()).replace("=active\n", "=activating\n");
    assertEquals(GlusterdUnit.CONFIGURED, service().observe());
  }

  /**
   * Later in the shutdown the bricks could not close their connections, because the network is
   * down.
   */
  @Test
  void stopsBricksOnlyAtShutdown() throws IOException {
    Matcher matcher = STOP_POST.matcher(dropIn());
    assertTrue(matcher.find());
    String script = matcher.group(1).replace("$$", "$");
    assertEquals(
        new CommandRunner.Exited(0, "killed: -x glusterfsd\n", ""), run("stopping", script));
    assertEquals(new CommandRunner.Exited(0, "", ""), run("running", script));
  }

  private static CommandRunner.Result run(String state, String script) {
    String stubs =
        """
        systemctl() { echo %s; }
        pkill() { echo "killed: $*"; }
        """
            .formatted(state);
    return new ProcessCommandRunner(List.of())
        .run(Duration.ofSeconds(30), List.of("sh", "-c", stubs + script));
  }
}
