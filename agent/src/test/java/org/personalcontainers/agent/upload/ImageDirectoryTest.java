package org.personalcontainers.agent.upload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.upload.ImageLoader.ImageDirectory;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.rendered.GzipCodec;

class ImageDirectoryTest {
  @TempDir Path volume;

  private static PushedImage image(int layer) {
    return new PushedImage(
        "blog",
        "arm64",
        1,
        List.of(ContentHash.of(new byte[] {0})),
        List.of(List.of(ContentHash.of(new byte[] {(byte) layer}))));
  }

  @Test
  void storesOnlyCompleteImagesAndKeepsSharedChunks() throws IOException {
    ImageDirectory directory = new ImageDirectory(volume);
    assertEquals(2, directory.write(image(1)).size());
    assertEquals(Map.of(), directory.tags());
    for (byte content = 0; content < 3; content++) {
      directory.write(new PushedImage.Chunk(GzipCodec.encode(new byte[] {content})));
    }
    directory.delete(List.of(), Instant.now());
    assertEquals(List.of(), directory.write(image(1)), "new chunks are kept");
    assertEquals(List.of(), directory.write(image(2)));

    directory.delete(List.of(image(1).reference()), Instant.now().plus(Duration.ofDays(1)));

    assertEquals(Set.of(image(2).reference().tag()), directory.tags().keySet());
    assertEquals(image(1).layers().getFirst(), directory.write(image(1)));
    assertEquals(List.of(), directory.write(image(2)));
  }
}
