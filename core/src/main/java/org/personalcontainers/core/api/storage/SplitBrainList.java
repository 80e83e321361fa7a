package org.personalcontainers.core.api.storage;

import java.util.List;
import org.personalcontainers.core.status.BrickFileReport;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.Gfid;
import org.personalcontainers.core.volume.VolumeFilePath;

/**
 * The files of a volume that are in split-brain.
 *
 * @param complete false if too many files are pending heal to check them all
 */
public record SplitBrainList(List<File> files, boolean complete) {
  public SplitBrainList {
    files = List.copyOf(files);
  }

  /** A file and its versions. An arbiter has no version. */
  public record File(VolumeFilePath path, Conflict conflict, List<Version> versions) {
    public File {
      versions = List.copyOf(versions);
    }
  }

  /** How the versions differ. */
  public enum Conflict {
    /** The contents differ, and possibly the metadata. */
    DATA,
    /** The permissions, the owner or the extended attributes differ. */
    METADATA,
    /** Different files were created with the same name. */
    GFID,
    /** Files of different types were created with the same name. Gluster cannot resolve this. */
    TYPE
  }

  /** The copy on one node. */
  public record Version(NodeName node, Gfid gfid, BrickFileReport.Attributes attributes) {}
}
