package org.personalcontainers.core.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.value.InvalidValueException;

class LocalFilePathTest {
  @ParameterizedTest
  @CsvSource({
    "a,a",
    "./a,a",
    "a/b/,a/b",
    "a//b,a/b",
    "./a/../b,b",
    ".,.",
    "./,.",
    "a/..,.",
    "..a,..a",
    ".a,.a",
    "a/../../b,../b",
    "/etc//a,/etc/a",
    "~/a,~/a"
  })
  void normalizesPath(String path, String normalized) {
    assertEquals(normalized, LocalFilePath.of(path).value());
  }

  @ParameterizedTest
  @ValueSource(strings = {"..", "../a", "a/../../b", "/", "/a", "~", "~/a", "a/../.."})
  void detectsPathOutsideComposeDirectory(String path) {
    assertTrue(LocalFilePath.of(path).isOutside());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\nb", "a\0"})
  void rejectsControlCharacters(String path) {
    assertThrows(InvalidValueException.class, () -> LocalFilePath.of(path));
  }

  @Test
  void constructorRequiresNormalizedPath() {
    assertThrows(InvalidValueException.class, () -> new LocalFilePath("./a"));
    assertThrows(InvalidValueException.class, () -> new LocalFilePath(""));
  }
}
