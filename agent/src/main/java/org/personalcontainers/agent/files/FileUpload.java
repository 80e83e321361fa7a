package org.personalcontainers.agent.files;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.personalcontainers.core.api.FileTransfers;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.transport.agent.MountedPath;

/**
 * Receives a file or a tar archive in a temporary directory of the mount. The files get their final
 * names only when all of them are complete and on the disk.
 */
final class FileUpload {
  /**
   * For a mounted file, the directory is in the stack's own, where no deployer can mount a name
   * with a tilde.
   */
  private static final String PREFIX = ".personal-containers-upload~";

  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  /** Moving the files continues for this long without the client. */
  private static final Duration MOVE_TIMEOUT = Duration.ofMinutes(30);

  /** Shorter than the manager waits. */
  private static final Duration RESPONSE_TIME = Duration.ofSeconds(5);

  private static final byte[] END = {};

  /** Also deletes what a power cut has left. */
  private static final String BEGIN =
      """
      [ -d "${path%/*}" ] || exit 44
      find . -maxdepth 1 -name '.personal-containers-upload~*' -mtime +6 -exec rm -rf {} +
      mkdir -m 700 "$stage"
      """;

  private static final String RECEIVE_ARCHIVE =
      """
      mkdir "$stage/in"
      tar --extract --numeric-owner --same-permissions --file=- --directory="$stage/in"
      cat > /dev/null
      """;

  private static final String RECEIVE_FILE =
      """
      dd of="$stage/in" conv=excl bs=128K status=none
      """;

  /**
   * As with cp, an entry that is copied to a directory goes into it. The app must keep its access
   * to a file that is replaced by itself, and to a directory in use that only gets more content.
   */
  private static final String SELECT_ENTRY =
      """
      source=$stage/in
      if [ "$argument" != . ]; then
        source=$source/$argument
        [ ! -d "$path" ] || path=$path/$argument
        [ -e "$source" ] || [ -L "$source" ] || fail "the archive does not have that entry"
        [ ! -f "$path" ] || [ ! -f "$source" ] || chown --reference="$path" "$source"
      elif [ -d "$path" ] && [ -n "$(find "$path" -mindepth 1 -maxdepth 1 ! -path "$stage" -print -quit)" ]; then
        chown --reference="$path" "$source"; chmod --reference="$path" "$source"
      fi
      """;

  /** The app must still be able to use a file that was edited or added. */
  private static final String SELECT_FILE =
      """
      source=$stage/in
      if [ -f "$path" ]; then
        chown --reference="$path" "$source"; chmod --reference="$path" "$source"
      else
        chown --reference="${path%/*}" "$source"; chmod 644 "$source"
      fi
      """;

  /** Docker would follow a link that has replaced the source of a bind mount. */
  private static final String REQUIRE_FILE =
      """
      [ -f "$source" ] && [ ! -L "$source" ] || fail "only a file can replace a mounted file"
      """;

  /** FUSE does not pass the synchronization of a whole file system on to the bricks. */
  private static final String SYNC_FILES =
      """
      find "$source" -type f -exec sync {} +
      """;

  /** Bricks ignore the sync of a directory. That of a new file also commits the earlier renames. */
  private static final String SYNC_RENAMES =
      """
      echo > "$stage/moved"; sync "$stage/moved"
      """;

  private static final String SYNC_FILE_SYSTEM =
      """
      sync --file-system .
      """;

  /** Merges directories with hard links, which copies no content. cp renames a link over a file. */
  private static final String MOVE =
      """
      if [ -d "$path" ] && [ -d "$source" ]; then
        cp --archive --link --force -T "$source" "$path"
      elif [ -d "$path" ]; then
        fail "a file cannot replace a directory"
      else
        mv -T "$source" "$path"
      fi
      """;

  private final MountedPath target;
  private final FileScript.Place place;
  private final Optional<String> entry;
  private final String stage;
  private final BlockingQueue<byte[]> chunks = new ArrayBlockingQueue<>(1);
  private final CompletableFuture<NoBody> result = new CompletableFuture<>();
  private volatile long lastRequest = System.nanoTime();
  private long received;
  private boolean isComplete;

