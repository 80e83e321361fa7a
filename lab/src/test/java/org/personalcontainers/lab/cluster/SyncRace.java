package org.personalcontainers.lab.cluster;

import static org.personalcontainers.lab.cluster.ScratchVolume.TIMEOUT;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * Makes a writer on pi1 lose the only current copy of a file, which is on pi2, between a write and
 * its sync. It uses a scratch volume with the options of one of the cluster's volumes.
 */
record SyncRace(RealLab lab, String template) {
  private static final int FILE_BYTES = 4096;
  private static final String WRITE =
      "echo NEW | dd of=" + ScratchVolume.MOUNT + "/file conv=notrunc,fsync status=none";
  private static final int O_DSYNC = 0x1000;

  /** Prints the flags of the last write of four bytes that the node's brick has received. */
  private static final String FLAGS =
      "sed -n 's/.* flags=\\(.*\\) write_size=4\\b.*/\\1/p' /var/log/glusterfs/bricks/gluster-race.log | tail -1";

  enum Outcome {
    ACKNOWLEDGED,
    REFUSED,
    SPLIT_BRAIN
  }

  Outcome run(String mountType) {
    RealNode source = lab.node("pi2");
    try (ScratchVolume volume = new ScratchVolume(lab)) {
      RealNode writer = volume.writer();
      volume.create(template, ScratchVolume.delay("fsync"));
      volume.gluster("heal race disable");
      volume.createFile(mountType, FILE_BYTES);
      markOutdated(0);
      markOutdated(2);
      String port = volume.brickPort(source);

      CompletableFuture<Boolean> acknowledged =
          CompletableFuture.supplyAsync(() -> writer.run("sh", "-c", WRITE).ok());
      Await.until(
          TIMEOUT,
          "the write to reach all bricks",
          () -> lab.nodes().stream().allMatch(ScratchVolume::hasNewData));
      // The fault belongs in the delayed sync, after the bricks have replied to the write.
      Await.elapse(ScratchVolume.DELAY.dividedBy(4));
      writer.shell("ss -HKtn state established dst %s:%s".formatted(source.address(), port));

      Outcome forWriter = acknowledged.join() ? Outcome.ACKNOWLEDGED : Outcome.REFUSED;
      return volume.gluster("heal race info split-brain").contains("entries in split-brain: 1")
          ? Outcome.SPLIT_BRAIN
          : forWriter;
    }
  }

  /** Returns how many bricks must sync a write before they reply. No connection is lost. */
  long syncingBricks(boolean withOutdatedCopy) {
    try (ScratchVolume volume = new ScratchVolume(lab)) {
      volume.create(template, "debug.trace posix debug.log-file on");
      volume.gluster("heal race disable");
      volume.createFile("fuse.glusterfs", FILE_BYTES);
      if (withOutdatedCopy) {
        markOutdated(2);
      }
      volume.writer().shell(WRITE);
      return lab.nodes().stream()
          .filter(node -> (Integer.parseInt(node.shell(FLAGS), 16) & O_DSYNC) != 0)
          .count();
    }
  }

  /** A missed write is recorded on both other bricks. */
  private void markOutdated(int brick) {
    for (int other : List.of((brick + 1) % 3, (brick + 2) % 3)) {
      ScratchVolume.mark(lab.node("pi" + (other + 1)), "race-client-" + brick);
    }
  }
}
