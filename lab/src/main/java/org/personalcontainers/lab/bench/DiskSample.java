package org.personalcontainers.lab.bench;

import org.personalcontainers.lab.real.RealNode;

/**
 * The bytes written to a node's disks by all processes. This includes writes that the daemons cause
 * indirectly through glusterd, Docker, the journal and the file system.
 */
record DiskSample(long written) {
  private static final int SECTOR = 512;
  private static final int SECTORS_WRITTEN = 7;

  /** Counts each disk once, even if it is mounted several times. */
  private static final String SCRIPT =
      """
      findmnt -rn -t ext4 -o MAJ:MIN | sort -u | while read -r disk; do
        cat "/sys/dev/block/$disk/stat"
      done
      """;

  static DiskSample of(RealNode node) {
    return parse(node.shell(SCRIPT));
  }

  static DiskSample ofSystemDisk(RealNode node) {
    return parse(node.shell("cat /sys/dev/block/$(findmnt -rn -o MAJ:MIN -t ext4 -M /)/stat"));
  }

  /** Parses the kernel's block statistics, one line per disk. */
  static DiskSample parse(String disks) {
    return new DiskSample(disks.lines().mapToLong(DiskSample::sectorsWritten).sum() * SECTOR);
  }

  private static long sectorsWritten(String disk) {
    return Long.parseLong(disk.strip().split(" +", -1)[SECTORS_WRITTEN - 1]);
  }
}
