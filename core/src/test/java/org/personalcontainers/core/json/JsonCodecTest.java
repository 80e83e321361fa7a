package org.personalcontainers.core.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.NodeName;

/** Checks that records of other modules are encoded like those of the core. */
class JsonCodecTest {
  public enum Side {
    FAR_LEFT
  }

  public record Note(
      NodeName from,
      Side side,
      Instant at,
      List<String> lines,
      SortedMap<String, Integer> counts,
      Optional<String> before) {}

  private static final JsonCodec<Note> CODEC = JsonCodec.of(Note.class);

  private static Note note(Optional<String> before) {
    return new Note(
        new NodeName("pi1"),
        Side.FAR_LEFT,
        Instant.parse("2026-11-21T08:00:00.000000007Z"),
        List.of("a", "b"),
        new TreeMap<>(java.util.Map.of("x", 1)),
        before);
  }

  @Test
  void recordRoundTrips() {
    Note note = note(Optional.empty());
    assertEquals(
        "{\"from\":\"pi1\",\"side\":\"far-left\",\"at\":\"2026-11-21T08:00:00.000000007Z\",\"lines\":[\"a\",\"b\"],\"counts\":{\"x\":1}}",
        new String(CODEC.write(note), StandardCharsets.UTF_8));
    assertEquals(note, CODEC.read(CODEC.write(note)));
    assertEquals(note, CODEC.read(CODEC.writePretty(note).getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void errorContainsPath() {
    byte[] invalid = "{\"from\":\"pi1\",\"side\":\"inside\"}".getBytes(StandardCharsets.UTF_8);
    DecodeException error = assertThrows(DecodeException.class, () -> CODEC.read(invalid));
    assertEquals("$.side", error.location());
  }

  @Test
  void defaultLimitIsSmallerThanLargeLimit() {
    byte[] padded = (" ".repeat(2 << 20) + "\"pi1\"").getBytes(StandardCharsets.UTF_8);
    DecodeException error =
        assertThrows(DecodeException.class, () -> JsonCodec.of(NodeName.class).read(padded));
    assertTrue(error.toString().contains("1048576"), error.toString());
    assertEquals(new NodeName("pi1"), JsonCodec.large(NodeName.class).read(padded));
  }
}
