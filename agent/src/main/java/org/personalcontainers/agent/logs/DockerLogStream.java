package org.personalcontainers.agent.logs;

import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerStreamCallback;

/** Joins the pieces in which docker-java delivers a log into lines. */
final class DockerLogStream extends DockerStreamCallback<Frame> {
  private static final int MAX_CHUNK_BYTES = 64 * 1024;

  /** docker-java splits each of Docker's frames into pieces of this size. */
  private static final int PIECE_BYTES = 1024;

  /**
   * The frame type of an error from Swarm, which ends the log. docker-java does not know it, and
   * delivers the frame as raw output, including its header.
   */
  private static final byte SWARM_ERROR = 3;

  private static final int FRAME_HEADER_BYTES = 8;

  private final LogBuffer buffer;
  private final Function<Chunk, LogBuffer.Demand> consumer;
  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
  private Source source = Source.OUT;
  private long rawBytes;
  private boolean wanted = true;

  /** The origin of a chunk. Swarm itself reports logs that it could not retrieve. */
  enum Source {
    OUT,
    ERR,
    SWARM
  }

  /** The output of one write, usually one line. */
  record Chunk(Source source, String text) {}

  /**
   * Creates a stream.
   *
   * @param buffer notified when the stream ends
   * @param consumer receives each chunk and returns whether to continue
   */
  DockerLogStream(
      DockerApiClient api, LogBuffer buffer, Function<Chunk, LogBuffer.Demand> consumer) {
    super(api);
    this.buffer = buffer;
    this.consumer = consumer;
  }

  @Override
  public void onNext(Frame frame) {
    byte[] piece = frame.getPayload();
    if (frame.getStreamType() == StreamType.RAW) {
      for (byte next : piece) {
        addRaw(next);
      }
      return;
    }
    source = frame.getStreamType() == StreamType.STDERR ? Source.ERR : Source.OUT;
    pending.write(piece, 0, Math.min(piece.length, MAX_CHUNK_BYTES - pending.size()));
    if (piece.length < PIECE_BYTES || piece[PIECE_BYTES - 1] == '\n') {
      flush();
    }
  }

  /** Raw output is the log of a container with a TTY, or an error from Swarm. */
  private void addRaw(byte next) {
    if (rawBytes++ == 0 && next == SWARM_ERROR) {
      source = Source.SWARM;
    }
    boolean isHeader = source == Source.SWARM && rawBytes <= FRAME_HEADER_BYTES;
    if (source != Source.SWARM && next == '\n') {
      flush();
    } else if (!isHeader && pending.size() < MAX_CHUNK_BYTES) {
      pending.write(next);
    }
  }

  private void flush() {
    String text = pending.toString(StandardCharsets.UTF_8).replaceFirst("[\r\n]+$", "");
    pending.reset();
    if (wanted
        && !text.isEmpty()
        && consumer.apply(new Chunk(source, text)) == LogBuffer.Demand.ENOUGH) {
      wanted = false;
      close();
    }
  }

  @Override
  protected void onEnd(DockerApiResponse result) {
    switch (result) {
      case DockerApiResponse.Ok _ -> flush();
      case DockerApiResponse.Failed(_, String message) -> buffer.addNotice(message);
      case DockerApiResponse.NoResponse(String reason) -> addFailure(reason);
      case DockerApiResponse.NotConnected(String reason) -> addFailure(reason);
    }
    buffer.streamEnded();
  }

  private void addFailure(String reason) {
    buffer.addNotice("the Docker log stream failed: " + reason);
  }
}
