package org.personalcontainers.core.api.workload;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * An image that is stored in the cluster. Its configuration and layers are lists of chunks, which
 * are named by their hashes.
 *
 * @param architecture as Docker names it, such as arm64
 */
public record PushedImage(
    String name,
    String architecture,
    long bytes,
    List<ContentHash> config,
    List<List<ContentHash>> layers) {
  public static final String REGISTRY = RegistryHost.PUSHED;

  /** A chunk fits into one request, also if it does not compress. */
  public static final int CHUNK_BYTES = 700 * 1024;

  public static final long MAX_BYTES = 4L << 30;

  public PushedImage {
    if (name.length() > 130
        || !name.matches("[a-z0-9]+(-[a-z0-9]+)*")
        || !architecture.matches("[a-z0-9]{1,16}")) {
      throw new InvalidValueException(
          "invalid image name or architecture", "use lowercase letters, digits and single hyphens");
    }
    if (bytes > MAX_BYTES
        || layers.size() > 128
        || config.size() + layers.stream().mapToLong(List::size).sum()
            > MAX_BYTES / CHUNK_BYTES + 130) {
      throw new InvalidValueException("the image is larger than 4 GiB", "push it to a registry");
    }
  }

  public static boolean isPushed(String image) {
    return image.startsWith(REGISTRY + "/");
  }

  /** The tag is a hash of everything in the image, so a name never gets other content. */
  public ImageReference reference() {
    String all =
        chunkLists()
            .map(list -> list.stream().map(ContentHash::value).collect(Collectors.joining()))
            .collect(Collectors.joining("\n", name + " " + architecture + "\n", ""));
    return new ImageReference(
        REGISTRY + "/" + name + ":" + ContentHash.of(all).value().substring(0, 32));
  }

  private Stream<List<ContentHash>> chunkLists() {
    return Stream.concat(Stream.of(config), layers.stream());
  }

  public Stream<ContentHash> chunks() {
    return chunkLists().flatMap(List::stream).distinct();
  }

  /** A part of a layer or a configuration, as gzip in base64. */
  public record Chunk(String content) {}

  /**
   * Some of the chunks that the client must upload before it repeats the request; none if the image
   * is stored.
   */
  public record Missing(List<ContentHash> chunks) {}

  /** Asks an agent to store a chunk or an image on a volume. */
  public record Write(HostPath volume, Optional<Chunk> chunk, Optional<PushedImage> image) {}

  /** Asks an agent to load the images of a volume, after it has deleted the given ones. */
  public record Load(HostPath volume, List<ImageReference> delete) {}
}
