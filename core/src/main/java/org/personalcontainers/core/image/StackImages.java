package org.personalcontainers.core.image;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.value.SortedCopies;

/**
 * What was known about the images of a revision when it was planned. See ADR 94.
 *
 * @param byImage by the reference as the compose file has it
 * @param keptVolumes the paths for which the cluster has added a volume, each as SERVICE:PATH
 */
public record StackImages(SortedMap<String, ImageDetails> byImage, SortedSet<String> keptVolumes) {
  public static final StackImages NONE = new StackImages(new TreeMap<>(), new TreeSet<>());

  public StackImages {
    byImage = SortedCopies.copy(byImage);
    keptVolumes = SortedCopies.copy(keptVolumes);
  }

  public Optional<ImageDetails> find(String image) {
    return Optional.ofNullable(byImage.get(image))
        .or(() ->
            Optional.ofNullable(byImage.get(image.replaceFirst("@.*", "")))
                .filter(tag -> tag.digest().filter(it -> image.endsWith("@" + it)).isPresent()));
  }

  public boolean hasKnownVolumes(String image) {
    return find(image).flatMap(ImageDetails::volumes).isPresent();
  }

  /** Returns the reference with its recorded digest, if there is one. */
  public String pinned(String image) {
    return find(image)
        .flatMap(ImageDetails::digest)
        .filter(_ -> !image.contains("@"))
        .map(digest -> image + "@" + digest)
        .orElse(image);
  }

  public StackImages with(Map<String, ImageDetails> more) {
    SortedMap<String, ImageDetails> all = new TreeMap<>(byImage);
    all.putAll(more);
    return new StackImages(all, keptVolumes);
  }

  public StackImages retain(Collection<String> images) {
    SortedMap<String, ImageDetails> used = new TreeMap<>(byImage);
    used.keySet().retainAll(images);
    return new StackImages(used, keptVolumes);
  }

  public StackImages withKeptVolumes(Collection<String> volumes) {
    return new StackImages(byImage, new TreeSet<>(volumes));
  }
}
