package org.personalcontainers.core.image;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the registry or a node has reported about an image.
 *
 * @param digest empty if no registry has reported one
 * @param platforms such as {@code linux/arm64}; empty if they are unknown
 * @param volumes the paths of its {@code VOLUME} instructions; empty if they are unknown
 * @param failure why the registry has reported no digest
 */
public record ImageDetails(
    Optional<String> digest,
    List<String> platforms,
    Optional<List<String>> volumes,
    Optional<RegistryResponse.Failed> failure) {
  public static final ImageDetails UNKNOWN =
      new ImageDetails(Optional.empty(), List.of(), Optional.empty(), Optional.empty());

  /** The platforms that each kernel architecture can run, the native one first. */
  public static final Map<String, List<String>> PLATFORMS =
      Map.of(
          "x86_64", List.of("linux/amd64", "linux/386"),
          "aarch64", List.of("linux/arm64", "linux/arm"),
          "armv7l", List.of("linux/arm"),
          "riscv64", List.of("linux/riscv64"));

  private static final int MAX_VOLUMES = 64;
  private static final int MAX_PATH_LENGTH = 255;

  /** An image can contain any text, so this limits its paths. */
  public ImageDetails {
    platforms = List.copyOf(platforms);
    volumes = volumes.map(ImageDetails::normalize);
    digest = digest.filter(text -> text.matches("[a-z0-9]+:[0-9a-f]{32,128}"));
  }

  /** Returns the absolute paths at which Docker mounts these volumes. */
  public static List<String> normalize(Collection<String> paths) {
    return paths.stream()
        .filter(path -> path.length() <= MAX_PATH_LENGTH && path.matches("\\P{Cc}+"))
        .map(ImageDetails::normalize)
        .filter(path -> !path.equals("/"))
        .distinct()
        .sorted()
        .limit(MAX_VOLUMES)
        .toList();
  }

  /** Cleans a path in a container as Docker does. */
  public static String normalize(String path) {
    StringBuilder clean = new StringBuilder();
    for (String segment : path.split("/", -1)) {
      if (segment.equals("..")) {
        clean.setLength(Math.max(0, clean.lastIndexOf("/")));
      } else if (!segment.isEmpty() && !segment.equals(".")) {
        clean.append('/').append(segment);
      }
    }
    return clean.isEmpty() ? "/" : clean.toString();
  }

  public ImageDetails withDigest(Optional<String> other) {
    return new ImageDetails(other, platforms, volumes, failure);
  }

  /** Adds paths, and makes the list known. */
  public ImageDetails withVolumes(List<String> more) {
    List<String> all = Stream.concat(volumes.orElse(List.of()).stream(), more.stream()).toList();
    return new ImageDetails(digest, platforms, Optional.of(all), failure);
  }

  /** Returns true if either the platforms or the architecture are unknown. */
  public boolean runsOn(Optional<String> architecture) {
    return platforms.isEmpty()
        || architecture
            .map(PLATFORMS::get)
            .filter(supported -> Collections.disjoint(supported, platforms))
            .isEmpty();
  }

  /** Returns whether the registry may have the image, but was too slow or has limited the rate. */
  public boolean isThrottled() {
    return failure
        .map(RegistryResponse.Failed::cause)
        .filter(it ->
            it == RegistryResponse.Cause.TIMED_OUT || it == RegistryResponse.Cause.RATE_LIMITED)
        .isPresent();
  }
}
