package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.personalcontainers.lab.cluster.ScratchVolume.TIMEOUT;

import java.util.stream.Stream;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * Makes a writer on pi1 lose the only current copy of a file, which is on pi2, between a write and
 * its sync. It uses a scratch volume with the options of one of the cluster's volumes.
 */
record SyncRace(RealLab lab, String template) {
  private static final String UNIT = "sync-race";

  /** Returns whether the file ends in split-brain. */
  boolean run(String mountType) {
    RealNode source = lab.node("pi2");
    try (ScratchVolume volume = new ScratchVolume(lab)) {
      RealNode writer = volume.writer();
      volume.create(template, "fsync");
      volume.gluster("heal race disable");
      volume.createFile(mountType);
      Stream.of("race-client-0", "race-client-2").forEach(name -> ScratchVolume.mark(source, name));
      String port = volume.brickPort(source);

      writer.shell(
          "systemd-run -q --collect --unit %s sh -c 'echo NEW | dd of=%s/file conv=notrunc,fsync'"
              .formatted(UNIT, ScratchVolume.MOUNT));
      Await.until(
          TIMEOUT,
          "the write to reach all bricks",
          () -> lab.nodes().stream().allMatch(ScratchVolume::hasNewData));
      String closed =
          writer.shell("ss -HKtn state established dst %s:%s".formatted(source.address(), port));
      assertFalse(closed.isBlank(), "ss -K has not closed the writer's connection");
      Await.until(
          TIMEOUT, "the writer to end", () -> !writer.run("systemctl", "is-active", UNIT).ok());

      return volume.gluster("heal race info split-brain").contains("entries in split-brain: 1");
    }
  }
}