  FileUpload(UUID id, MountedPath target, FileScript.Place place, Optional<String> entry) {
    this.target = target;
    this.place = place;
    this.entry = entry;
    this.stage = "stage=./" + PREFIX + id + "\n";
  }

  MountedPath target() {
    return target;
  }

  /** Returns whether the upload has ended, and its client no longer asks for the result. */
  boolean isExpired() {
    return result.isDone() && isIdle(IDLE_TIMEOUT);
  }

  private boolean isIdle(Duration time) {
    return System.nanoTime() - lastRequest > time.toNanos();
  }

  /** Blocks until the upload has ended, and its temporary directory is deleted. */
  void run() {
    Optional<Exception> failure = Optional.empty();
    try {
      receive();
      execute(moveScript());
    } catch (IOException | InterruptedException | RuntimeException e) {
      failure = Optional.of(e);
    }
    try {
      execute("rm -rf \"$stage\"");
    } catch (IOException | InterruptedException e) {
      // A later upload deletes the directory.
    }
    failure.ifPresentOrElse(result::completeExceptionally, () -> result.complete(NoBody.INSTANCE));
    chunks.clear();
  }

  private void receive() throws IOException, InterruptedException {
    String script = stage + BEGIN + (entry.isPresent() ? RECEIVE_ARCHIVE : RECEIVE_FILE);
    try (FileScript receiver = place.writing(script, "", () -> isIdle(IDLE_TIMEOUT))) {
      boolean isWhole;
      try (OutputStream input = receiver.input()) {
        isWhole = writeChunks(input);
      } catch (IOException closedPipe) {
        receiver.await();
        throw closedPipe;
      }
      if (!isWhole) {
        throw new IOException("the client has stopped sending");
      }
      receiver.await();
    }
  }

  private boolean writeChunks(OutputStream input) throws IOException, InterruptedException {
    byte[] chunk;
    while ((chunk = chunks.poll(IDLE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) != null
        && chunk.length > 0) {
      input.write(chunk);
    }
    return chunk != null;
  }

  private String moveScript() {
    boolean isShared = target.location() instanceof DataLocation.Shared;
    return (entry.isPresent() ? SELECT_ENTRY : SELECT_FILE)
        + (place.isSingleFile() ? REQUIRE_FILE : "")
        + (isShared
            ? SYNC_FILES + MOVE + SYNC_RENAMES
            : SYNC_FILE_SYSTEM + MOVE + SYNC_FILE_SYSTEM);
  }

  private void execute(String script) throws IOException, InterruptedException {
    try (FileScript running =
        place.writing(stage + script, entry.orElse(""), () -> isIdle(MOVE_TIMEOUT))) {
      running.await();
    }
  }

  /** Accepts the chunk if it is the next one, and the node can take it now. */
  synchronized FileTransfers.UploadStatus write(long offset, byte[] chunk)
      throws IOException, InterruptedException {
    awaitResult(Duration.ZERO);
    if (isComplete || offset > received || chunk.length > FileTransfers.CHUNK_BYTES) {
      throw new IllegalArgumentException("the chunk is too large, or does not follow the last one");
    }
    if (offset == received && chunk.length > 0 && offer(chunk)) {
      received += chunk.length;
    }
    return new FileTransfers.UploadStatus(received, false);
  }

  synchronized FileTransfers.UploadStatus finish(long size)
      throws IOException, InterruptedException {
    awaitResult(Duration.ZERO);
    if (size != received) {
      throw new IllegalArgumentException("the node has %d of %d bytes".formatted(received, size));
    }
    isComplete = isComplete || offer(END);
    return new FileTransfers.UploadStatus(received, awaitResult(RESPONSE_TIME));
  }

  private boolean offer(byte[] chunk) throws InterruptedException {
    boolean isAccepted = chunks.offer(chunk, RESPONSE_TIME.toSeconds(), TimeUnit.SECONDS);
    if (result.isDone()) {
      chunks.clear();
    }
    return isAccepted;
  }

  /** Returns whether the upload has succeeded, and throws if it has failed. */
  private boolean awaitResult(Duration time) throws IOException, InterruptedException {
    if (!result.isDone()) {
      lastRequest = System.nanoTime();
    }
    try {
      result.get(time.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    }
  }
}
