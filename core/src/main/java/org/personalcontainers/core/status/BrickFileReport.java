package org.personalcontainers.core.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.Gfid;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeFilePath;

/**
 * One brick's copies of some files, which an agent reads on request.
 *
 * @param client the name by which other bricks refer to this one, such as {@code docker-client-0}
 * @param freeBytes the space that is available for saving files next to the brick directory
 * @param complete false if there were too many files to report
 */
public record BrickFileReport(String client, long freeBytes, List<Copy> copies, boolean complete) {
  /** The maximum number of files in a request. */
  public static final int MAX_FILES = 1000;

  public BrickFileReport {
    copies = List.copyOf(copies);
  }

  /**
   * A request for a report.
   *
   * @param files these files, and the entries of the directories among them; if empty, the files in
   *     the brick's heal index
   */
  public record Query(VolumeName volume, PeerId host, HostPath brick, List<Gfid> files) {
    public Query {
      files = List.copyOf(files);
    }
  }

  /**
   * One copy of a file.
   *
   * @param parent the directory, if the file is reported as one of its entries
   * @param outdated the other copies that lack a change of this one
   */
  public record Copy(
      Gfid gfid,
      Optional<Gfid> parent,
      VolumeFilePath path,
      Attributes attributes,
      List<Outdated> outdated) {
    public Copy {
      outdated = List.copyOf(outdated);
    }
  }

  /**
   * The attributes of a copy.
   *
   * @param mode the permissions in octal
   */
  public record Attributes(
      FileType type, long sizeBytes, Instant modified, String mode, long uid, long gid) {}

  /** The type of a file. */
  public enum FileType {
    FILE,
    DIRECTORY,
    SYMLINK,
    OTHER
  }

  /** A brick that lacks a change. */
  public record Outdated(String client, ChangeType change) {}

  /** The changes that Gluster tracks. */
  public enum ChangeType {
    DATA,
    METADATA,
    ENTRY
  }
}
