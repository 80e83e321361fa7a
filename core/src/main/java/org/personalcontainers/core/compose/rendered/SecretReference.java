package org.personalcontainers.core.compose.rendered;

import java.nio.charset.StandardCharsets;
import java.util.SortedSet;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/**
 * A stack's reference to a cluster secret.
 *
 * @param placeholder the secret's name in the rendered file until it is resolved
 * @param services the services that have access to it
 */
public record SecretReference(ContentHashedName placeholder, SortedSet<ServiceName> services) {
  public SecretReference {
    services = SortedCopies.copy(services);
  }

  /**
   * Returns the placeholder name. Each secret gets a different suffix, so that no placeholder is a
   * substring of another.
   */
  public static ContentHashedName placeholder(StackName stack, SecretName secret) {
    byte[] seed = ("the secret " + secret).getBytes(StandardCharsets.UTF_8);
    return name(stack, secret, ContentHash.of(seed));
  }

  /**
   * Returns the swarm name. Each stack has its own swarm secret, which is removed with the stack.
   */
  public static ContentHashedName name(StackName stack, SecretName secret, ContentHash version) {
    return ContentHashedName.of(stack, new ResourceName(secret.value()), version);
  }
}
