package org.personalcontainers.gluster.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/** Tests the lookup of files that Gluster does not heal by itself. */
class PendingHealLookupTest {
  private static final String GFID = "9c983173-44f5-4b33-9a43-e4cc2d75a706";
  private static final String MOUNT = "/run/personal-containers-heal/data";

  private final ScriptedCommandRunner runner = new ScriptedCommandRunner();
  private final GlusterCliAdapter gluster =
      new GlusterCliAdapter(new NodeName("pi1"), runner, Duration.ZERO);

  @BeforeEach
  void scriptSuccessfulHeal() {
    runner
        .respond("volume heal data", "Launching heal operation has been successful")
        .respond("mkdir", "")
        .respond("touch", "")
        .respond("umount", "")
        .respond("quorum-type=none", "")
        .respond("mount -t glusterfs", "")
        .respond("stat -- ", "");
  }

  private void pending(String... files) {
    runner.respond(
        "volume heal data info",
        "<cliOutput><opRet>0</opRet><opErrno>0</opErrno><opErrstr/><healInfo><bricks><brick>"
            + String.join("", files)
            + "<name>pi1:/b</name><status>Connected</status></brick></bricks></healInfo></cliOutput>");
  }

  private static String gfidEntry(String gfid) {
    return "<file gfid=\"%s\">&lt;gfid:%s&gt;</file>".formatted(gfid, gfid);
  }

  @Test
  void resolvesGfidAndLooksUpPath() {
    pending(gfidEntry(GFID));
    runner.respond("gfidtopath " + MOUNT + "/.gfid/" + GFID, "/services/drill.new\n");

    assertEquals(new DaemonResult.Done(), gluster.heal(new VolumeName("data")));

    assertEquals(1, runner.executedMatching("stat -- " + MOUNT + "/services/drill.new").size());
    assertEquals("umount --lazy " + MOUNT, runner.executedMatching(MOUNT).getLast());
  }

  @Test
  void looksUpFileListedByPath() {
    pending("<file gfid=\"" + GFID + "\">/services/drill</file>");

    gluster.heal(new VolumeName("data"));

    assertEquals(1, runner.executedMatching("stat -- " + MOUNT + "/services/drill").size());
  }

  @Test
  void indexesRootWhenListingTimesOut() {
    runner.respond("volume heal data info", new CommandRunner.Aborted("timed out"));

    gluster.heal(new VolumeName("data"));

    assertEquals(List.of("touch -a -c " + MOUNT), runner.executedMatching("touch"));
  }

  @Test
  void mountsNothingWithoutPendingFiles() {
    pending();

    gluster.heal(new VolumeName("data"));

    assertTrue(runner.executedMatching("mount").isEmpty(), runner.executed().toString());
  }

  @Test
  void ignoresPathsOutsideMount() {
    pending(gfidEntry("../../etc/shadow"), gfidEntry(GFID));
    runner.respond("gfidtopath", "no path");

    gluster.heal(new VolumeName("data"));

    assertTrue(runner.executedMatching("shadow").isEmpty(), runner.executed().toString());
    assertTrue(runner.executedMatching("stat --").isEmpty(), runner.executed().toString());
  }

  @Test
  void skipsLookupWhenMountFails() {
    pending(gfidEntry(GFID));
    runner.respond("mount -t glusterfs", new CommandRunner.Exited(1, "", "Mount failed."));

    assertEquals(new DaemonResult.Done(), gluster.heal(new VolumeName("data")));

    assertTrue(runner.executedMatching("getfattr").isEmpty(), runner.executed().toString());
    assertEquals("umount --lazy " + MOUNT, runner.executed().getLast());
  }

  @Test
  void reportsVolumesDuringLookup() {
    pending();
    runner
        .respondWithSample("volume info", "volume-info.xml")
        .respondWithSample("volume status", "volume-status.xml");
    List<GlusterCliAdapter> adapters = new ArrayList<>();
    List<Fact<?>> observed = new ArrayList<>();
    CommandRunner watched =
        (timeout, args, _) -> {
          if (args.containsAll(List.of("heal", "data", "info"))) {
            observed.add(CompletableFuture.supplyAsync(adapters.getFirst()::volumes).join());
          }
          return runner.run(timeout, args);
        };
    adapters.add(new GlusterCliAdapter(new NodeName("pi1"), watched, Duration.ZERO));

    adapters.getFirst().heal(new VolumeName("data"));

    assertInstanceOf(Fact.Known.class, observed.getFirst());
  }

  @Test
  void resolvesFileOnOneBrickWithoutQuorumAndLooksItUpWithQuorum() {
    pending(gfidEntry(GFID));
    runner.respond(
        MOUNT + "/.gfid/", new CommandRunner.Exited(1, "", "Transport endpoint is not connected"));
    runner.respond(MOUNT + ".paths/.gfid/" + GFID, "/deleted/note");

    gluster.heal(new VolumeName("data"));

    assertEquals(
        List.of("stat -- " + MOUNT + "/deleted/note"), runner.executedMatching("stat -- "));
  }
}
