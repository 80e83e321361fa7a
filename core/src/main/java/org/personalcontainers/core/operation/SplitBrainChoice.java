package org.personalcontainers.core.operation;

import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.Gfid;
import org.personalcontainers.core.volume.VolumeFilePath;

/**
 * The version of a file that is kept.
 *
 * @param gfid the ID of the file, or of its directory if {@code byName} is set
 * @param byName whether the bricks have different files under the same name
 */
public record SplitBrainChoice(VolumeFilePath path, Gfid gfid, boolean byName, NodeName keep) {
  /** Returns where the other versions are saved: next to the brick, on the same disk. */
  public static String saveDirectory(HostPath brick, String name) {
    return brick + ".split-brain/" + name;
  }
}
