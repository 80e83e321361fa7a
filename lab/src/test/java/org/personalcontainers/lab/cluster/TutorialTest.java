package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Runs the commands of the tutorial, and does through Miniflux's API what the reader does in a
 * browser. The lab has installed the packages, and has no router for step 4.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TutorialTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
  private static final String DOMAIN = "feeds.example.org";
  private static final String WINDOW = "pcctl cluster window \"Sun 04:00\"";
  private static final String RESTORE = "pcctl backup restore miniflux";
  private static final Map<String, String> ANSWERS =
      Map.of(
          "pcctl cluster bootstrap",
          "y\n",
          "pcctl stack deploy core",
          "\n\n",
          "pcctl cluster vip 192.168.1.10",
          "y\n",
          WINDOW,
          "y\n",
          RESTORE,
          "y\n");

  private RealLab lab;
  private RealNode pi1;
  private GuideRunner guide;
  private Deque<String> commands;
  private String password = "";

  /** A category in Miniflux. */
  public record Category(long id) {}

  @BeforeAll
  void prepare(RealLab newLab) throws IOException {
    lab = newLab;
    pi1 = lab.node("pi1");
    pi1.shell(
        "mkdir -p /root/.ssh && ssh-keygen -qt ed25519 -N '' -f /root/.ssh/backup && cat /root/.ssh/backup.pub >> /root/.ssh/authorized_keys");
    LabStack.loadImages(lab, "traefik", "miniflux/miniflux", "postgres");
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.awaitJoinRequests();
    guide = new GuideRunner(List.of("../tutorial.md"), pi1, ANSWERS);
    commands = new ArrayDeque<>(guide.commands());
  }

  @Test
  void appSurvivesPowerCutAndIsRestoredFromBackup() {
    runThrough("pcctl stack deploy miniflux");
    password = new DemoApp(lab).adminPassword();
    awaitCategory("All");
    Category recipes = create("Recipes");
    runThrough(WINDOW);
    // pi1 is also the backup server, which the reader does not unplug.
    pi1.output("sync", "-f", "/backups");

    create("News");
    runThrough("pcctl volume ls");
    RealNode holder =
        new BlockStoreProbe(lab).mountedOn(new BlockVolumeName("miniflux_db")).getFirst();
    lab.kill(List.of(holder.name()));
    awaitCategory("Recipes");
    awaitCategory("News");
    lab.boot(holder.name(), BrickDiskState.ATTACHED);
    String status = commands.removeFirst();
    Await.until(TIMEOUT, POLL_INTERVAL, "a healthy status", () -> guide.run(status).ok());

    outputOf(request("/" + recipes.id() + " -X DELETE"));
    assertFalse(outputOf(request("")).contains("Recipes"));
    runThrough(RESTORE);
    awaitCategory("Recipes");
    assertFalse(outputOf(request("")).contains("News"));
    assertTrue(commands.isEmpty(), commands::toString);
  }

  /** Runs the next commands, up to and including the one with this prefix. */
  private void runThrough(String prefix) {
    String command;
    do {
      command = commands.removeFirst();
      CommandResult result = guide.run(command, forLab(command));
      assertTrue(result.ok(), command + " failed: " + result);
    } while (!command.startsWith(prefix));
  }

  /** Uses the lab's addresses and image versions, and a window that is not during the test. */
  private String forLab(String command) {
    LocalDate later = LocalDate.now(ZoneOffset.UTC).plusDays(3);
    return command
        .replace("backup@192.168.1.20", "root@" + pi1.address())
        .replace("192.168.1.10", new DemoApp(lab).floatingAddress())
        .replace(
            DOMAIN,
            DOMAIN
                + " --set MINIFLUX_VERSION=2.2.6 --set POSTGRES_VERSION=17 --set VOLUME_SIZE=400M")
        .replace("Sun", later.format(DateTimeFormatter.ofPattern("EEE", Locale.ENGLISH)));
  }

  private Category create(String title) {
    String json = outputOf(request(" --json '{\"title\": \"" + title + "\"}'"));
    return JsonCodec.of(Category.class).read(json.getBytes(StandardCharsets.UTF_8));
  }

  private void awaitCategory(String title) {
    Await.until(
        TIMEOUT,
        POLL_INTERVAL,
        "the category " + title,
        () -> request("").out().contains("\"" + title + "\""));
  }

  private CommandResult request(String pathAndOptions) {
    String curl =
        "curl -fksS -m 10 --resolve %1$s:443:%2$s -u admin:%3$s https://%1$s/v1/categories%4$s"
            .formatted(DOMAIN, new DemoApp(lab).floatingAddress(), password, pathAndOptions);
    return LabStack.runningNodes(lab).getFirst().run("sh", "-c", curl);
  }

  private static String outputOf(CommandResult result) {
    assertTrue(result.ok(), result::toString);
    return result.out();
  }
}
