package org.personalcontainers.core.status;

import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * What a node has ready to take over services. The agent measures it once a minute.
 *
 * @param images by the reference that the service has
 * @param availableMemory in MiB
 * @param serviceMemory what the tasks on this node use, in MiB
 */
public record StandbyStatus(
    SortedMap<String, Image> images,
    long availableMemory,
    SortedMap<SwarmServiceName, Long> serviceMemory) {
  public StandbyStatus {
    images = SortedCopies.copy(images);
    serviceMemory = SortedCopies.copy(serviceMemory);
  }

  /**
   * An image of a service that the node could run.
   *
   * @param error why the last pull failed
   * @param operation the ID of the operation that waits for it
   * @param downloadedBytes reported only while an operation waits for it
   */
  public record Image(
      ImageState state,
      Optional<String> error,
      Optional<String> operation,
      Optional<Long> downloadedBytes) {
    public static Image of(ImageState state) {
      return new Image(state, Optional.empty(), Optional.empty(), Optional.empty());
    }
  }

  /** Whether the node has an image. */
  public enum ImageState {
    PRESENT,
    /** It is being pulled, or waits for its turn. */
    PULLING,
    /** The agent tries again later. */
    FAILED,
    /** Its stack has turned the pull off. */
    NOT_PULLED
  }

  /** Returns empty until the leader has asked for the image. */
  public Optional<Image> image(ServiceStatus service) {
    return service.pinnedImage().map(reference -> images.get(reference.value()));
  }

  public boolean hasImage(ServiceStatus service) {
    return image(service).filter(it -> it.state() == ImageState.PRESENT).isPresent();
  }
}
