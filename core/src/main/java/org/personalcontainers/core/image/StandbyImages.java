package org.personalcontainers.core.image;

import java.util.List;

/**
 * The images of the services that a node could run.
 *
 * @param pulled the images to pull, in this order
 * @param watched the other images, which the node only reports
 */
public record StandbyImages(
    List<ImageReference> pulled,
    List<ImageReference> watched,
    List<RegistryCredential> credentials) {
  public StandbyImages {
    pulled = List.copyOf(pulled);
    watched = List.copyOf(watched);
    credentials = List.copyOf(credentials);
  }
}
