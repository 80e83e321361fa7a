package org.personalcontainers.agent.exec;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.personalcontainers.agent.docker.DockerExec;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.workload.ExecEvent;
import org.personalcontainers.core.api.workload.ExecInput;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.transport.http.StreamedResponse;

/**
 * Copies the standard streams of one command. Both directions have short queues, so a slow reader
 * slows down the writer.
 */
final class ExecSession {
  /** A server notices a disconnected client only when it writes. */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(1);

  private static final int CHUNK_BYTES = 32 * 1024;
  private static final int FRAME_HEADER_BYTES = 8;
  private static final int STDOUT_FRAME = 1;
  private static final byte CTRL_D = 4;

  /** Marks the end of input in the queue. */
  private static final byte[] EOF = {};

  private final DockerExec exec;
  private final ExecEndpoint.Timeouts timeouts;
  private final BlockingQueue<ExecEvent> output = new ArrayBlockingQueue<>(2);
  private final BlockingQueue<byte[]> input = new ArrayBlockingQueue<>(1);
  private volatile long lastMessageNanos = System.nanoTime();

  ExecSession(DockerExec exec, ExecEndpoint.Timeouts timeouts) {
    this.exec = exec;
    this.timeouts = timeouts;
  }

  /** Returns false if the command has not read its earlier input in time. */
  boolean accept(ExecInput message) throws InterruptedException {
    lastMessageNanos = System.nanoTime();
    return switch (message) {
      case ExecInput.Stdin stdin -> stdin.base64().isEmpty() || enqueue(stdin.bytes());
      // Docker closes a terminal's output together with its input.
      case ExecInput.Eof _ -> enqueue(exec.tty() ? new byte[] {CTRL_D} : EOF);
      case ExecInput.Resize size -> {
        exec.resize(size);
        yield true;
      }
      case ExecInput.KeepAlive _ -> true;
    };
  }

  private boolean enqueue(byte[] bytes) throws InterruptedException {
    return input.offer(bytes, timeouts.input().toNanos(), TimeUnit.NANOSECONDS);
  }

  /**
   * Starts the command and writes its output until the session ends.
   *
   * @param hangUp receives the process ID if the session ends before the command
   * @return the last event, which has not been written
   */
  ExecEvent run(String id, ExecEvent.Writer out, IntConsumer hangUp)
      throws IOException, InterruptedException {
    StreamedResponse docker;
    try {
      docker = exec.start();
    } catch (IOException e) {
      return failed("cannot start the command: " + e.getMessage());
    }
    List<Thread> copiers =
        List.of(
            Thread.startVirtualThread(() -> copyOutput(docker.body())),
            Thread.startVirtualThread(() -> copyInput(docker.hijack())));
    try (docker) {
      try {
        out.write(new ExecEvent.Started(id));
        return relay(out);
      } finally {
        // Signal first, so that the command does not take truncated input for complete input.
        boolean _ = Thread.interrupted();
        exec.pid().ifPresent(hangUp);
        copiers.forEach(Thread::interrupt);
      }
    }
  }

  private ExecEvent relay(ExecEvent.Writer out) throws IOException, InterruptedException {
    while (System.nanoTime() - lastMessageNanos < timeouts.client().toNanos()) {
      ExecEvent event = output.poll(KEEP_ALIVE.toNanos(), TimeUnit.NANOSECONDS);
      if (event instanceof ExecEvent.Exited || event instanceof ExecEvent.Failed) {
        return event;
      }
      out.write(event == null ? new ExecEvent.KeepAlive() : event);
    }
    return ExecEvent.Failed.of(
        ErrorCode.REQUEST_TIMEOUT,
        "the session was closed because the client stopped sending keep-alive messages",
        "run the command again");
  }

  private void copyOutput(InputStream docker) {
    try {
      try {
        if (exec.tty()) {
          copyRaw(docker);
        } else {
          copyFrames(new DataInputStream(docker));
        }
        output.put(new ExecEvent.Exited(exec.exitCode()));
      } catch (IOException e) {
        output.put(failed("the command was interrupted: " + e.getMessage()));
      }
    } catch (InterruptedException e) {
      // The session has ended.
    }
  }

  private void copyRaw(InputStream docker) throws InterruptedException {
    byte[] buffer = new byte[CHUNK_BYTES];
    for (int count; (count = readOrEnd(docker, buffer)) >= 0; ) {
      output.put(ExecEvent.Output.of(StackLogs.Stream.STDOUT, Arrays.copyOf(buffer, count)));
    }
  }

  /** Each frame starts with its type, three zero bytes and its length. */
  private void copyFrames(DataInputStream docker) throws IOException, InterruptedException {
    byte[] type = new byte[1];
    while (readOrEnd(docker, type) >= 0) {
      docker.skipNBytes(FRAME_HEADER_BYTES - Integer.BYTES - 1);
      StackLogs.Stream stream =
          type[0] == STDOUT_FRAME ? StackLogs.Stream.STDOUT : StackLogs.Stream.STDERR;
      for (int left = docker.readInt(); left > 0; left -= CHUNK_BYTES) {
        byte[] chunk = new byte[Math.min(left, CHUNK_BYTES)];
        if (docker.readNBytes(chunk, 0, chunk.length) < chunk.length) {
          throw new IOException("the output from Docker is incomplete");
        }
        output.put(ExecEvent.Output.of(stream, chunk));
      }
    }
  }

  /** If the command leaves input unread, Docker resets the connection after the last output. */
  private static int readOrEnd(InputStream docker, byte[] buffer) {
    try {
      return docker.read(buffer);
    } catch (IOException e) {
      return -1;
    }
  }

  private void copyInput(OutputStream docker) {
    try {
      try {
        for (byte[] bytes; (bytes = input.take()).length > 0; ) {
          docker.write(bytes);
        }
        docker.close();
      } catch (IOException e) {
        // The command has exited, which the output reports.
      }
      while (true) {
        var _ = input.take();
      }
    } catch (InterruptedException e) {
      // The session has ended.
    }
  }

  private static ExecEvent.Failed failed(String message) {
    return ExecEvent.Failed.of(
        ErrorCode.CONFLICT, message, "the container may have stopped; run the command again");
  }
}
