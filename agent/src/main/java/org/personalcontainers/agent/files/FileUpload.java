package org.personalcontainers.agent.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.api.workload.ImportMessages;
import org.personalcontainers.transport.agent.MountedPath;

/** Passes the chunks of an upload to its program, and reports the result to the client. */
final class FileUpload {
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  /** Moving the files continues for this long without the client. */
  private static final Duration MOVE_TIMEOUT = Duration.ofMinutes(30);

  /** Shorter than the manager waits. */
  private static final Duration RESPONSE_TIME = Duration.ofSeconds(5);

  private static final byte[] END = {};

  private static final int OUTPUT_BYTES = 64 * 1024;

  private final MountedPath target;
  private final UploadReceiver receiver;
  private final BlockingQueue<byte[]> chunks = new ArrayBlockingQueue<>(1);
  private final BlockingQueue<byte[]> output = new ArrayBlockingQueue<>(2);
  private final CompletableFuture<NoBody> result = new CompletableFuture<>();
  private volatile long lastRequest = System.nanoTime();
  private volatile boolean isCancelled;
  private long received;
  private boolean isComplete;

  FileUpload(MountedPath target, UploadReceiver receiver) {
    this.target = target;
    this.receiver = receiver;
  }

  MountedPath target() {
    return target;
  }

  /** Returns whether the upload has ended, and its client no longer asks for the result. */
  boolean isExpired() {
    return result.isDone() && isIdle(IDLE_TIMEOUT);
  }

  private boolean isIdle(Duration time) {
    return isCancelled || System.nanoTime() - lastRequest > time.toNanos();
  }

  /** Blocks until the upload has ended, and has cleaned up. */
  void run() {
    Optional<Exception> failure = Optional.empty();
    try {
      receive();
      receiver.complete(() -> isIdle(MOVE_TIMEOUT));
    } catch (IOException | InterruptedException | RuntimeException e) {
      failure = Optional.of(e);
    }
    try {
      receiver.cleanUp(FileScript.after(MOVE_TIMEOUT));
    } catch (IOException | InterruptedException e) {
      // A later upload cleans up.
    }
    failure.ifPresentOrElse(result::completeExceptionally, () -> result.complete(NoBody.INSTANCE));
    chunks.clear();
  }

  private void receive() throws IOException, InterruptedException {
    try (FileScript program = receiver.start(() -> isIdle(IDLE_TIMEOUT))) {
      Thread.ofPlatform()
          .name("file-upload-output")
          .daemon()
          .start(() -> forward(program.output()));
      boolean isWhole;
      try (OutputStream input = program.input()) {
        isWhole = writeChunks(input);
      } catch (IOException closedPipe) {
        program.await();
        throw closedPipe;
      }
      if (!isWhole) {
        throw new IOException("the client has stopped sending");
      }
      program.await();
    }
  }

  private boolean writeChunks(OutputStream input) throws IOException, InterruptedException {
    while (!isIdle(IDLE_TIMEOUT)) {
      byte[] chunk = chunks.poll(1, TimeUnit.SECONDS);
      if (chunk != null && chunk.length == 0) {
        return true;
      }
      if (chunk != null) {
        input.write(chunk);
        input.flush();
      }
    }
    return false;
  }

  /** Keeps the program's output until the client takes it. */
  private void forward(InputStream program) {
    byte[] buffer = new byte[OUTPUT_BYTES];
    try {
      for (int count = 0; count >= 0; ) {
        count = program.read(buffer);
        byte[] chunk = count < 0 ? END : Arrays.copyOf(buffer, count);
        while (!output.offer(chunk, 1, TimeUnit.SECONDS)) {
          if (result.isDone()) {
            return;
          }
        }
      }
    } catch (IOException | InterruptedException e) {
      // The program has ended, and the result says why.
    }
  }

  ImportMessages.Output read() throws IOException, InterruptedException {
    awaitResult(Duration.ZERO);
    byte[] chunk = output.poll(RESPONSE_TIME.toSeconds(), TimeUnit.SECONDS);
    return new ImportMessages.Output(
        chunk == null ? "" : Base64.getEncoder().encodeToString(chunk),
        chunk != null && chunk.length == 0);
  }

  /** Returns when the upload's programs have ended. */
  void cancel() throws IOException, InterruptedException {
    isCancelled = true;
    try {
      result.get(2 * RESPONSE_TIME.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      // This is how a cancelled upload ends.
    } catch (TimeoutException e) {
      throw new IOException("an earlier upload to the mount does not end", e);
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
