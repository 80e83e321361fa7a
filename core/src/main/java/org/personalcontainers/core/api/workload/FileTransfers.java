package org.personalcontainers.core.api.workload;

import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.NodeName;

/** The messages with which a client copies files to and from the mounts of a stack. */
public final class FileTransfers {
  /** The most that one request of an upload can carry. */
  public static final int CHUNK_BYTES = 512 * 1024;

  /** How long a prepared volume of a stopped stack stays attached. */
  public static final Duration HOLD_TIME = Duration.ofSeconds(45);

  private static final long MAX_SIZE = 1L << 50;

  private FileTransfers() {}

  /**
   * What the client is about to add to a mount; zero if it only reads.
   *
   * @param replaces true if the files take the place of the mount's content
   */
  public record Space(long bytes, long files, Optional<Boolean> replaces) {
    public static final Space NONE = new Space(0, 0);

    public Space(long bytes, long files) {
      this(bytes, files, Optional.empty());
    }

    public Space {
      if (bytes < 0 || bytes > MAX_SIZE || files < 0 || files > Integer.MAX_VALUE) {
        throw new InvalidValueException("invalid size", "use the size and number of the files");
      }
    }
  }

  /**
   * Whether a mount can be used.
   *
   * @param waitingFor absent if it can; otherwise repeat the request
   */
  public record Readiness(Optional<String> waitingFor) {}

  /**
   * Begins an upload.
   *
   * @param entry absent if the content is one file. Otherwise the content is a tar archive, and
   *     this is the name of its top-level entry, or "." for all of its content
   * @param bytes the expected size, to check the free space
   */
  public record UploadRequest(Optional<String> entry, long bytes) {
    public UploadRequest {
      if (entry.filter(name -> !name.matches("(?!\\.\\.$)[^/\\x00]{1,255}")).isPresent()) {
        throw new InvalidValueException("invalid entry", "use the name of a file or a directory");
      }
    }
  }

  /** An upload. It is discarded after a minute without a request. */
  public record Upload(NodeName node, String id) {}

  /**
   * The progress of an upload.
   *
   * @param received the offset of the next chunk; repeat a chunk that this does not include
   * @param done whether the files are on the disk under their final names
   */
  public record UploadStatus(long received, boolean done) {}
}
