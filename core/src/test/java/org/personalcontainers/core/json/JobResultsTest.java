package org.personalcontainers.core.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.operation.BrickChecksums;
import org.personalcontainers.core.operation.EncodedJobResult;

/** The texts are those that released agents write. */
class JobResultsTest {
  private static <R> void assertFormat(JobResultCodec<R> codec, R result, String text) {
    assertEquals(new EncodedJobResult(text), codec.encode(result));
    assertEquals(result, codec.decode(new EncodedJobResult(text)));
  }

  @Test
  void keepsTheFormatsOfReleasedAgents() {
    assertFormat(JobResults.SYNC_LATENCY, Duration.ofNanos(1_500_000), "1500");
    assertFormat(JobResults.NOTE, Optional.empty(), "");
    assertFormat(JobResults.NOTE, Optional.of("was kept"), "was kept");
    assertFormat(
        JobResults.CHECKSUMS,
        new BrickChecksums(List.of(1, -1), Optional.empty()),
        "00000001ffffffff");
    assertFormat(
        JobResults.CHECKSUMS,
        new BrickChecksums(List.of(16), Optional.of(new TreeMap<>(Map.of("/a b", 255)))),
        "00000010\nexamples\n000000ff/a b");
  }

  @Test
  void rejectsTheResultOfAnotherJob() {
    for (String text : List.of("", "1500", "was kept", "0000000100")) {
      EncodedJobResult result = new EncodedJobResult(text);
      assertThrows(DecodeException.class, () -> JobResults.CHECKSUMS.decode(result), text);
    }
    assertThrows(
        DecodeException.class, () -> JobResults.SYNC_LATENCY.decode(EncodedJobResult.NONE));
    assertThrows(DecodeException.class, () -> JobResults.DATA_USAGE.decode(EncodedJobResult.NONE));
  }
}
