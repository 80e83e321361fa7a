package org.personalcontainers.core.api.workload;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.NodeName;

/** An item of an exec session's stream. The last one is {@link Exited} or {@link Failed}. */
public sealed interface ExecEvent {
  /** How long a client can stop reading, for example because it pipes the output to a pager. */
  Duration MAX_STALL = Duration.ofMinutes(10);

  /**
   * The task that runs the command. This is the first event, and the only one of a dry run.
   *
   * @param replica empty for a global service
   */
  record Selected(ServiceName service, Optional<Integer> replica, NodeName node, String container)
      implements ExecEvent {
    /** Returns a description such as "web.2 on pi1". */
    public String describe() {
      return service + replica.map(slot -> "." + slot).orElse("") + " on " + node;
    }
  }

  /** The session accepts input. */
  record Started(String session) implements ExecEvent {}

  /** Bytes that the command wrote. */
  record Output(StackLogs.Stream stream, String base64) implements ExecEvent {
    public static Output of(StackLogs.Stream stream, byte[] bytes) {
      return new Output(stream, Base64.getEncoder().encodeToString(bytes));
    }

    public byte[] bytes() {
      return Base64.getDecoder().decode(base64);
    }

    /** Omits the data, which may contain secrets. */
    @Override
    public String toString() {
      return "Output[" + stream + "]";
    }
  }

  /** Sent each second while there is no output. */
  record KeepAlive() implements ExecEvent {}

  /** The command has exited. */
  record Exited(int code) implements ExecEvent {}

  /** The session has ended without an exit code. */
  record Failed(ApiError error) implements ExecEvent {
    public static Failed of(ErrorCode code, String message, String remedy) {
      return new Failed(ApiError.of(code, message, remedy));
    }
  }

  /** Writes a stream as server-sent events. */
  final class Writer {
    private static final JsonCodec<ExecEvent> CODEC = JsonCodec.of(ExecEvent.class);

    private final OutputStream out;

    public Writer(OutputStream out) {
      this.out = out;
    }

    public void write(ExecEvent event) throws IOException {
      writeLine("data: " + new String(CODEC.write(event), StandardCharsets.UTF_8));
    }

    /** Writes an event that is already encoded, with its "data:" prefix. */
    public void writeLine(String line) throws IOException {
      out.write((line + "\n\n").getBytes(StandardCharsets.UTF_8));
      out.flush();
    }
  }
}
