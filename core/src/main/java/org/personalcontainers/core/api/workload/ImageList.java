package org.personalcontainers.core.api.workload;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.value.NodeName;

/**
 * The pushed images on each node that responds.
 *
 * @param used the images of stored revisions
 */
public record ImageList(SortedMap<NodeName, NodeImages> nodes, List<ImageReference> used) {
  /**
   * What a node has found in the cluster's image directory.
   *
   * @param error why the list can be out of date
   */
  public record NodeImages(String architecture, List<Image> images, Optional<String> error) {}

  public record Image(
      ImageReference name, long bytes, Instant pushedAt, State state, Optional<String> error) {}

  public enum State {
    LOADING,
    LOADED,
    FAILED,
    OTHER_ARCHITECTURE
  }

  /** The images that the nodes are deleting. */
  public record Pruned(List<ImageReference> images) {}

  /** Returns each image once, newest first. */
  public List<Image> distinct() {
    Map<ImageReference, Image> all = new HashMap<>();
    nodes.values().forEach(node -> node.images().forEach(image -> all.put(image.name(), image)));
    return all.values().stream().sorted(Comparator.comparing(Image::pushedAt).reversed()).toList();
  }

  public Optional<Image> find(NodeName node, ImageReference name) {
    return Stream.ofNullable(nodes.get(node))
        .flatMap(it -> it.images().stream())
        .filter(it -> it.name().equals(name))
        .findFirst();
  }

  public List<String> architectures() {
    return nodes.values().stream().map(NodeImages::architecture).distinct().sorted().toList();
  }
}
