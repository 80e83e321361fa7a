package org.personalcontainers.lab.real;

/** The sizes of a new node's disks. Only blocks that were written take space on the host. */
public record DiskSizes(int systemGib, int brickGib) {
  /**
   * The node image has a system disk of this size, and the brick disk has room for several block
   * volumes.
   */
  public static final DiskSizes DEFAULT = new DiskSizes(4, 16);

  public DiskSizes {
    if (systemGib < 4 || brickGib < 1) {
      throw new LabException.InvalidRequestException(
          "a system disk needs at least 4 GiB, and a brick disk 1 GiB");
    }
  }

  static DiskSizes parse(String text) {
    String[] fields = text.split(" ", -1);
    return new DiskSizes(Integer.parseInt(fields[0]), Integer.parseInt(fields[1]));
  }

  @Override
  public String toString() {
    return systemGib + " " + brickGib;
  }
}
