package org.personalcontainers.core.image;

import java.util.List;
import java.util.SortedMap;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StoredDefault;

/**
 * The images of the services that a node could run.
 *
 * @param pulled the images to pull, in this order
 * @param watched the other images, which the node only reports
 * @param awaited the ID of the operation that waits for an image; such an image is pulled at once
 */
public record StandbyImages(
    List<ImageReference> pulled,
    List<ImageReference> watched,
    List<RegistryCredential> credentials,
    @StoredDefault("{}") SortedMap<String, String> awaited) {
  public StandbyImages {
    awaited = SortedCopies.copy(awaited);
    pulled = List.copyOf(pulled);
    watched = List.copyOf(watched);
    credentials = List.copyOf(credentials);
  }
}
