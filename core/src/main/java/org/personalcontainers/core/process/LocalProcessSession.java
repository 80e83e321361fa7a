package org.personalcontainers.core.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** A long-running local process. Its output is polled, so a read never blocks. */
final class LocalProcessSession implements CommandRunner.Session {
  private static final int MAX_RESPONSE_LENGTH = 4 << 20;
  private static final Duration MIN_PAUSE = Duration.ofNanos(500_000);
  private static final Duration MAX_PAUSE = Duration.ofMillis(50);

  private final Process process;
  private final InputStream stdout;

  LocalProcessSession(Process process) {
    this.process = process;
    this.stdout = process.getInputStream();
  }

  @Override
  public Optional<String> request(String line, String terminator, Duration timeout) {
    try {
      OutputStream in = process.getOutputStream();
      in.write((line + "\n").getBytes(StandardCharsets.UTF_8));
      in.flush();
      return readUntil(terminator, System.nanoTime() + timeout.toNanos());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private Optional<String> readUntil(String terminator, long deadline) throws IOException {
    StringBuilder response = new StringBuilder();
    while (response.length() < MAX_RESPONSE_LENGTH && awaitOutput(deadline)) {
      byte[] chunk = stdout.readNBytes(stdout.available());
      response.append(new String(chunk, StandardCharsets.ISO_8859_1));
      if (response.indexOf(
              terminator, Math.max(0, response.length() - chunk.length - terminator.length()))
          >= 0) {
        return Optional.of(utf8(response.toString()));
      }
    }
    return Optional.empty();
  }

  /** Decodes only the complete response, because a character can be split across two reads. */
  private static String utf8(String bytes) {
    return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  private boolean awaitOutput(long deadline) throws IOException {
    long start = System.nanoTime();
    while (stdout.available() == 0) {
      if (!process.isAlive()
          || System.nanoTime() > deadline
          || Thread.currentThread().isInterrupted()) {
        return stdout.available() > 0;
      }
      // The pause grows, because each wake-up costs CPU time.
      long pause = (System.nanoTime() - start) / 4;
      LockSupport.parkNanos(Math.clamp(pause, MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos()));
    }
    return true;
  }

  @Override
  public void close() {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      // The process has already exited.
    }
    process.destroyForcibly();
  }
}
