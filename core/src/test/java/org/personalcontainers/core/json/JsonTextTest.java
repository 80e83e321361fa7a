package org.personalcontainers.core.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks the exact text, because hashes and scripts depend on it. */
class JsonTextTest {
  private static JsonValue parse(String text) {
    return JsonText.parse(text.getBytes(StandardCharsets.UTF_8), JsonLimits.MESSAGE);
  }

  @Test
  void escapesControlCharactersAndUnpairedSurrogates() {
    assertEquals(
        "\"\\\"\\\\/\\n\\t\\u000d\\u0008\\u000c\\u001b\\u007f é 🙂 \\udc00\\ud800\"",
        JsonText.compact(JsonValue.of("\"\\/\n\t\r\b\f\u001b\u007f é 🙂 \udc00\ud800")));
  }

  @Test
  void escapesC1ControlsOnlyInIndentedText() {
    assertEquals("\"\u009b\"", JsonText.compact(JsonValue.of("\u009b")));
    assertEquals("\"\\u009b\"\n", JsonText.pretty(JsonValue.of("\u009b")));
  }

  @Test
  void indentsNestedValues() {
    assertEquals(
        """
        {
          "a": [
            1,
            "2",
            [],
            {}
          ]
        }
        """,
        JsonText.pretty(JsonValue.of(Map.of("a", List.of(1, "2", List.of(), Map.of())))));
  }

  @Test
  void keepsNumbersThatAreNotLongsAsText() {
    assertEquals(new JsonValue.Int(Long.MIN_VALUE), parse("-9223372036854775808"));
    for (String number : List.of("9223372036854775808", "1.0", "1e999999", "9".repeat(500_000))) {
      assertEquals(new JsonValue.Decimal(number), parse(number));
    }
  }

  @Test
  void doesNotWriteKeyThatCannotBeRead() {
    assertThrows(DecodeException.class, () -> parse("{\"\\ud800\":1}"));
    assertThrows(
        IllegalArgumentException.class, () -> JsonText.compact(JsonValue.of(Map.of("\ud800", 1))));
  }

  @Test
  void rejectsUtf16() {
    byte[] utf16 = "[1]".getBytes(StandardCharsets.UTF_16LE);
    assertThrows(DecodeException.class, () -> JsonText.parse(utf16, JsonLimits.MESSAGE));
  }

  @Test
  void syntaxErrorDoesNotQuoteInput() {
    DecodeException error = assertThrows(DecodeException.class, () -> parse("{\"a\": hunter2}"));
    assertFalse(error.toString().contains("hunter2"), error.toString());
  }
}
