package org.personalcontainers.core.image;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The login for one registry.
 *
 * @param id random for each login; a service label shows which login a service has
 */
public record RegistryCredential(
    RegistryHost registry, String username, String password, String id) {
  /** Returns the credential for the image's own registry. No other host must receive it. */
  public static Optional<RegistryCredential> find(
      List<RegistryCredential> credentials, String image) {
    return ImageReference.parse(image)
        .map(ImageReference::registry)
        .flatMap(host -> credentials.stream().filter(one -> one.registry.equals(host)).findFirst());
  }

  /** Returns the user name and password as HTTP Basic authentication encodes them. */
  public String basicAuth() {
    return Base64.getEncoder()
        .encodeToString((username + ":" + password).getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String toString() {
    return "RegistryCredential[" + registry + "]";
  }
}
