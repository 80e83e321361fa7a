package org.personalcontainers.core.compose;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Changes to a service that were made on the cluster and are not in the compose file.
 *
 * @param replicas replaces the number of replicas
 * @param image replaces the image reference, which can include a digest
 * @param restart the number of the revision that last restarted the service
 * @param restore the number of the revision that last undid a manual {@code docker service scale};
 *     it changes only the service's hash, so that the service is deployed again
 */
public record ServiceOverride(
    Optional<Integer> replicas,
    Optional<String> image,
    Optional<Integer> restart,
    Optional<Integer> restore) {
  public static final ServiceOverride NONE =
      new ServiceOverride(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  public static ServiceOverride ofReplicas(int replicas) {
    return new ServiceOverride(
        Optional.of(replicas), Optional.empty(), Optional.empty(), Optional.empty());
  }

  public static ServiceOverride ofImage(String image) {
    return new ServiceOverride(
        Optional.empty(), Optional.of(image), Optional.empty(), Optional.empty());
  }

  public static ServiceOverride ofRestart(int revision) {
    return new ServiceOverride(
        Optional.empty(), Optional.empty(), Optional.of(revision), Optional.empty());
  }

  public static ServiceOverride ofRestore(int revision) {
    return new ServiceOverride(
        Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(revision));
  }

  /** Returns these changes, with the earlier ones for everything that these do not set. */
  public ServiceOverride after(ServiceOverride earlier) {
    return new ServiceOverride(
        replicas.or(earlier::replicas),
        image.or(earlier::image),
        latest(restart, earlier.restart),
        latest(restore, earlier.restore));
  }

  private static Optional<Integer> latest(Optional<Integer> one, Optional<Integer> other) {
    return Stream.concat(one.stream(), other.stream()).max(Integer::compare);
  }

  /** Returns only the restart and restore markers, which do not change how the service runs. */
  public ServiceOverride markers() {
    return new ServiceOverride(Optional.empty(), Optional.empty(), restart, restore);
  }
}
