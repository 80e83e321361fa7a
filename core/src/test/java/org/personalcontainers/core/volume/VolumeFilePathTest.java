package org.personalcontainers.core.volume;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeFilePathTest {
  @Test
  void escapesOnlyWhatCannotBePrinted() {
    assertEquals("/größe 😀", new VolumeFilePath("/gr\\xc3\\xb6ße 😀").value());
    assertEquals(
        "/\\xe9a\\x0a\\x1b\\x5cx41\\xc3",
        VolumeFilePath.of(
                new byte[] {'/', (byte) 0xe9, 'a', '\n', 27, '\\', 'x', '4', '1', (byte) 0xc3})
            .value());
  }

  @Test
  void preservesAllBytes() {
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      byte[] bytes = new byte[12];
      for (int j = 0; j < bytes.length; j++) {
        bytes[j] = (byte) (j == 0 ? '/' : random.nextInt(48, 256));
      }
      assertArrayEquals(bytes, VolumeFilePath.of(bytes).bytes());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "file", "/a/../b", "/..", "/\\x2e\\x2e/b", "/a\\x00"})
  void rejectsPathOutsideVolume(String path) {
    assertThrows(IllegalArgumentException.class, () -> new VolumeFilePath(path));
  }
}
