package org.personalcontainers.cli.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.api.workload.FileTransfers;

/** Reads the next chunk of a stream while the caller sends the previous one. */
final class ReadAhead {
  /** A node discards an upload that gets no request for a minute. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  private final ByteBuffer pending = ByteBuffer.allocate(FileTransfers.CHUNK_BYTES);
  private boolean hasEnded;
  private Optional<IOException> failure = Optional.empty();

  ReadAhead(InputStream source) {
    Thread.ofPlatform().name("read-ahead").daemon().start(() -> read(source));
  }

  private void read(InputStream source) {
    byte[] buffer = new byte[64 * 1024];
    try {
      for (int count; (count = source.read(buffer)) >= 0; ) {
        add(buffer, count);
      }
      end(Optional.empty());
    } catch (IOException | InterruptedException e) {
      end(Optional.of(new IOException(e.getMessage(), e)));
    }
  }

  private synchronized void add(byte[] bytes, int count) throws InterruptedException {
    while (pending.remaining() < count) {
      wait();
    }
    pending.put(bytes, 0, count);
    notifyAll();
  }

  private synchronized void end(Optional<IOException> cause) {
    hasEnded = true;
    failure = cause;
    notifyAll();
  }

  /** Returns what has arrived, which is nothing after a long wait, or null at the end. */
  synchronized byte @Nullable [] next() throws IOException {
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    try {
      while (pending.position() == 0 && !hasEnded && deadline - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
    if (failure.isPresent()) {
      throw failure.get();
    }
    byte[] chunk = Arrays.copyOf(pending.array(), pending.position());
    pending.clear();
    notifyAll();
    return hasEnded && chunk.length == 0 ? null : chunk;
  }
}
