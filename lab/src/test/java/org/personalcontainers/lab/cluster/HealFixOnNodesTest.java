package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.DebianMirrorProxy;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** The heal fix of ADR 92 and 97: its effect, and its state across updates of GlusterFS on pi2. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HealFixOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String FIX = GlusterVolume.HEAL_FIX_SCRIPT;

  /** Installs another build of the translator, and restarts glusterd like a real update. */
  private static final String UPDATE_GLUSTER =
      """
      cd /root
      echo update >> $(find common -name afr.so)
      dpkg-deb -Znone --build common update.deb
      dpkg --unpack --no-triggers update.deb
      systemctl restart glusterd
      dpkg --configure --pending
      """;

  private RealLab lab;
  private MaintainedCluster cluster;
  private RealNode pi2;
  @AutoClose private DebianMirrorProxy mirror;

  @BeforeAll
  void start(RealLab newLab) throws IOException {
    lab = newLab;
    cluster = new MaintainedCluster(lab);
    pi2 = lab.node("pi2");
    CatalogueCluster.bootstrap(lab);
    new BlockStoreProbe(lab).createStore();
    mirror = DebianMirrorProxy.startFor(pi2, Path.of("target/debian").toAbsolutePath());
    mirror.configureApt(pi2);
    pi2.shell(
        "cd /root && apt-get -qq update && apt-get -qq download glusterfs-common"
            + " && dpkg-deb -R glusterfs-common_*.deb common");
  }

  @ParameterizedTest
  @Order(1)
  @CsvSource({"docker, DIRTY", "docker, PENDING", "blocks, DIRTY", "blocks, PENDING"})
  void keepsWriteThatMissedTheSource(String volume, HealRace.Mode mode) {
    assertEquals(List.of("pi1", "pi3"), new HealRace(lab, volume).run(mode));
  }

  @ParameterizedTest
  @Order(1)
  @ValueSource(strings = {"docker", "blocks"})
  void keepsLastCurrentCopyIfItsSyncFails(String volume) {
    assertEquals(SyncRace.Outcome.REFUSED, new SyncRace(lab, volume).run("fuse.glusterfs"));
  }

  @ParameterizedTest
  @Order(1)
  @CsvSource({"false, 0", "true, 3"})
  void syncsWriteOnlyIfACopyIsOutdated(boolean outdated, long bricks) {
    assertEquals(bricks, new SyncRace(lab, "docker").syncingBricks(outdated));
  }

  /** If this fails with a later version of GlusterFS, mounts may no longer need the fix. */
  @ParameterizedTest
  @Order(1)
  @ValueSource(strings = {"docker", "blocks"})
  void stockMountEndsInSplitBrain(String volume) {
    assertEquals(SyncRace.Outcome.SPLIT_BRAIN, new SyncRace(lab, volume).run("glusterfs"));
  }

  @Test
  @Order(2)
  void mountsLoadTheFix() {
    for (String mount : List.of("/opt/docker", BlockVolumeName.STORE_MOUNT.value())) {
      assertTrue(new InstalledHealFix(pi2).isLoadedByMount(mount), mount);
    }
  }

  /** Every data heal of a mount depends on this setting of its translator. */
  @Test
  @Order(2)
  void mountsHealNoDataEvenIfTheOperatorTurnsItOn() {
    for (String mount : pi2.shell("findmnt -ln -t fuse.glusterfs -o TARGET").lines().toList()) {
      assertEquals("data_self_heal = 0", dataHealOf(mount));
    }
    Await.until(
        TIMEOUT,
        "the option to be set",
        () -> pi2.run("gluster", "volume", "set", "docker", "cluster.data-self-heal", "on").ok());
    awaitOption("docker", "cluster.data-self-heal: off");
    Await.until(
        TIMEOUT,
        "the mount to follow",
        () -> dataHealOf("/opt/docker").equals("data_self_heal = 0"));
  }

  private String dataHealOf(String mount) {
    return pi2.shell(
        "grep '^data_self_heal ' " + mount + "/.meta/graphs/active/*-replicate-0/private");
  }

  /** Split-brain is resolved by such a command. */
  @Test
  @Order(3)
  void commandLoadsTheFixInsteadOfTheStockTranslator() {
    String loaded =
        """
        LD_DEBUG=files LD_DEBUG_OUTPUT=/run/loaded %s run gluster volume heal docker info > /dev/null
        grep -ho 'xlator/cluster/replicate[a-z-]*' /run/loaded.* | sort -u
        """
            .formatted(FIX);

    assertLinesMatch(
        List.of("xlator/cluster/replicate-heal-fix-.*"), pi2.shell(loaded).lines().toList());
    assertEquals("", pi2.shell("dpkg --verify glusterfs-common | grep /xlator/; true"));
  }

  @Test
  @Order(4)
  void updateWithoutSourceSucceedsAndIsReported() {
    List.of("docker", "blocks").forEach(volume -> awaitOption(volume, "cluster.heal-timeout: 60"));
    pi2.shell(": > /etc/apt/sources.list");

    pi2.outputWithin(TIMEOUT, "sh", "-ec", UPDATE_GLUSTER);

    assertEquals(EventSubject.node(pi2.name()), awaitFinding().subject());
    assertFalse(new InstalledHealFix(pi2).isLoaded());
    List.of("docker", "blocks")
        .forEach(volume -> awaitOption(volume, "cluster.heal-timeout: 86400"));
  }

  /** If this fails with a later version of GlusterFS, the fix may no longer be needed. */
  @ParameterizedTest
  @Order(5)
  @CsvSource({"docker, DIRTY", "docker, PENDING", "blocks, DIRTY", "blocks, PENDING"})
  void stockTranslatorLosesTheWrite(String volume, HealRace.Mode mode) {
    List<String> expected = mode == HealRace.Mode.DIRTY ? List.of() : List.of("pi1");

    assertEquals(expected, new HealRace(lab, volume).run(mode));
  }

  @Test
  @Order(6)
  void remedyRestoresTheFix() {
    mirror.configureApt(pi2);

    assertTrue(awaitFinding().remedy().endsWith(FIX + " install"));
    pi2.outputWithin(TIMEOUT, FIX, "install");

    awaitFixInUse();
  }

  @Test
  @Order(7)
  void updateBuildsTheFixAgain() {
    pi2.outputWithin(TIMEOUT, "sh", "-ec", UPDATE_GLUSTER);

    awaitFixInUse();
    assertEquals(
        "1", pi2.shell("ls /usr/lib/*/glusterfs/*/xlator/cluster/replicate-heal-fix-* | wc -l"));
  }

  private void awaitFixInUse() {
    Await.until(TIMEOUT, "the daemon to load the fix", () -> new InstalledHealFix(pi2).isLoaded());
    List.of("docker", "blocks").forEach(volume -> awaitOption(volume, "cluster.heal-timeout: 60"));
    cluster.awaitHealthy();
  }

  private Finding awaitFinding() {
    cluster.awaitFinding(FindingCode.HEAL_FIX_MISSING);
    return cluster
        .read("/v1/status", ClusterStatus.class)
        .orElseThrow()
        .health()
        .findings()
        .stream()
        .filter(finding -> finding.code() == FindingCode.HEAL_FIX_MISSING)
        .findFirst()
        .orElseThrow();
  }

  private void awaitOption(String volume, String line) {
    Await.until(
        TIMEOUT,
        volume + " to have " + line,
        () -> pi2.run("gluster", "volume", "info", volume).out().lines().anyMatch(line::equals));
  }
}
