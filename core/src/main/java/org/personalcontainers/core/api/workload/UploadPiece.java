package org.personalcontainers.core.api.workload;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.value.Digests;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StoredDefault;

/**
 * One piece of the content of a bind mount source. The client sends the pieces in order, and can
 * repeat one whose outcome is unknown. The content appears at its path with the last piece.
 *
 * @param id 32 random hexadecimal digits that identify the upload
 * @param entries a directory must precede its content
 */
public record UploadPiece(
    BindSourcePath source,
    String id,
    boolean first,
    boolean last,
    List<UploadEntry> entries,
    @StoredDefault("\"create\"") Mode mode) {
  /** What happens if the path exists. */
  public enum Mode {
    /** Nothing is written. */
    CREATE,
    /**
     * The entries are compared. For a file, the offset is its size and the content is its SHA-256
     * hash.
     */
    COMPARE,
    /** Files are added or replaced, and none is deleted. */
    OVERWRITE
  }

  /** Creating one file on a busy replicated volume can take half a second. */
  public static final int MAX_ENTRIES = 12;

  /** The limit for one upload. */
  public static final long MAX_TOTAL_BYTES = 1L << 30;

  public UploadPiece {
    entries = List.copyOf(entries);
    if (!id.matches("[0-9a-f]{32}")) {
      throw new InvalidValueException("invalid upload ID", "use 32 hexadecimal digits");
    }
    if (entries.size() > MAX_ENTRIES || (first && entries.isEmpty())) {
      throw new InvalidValueException("invalid number of entries", "send 1 to " + MAX_ENTRIES);
    }
  }

  /**
   * A directory, or a part of a regular file. No other file type can be uploaded.
   *
   * @param path relative to the source; empty for the source itself
   * @param mode the permission bits, without setuid, setgid and the sticky bit
   * @param content in base64; absent for a directory
   */
  public record UploadEntry(String path, int mode, long offset, Optional<String> content) {
    private static final int MAX_PATH_LENGTH = 1_000;

    public UploadEntry {
      if (path.length() > MAX_PATH_LENGTH
          || path.indexOf(0) >= 0
          || (!path.isEmpty()
              && !Collections.disjoint(List.of(path.split("/", -1)), List.of("", ".", "..")))) {
        throw new InvalidValueException(
            "invalid path " + InvalidValueException.quoted(path),
            "use a normalized relative path of at most " + MAX_PATH_LENGTH + " characters");
      }
      if (mode < 0 || mode > 0777) {
        throw new InvalidValueException("invalid mode " + mode, "use only the permission bits");
      }
      if (offset < 0 || offset > MAX_TOTAL_BYTES) {
        throw new InvalidValueException("invalid offset " + offset, "use 0 to " + MAX_TOTAL_BYTES);
      }
    }

    @Override
    public String toString() {
      return "UploadEntry[" + path + "]";
    }
  }

  /** Returns the hash of the given number of bytes for {@link Mode#COMPARE}. */
  public static String hash(ReadableByteChannel file, long size) throws IOException {
    MessageDigest digest = Digests.sha256();
    ByteBuffer buffer = ByteBuffer.allocate(128 * 1024);
    for (long read = 0; read < size && file.read(buffer.clear()) > 0; read += buffer.limit()) {
      digest.update(buffer.flip());
    }
    return Base64.getEncoder().encodeToString(digest.digest());
  }
}
