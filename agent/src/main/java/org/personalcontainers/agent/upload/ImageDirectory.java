package org.personalcontainers.agent.upload;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.personalcontainers.core.api.PushedImage;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.GzipCodec;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.json.JsonCodec;

/** The pushed images on a volume. A file appears only when it is complete, and never changes. */
record ImageDirectory(Path volume) {
  private static final JsonCodec<PushedImage> CODEC = JsonCodec.stored(PushedImage.class);
  private static final int MAX_MISSING = 1000;

  /** A newer chunk can belong to a push that is in progress. */
  private static final Duration MIN_CHUNK_AGE = Duration.ofHours(1);

  private Path chunks() {
    return volume.resolve("private/.images/chunks");
  }

  private Path manifests() {
    return volume.resolve("private/.images/manifests");
  }

  void write(PushedImage.Chunk chunk) throws IOException {
    write(
        chunks(),
        ContentHash.of(GzipCodec.decode(chunk.content())).value(),
        Base64.getDecoder().decode(chunk.content()));
  }

  List<ContentHash> write(PushedImage image) throws IOException {
    List<ContentHash> missing =
        image
            .chunks()
            .filter(hash -> !Files.exists(chunks().resolve(hash.value())))
            .limit(MAX_MISSING)
            .toList();
    if (missing.isEmpty()) {
      write(manifests(), image.reference().tag(), CODEC.write(image));
    }
    return missing;
  }

  private void write(Path directory, String name, byte[] content) throws IOException {
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    Path temporary = Files.createTempFile(chunks(), "", ".tmp");
    try (FileChannel file = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
      Channels.newOutputStream(file).write(content);
      file.force(true);
      Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /** Returns when the image with each tag was last pushed. */
  Map<String, Instant> tags() throws IOException {
    return list(manifests());
  }

  private static Map<String, Instant> list(Path directory) throws IOException {
    Map<String, Instant> found = new HashMap<>();
    if (!Files.notExists(directory)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
        for (Path file : files) {
          found.put(
              String.valueOf(file.getFileName()), Files.getLastModifiedTime(file).toInstant());
        }
      }
    }
    return found;
  }

  PushedImage read(String tag) throws IOException {
    return CODEC.read(Files.readAllBytes(manifests().resolve(tag)));
  }

  /** Docker verifies the result against the hashes in the image's configuration. */
  void assemble(List<ContentHash> parts, Path target) throws IOException {
    try (OutputStream out = Files.newOutputStream(target)) {
      for (ContentHash part : parts) {
        try (InputStream file = Files.newInputStream(chunks().resolve(part.value()));
            InputStream in = new GZIPInputStream(file, 128 * 1024)) {
          in.transferTo(out);
        }
      }
    }
  }

  void delete(List<ImageReference> images, Instant now) throws IOException {
    for (ImageReference image : images) {
      Files.deleteIfExists(manifests().resolve(image.tag()));
    }
    Map<String, Instant> unused = list(chunks());
    unused.values().removeIf(now.minus(MIN_CHUNK_AGE)::isBefore);
    for (String tag : tags().keySet()) {
      read(tag).chunks().forEach(hash -> unused.remove(hash.value()));
    }
    for (String name : unused.keySet()) {
      Files.deleteIfExists(chunks().resolve(name));
    }
  }
}
