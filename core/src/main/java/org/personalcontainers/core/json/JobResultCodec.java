package org.personalcontainers.core.json;

import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.personalcontainers.core.operation.EncodedJobResult;

/** Converts the result of one kind of job to and from its stored form. */
public final class JobResultCodec<R> {
  private final Function<R, String> writer;
  private final Function<String, R> reader;

  JobResultCodec(Function<R, String> writer, Function<String, R> reader) {
    this.writer = writer;
    this.reader = reader;
  }

  static <R> JobResultCodec<R> of(JsonCodec<R> json) {
    return new JobResultCodec<>(
        result -> new String(json.write(result), StandardCharsets.UTF_8),
        text -> json.read(text.getBytes(StandardCharsets.UTF_8)));
  }

  public EncodedJobResult encode(R result) {
    return new EncodedJobResult(writer.apply(result));
  }

  /** Throws a {@link DecodeException} if the result is that of another kind of job. */
  public R decode(EncodedJobResult result) {
    try {
      return reader.apply(result.value());
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new DecodeException("", "the job returned an invalid result");
    }
  }
}
