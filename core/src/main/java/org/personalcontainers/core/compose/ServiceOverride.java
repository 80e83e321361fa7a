package org.personalcontainers.core.compose;

import java.util.Optional;

/**
 * Changes to a service that were made on the cluster and are not in the compose file.
 *
 * @param replicas replaces the number of replicas
 * @param image replaces the image reference, which can include a digest
 * @param restart the number of the revision that last restarted the service
 */
public record ServiceOverride(
    Optional<Integer> replicas, Optional<String> image, Optional<Integer> restart) {
  public static final ServiceOverride NONE =
      new ServiceOverride(Optional.empty(), Optional.empty(), Optional.empty());

  public static ServiceOverride ofReplicas(int replicas) {
    return new ServiceOverride(Optional.of(replicas), Optional.empty(), Optional.empty());
  }

  public static ServiceOverride ofImage(String image) {
    return new ServiceOverride(Optional.empty(), Optional.of(image), Optional.empty());
  }

  public static ServiceOverride ofRestart(int revision) {
    return new ServiceOverride(Optional.empty(), Optional.empty(), Optional.of(revision));
  }

  /** Returns these changes, with the earlier ones for everything that these do not set. */
  public ServiceOverride after(ServiceOverride earlier) {
    return new ServiceOverride(
        replicas.or(earlier::replicas), image.or(earlier::image), restart.or(earlier::restart));
  }
}
