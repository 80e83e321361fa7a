package org.personalcontainers.gluster.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.PeerId;

/** Tests restoring a daemon's UUID and resetting its pool state. */
class PeerOperationsTest {
  private static final PeerId LOST = new PeerId("0dc682b4-eb30-437c-b927-431fa8193e00");

  private final ScriptedCommandRunner runner =
      new ScriptedCommandRunner()
          .respondWithSample("volume info", "volume-info.xml")
          .respondWithSample("pool list", "pool-list-fresh.xml");
  private final GlusterCliAdapter gluster =
      new GlusterCliAdapter(new NodeName("pi1"), runner, Duration.ZERO);

  private static String reason(DaemonResult result) {
    return assertInstanceOf(DaemonResult.Rejected.class, result).reason();
  }

  @Test
  void writesUuidAndVerifiesItAfterRestart() {
    runner
        .respondWithSample("volume info", "no-volumes.xml")
        .respond("sed", "")
        .respond("sync", "")
        .respond("systemctl", "");
    DaemonResult.Indeterminate unchanged =
        assertInstanceOf(DaemonResult.Indeterminate.class, gluster.restore(LOST));
    assertTrue(unchanged.reason().contains("cd8ec910"), unchanged.reason());
    List<String> ran = new ArrayList<>(runner.executed());
    ran.removeIf(line -> line.contains("--mode=script"));
    assertEquals(
        "sed -i s/^UUID=.*/UUID=" + LOST + "/ /var/lib/glusterd/glusterd.info", ran.get(0));
    assertEquals("systemctl restart glusterd", ran.getLast());
  }

  @Test
  void resetKeepsUuid() {
    runner
        .respondWithSample("pool list", "pool-list.xml")
        .respond("find", "")
        .respond("sync", "")
        .respond("sh", "")
        .respond("systemctl", "");
    DaemonResult.Indeterminate failed =
        assertInstanceOf(DaemonResult.Indeterminate.class, gluster.reset());
    assertTrue(failed.reason().contains("has peers again"), failed.reason());
    assertEquals(
        List.of(
            "find /var/lib/glusterd -mindepth 1 -maxdepth 1 ! -name glusterd.info ! -name hooks !"
                + " -name groups ! -name unreadable ! -name secure-access -exec rm -rf {} +"),
        runner.executedMatching("find"));
    assertEquals("systemctl restart glusterd", runner.executedMatching("systemctl").getLast());
  }

  /** A pool can briefly list a new peer as rejected; that must not cause a reset. */
  @Test
  void doesNotResetDuringHandshake() {
    runner.respondWithSample("pool list", "pool-list-alone.xml");
    gluster.pool();
    runner.respondWithSample("pool list", "pool-list.xml");
    DaemonResult.Busy busy = assertInstanceOf(DaemonResult.Busy.class, gluster.reset());
    assertTrue(busy.reason().contains("handshake is in progress"), busy.reason());
    assertEquals(List.of(), runner.executedMatching("find"));
  }

  @Test
  void completesHandshakeByEditingPeerFileAndRestarting() {
    PeerId unknownPeer = new PeerId("ffffffff-eb30-437c-b927-431fa8193e00");
    PeerId second = new PeerId("2fcf2256-7bb1-446d-93da-1f965a39abb5");
    runner
        .respondWithSample("pool list", "pool-list.xml")
        .respond("sed", "")
        .respond("sync", "")
        .respond("systemctl", "");
    assertEquals(new DaemonResult.Done(), gluster.completeHandshake(second));
    assertEquals(
        List.of("sed -i s/^state=.*/state=3/ /var/lib/glusterd/peers/" + second),
        runner.executedMatching("sed"));
    assertEquals("systemctl restart glusterd", runner.executedMatching("systemctl").getLast());
    assertInstanceOf(
        DaemonResult.Rejected.class, gluster.completeHandshake(new PeerId("../glusterd.info")));
    assertInstanceOf(DaemonResult.Indeterminate.class, gluster.completeHandshake(unknownPeer));
  }

  @Test
  void restoresUuidOnlyWithoutPeersAndVolumes() {
    runner.respondWithSample("pool list", "pool-list.xml");
    assertTrue(reason(gluster.restore(LOST)).contains("peers"));
    assertEquals(
        new DaemonResult.Done(),
        gluster.restore(new PeerId("035cd3ca-b12b-4976-a85d-ce208f231dfb")));
    runner.respondWithSample("pool list", "pool-list-fresh.xml");
    assertTrue(reason(gluster.restore(LOST)).contains("volumes"));
    reason(gluster.restore(new PeerId("x/;1e reboot;s/y/z")));
    assertEquals(List.of(), runner.executedMatching("sed"));
    assertEquals(List.of(), runner.executedMatching("systemctl"));
  }
}
