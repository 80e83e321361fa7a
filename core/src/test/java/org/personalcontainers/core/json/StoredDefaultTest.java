package org.personalcontainers.core.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.StoredDefault;

class StoredDefaultTest {
  public record Document(List<Job> jobs) {}

  public record Job(String name, @StoredDefault("\"PT30S\"") Duration timeout) {}

  public record InvalidDefault(@StoredDefault("[]") int count) {}

  private static Job read(JsonCodec<Document> codec, String job) {
    String json = "{\"jobs\":[" + job + "]}";
    return codec.read(json.getBytes(StandardCharsets.UTF_8)).jobs().getFirst();
  }

  @Test
  void storedStateUsesDefaultOnlyForMissingField() {
    JsonCodec<Document> codec = JsonCodec.stored(Document.class);
    assertEquals(new Job("a", Duration.ofSeconds(30)), read(codec, "{\"name\":\"a\"}"));
    assertEquals(Duration.ZERO, read(codec, "{\"name\":\"a\",\"timeout\":\"PT0S\"}").timeout());
    assertThrows(DecodeException.class, () -> read(codec, "{}"));
  }

  @Test
  void appliesToMessages() {
    assertEquals(
        new Job("a", Duration.ofSeconds(30)),
        read(JsonCodec.of(Document.class), "{\"name\":\"a\"}"));
  }

  @Test
  void rejectsInvalidDefaultWhenCodecIsCreated() {
    assertThrows(IllegalStateException.class, () -> JsonCodec.stored(InvalidDefault.class));
  }
}
