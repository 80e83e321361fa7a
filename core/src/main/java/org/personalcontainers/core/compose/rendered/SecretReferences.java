package org.personalcontainers.core.compose.rendered;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/**
 * The cluster secrets that a stack references. They are resolved whenever the stack is needed, so a
 * new secret value updates the stack without a new compose file.
 */
public record SecretReferences(SortedMap<SecretName, SecretReference> references) {
  public static final SecretReferences NONE = new SecretReferences(Collections.emptySortedMap());

  public SecretReferences {
    references = SortedCopies.copy(references);
  }

  /**
   * A stack with all secrets resolved.
   *
   * @param services the content hash of each service
   */
  public record Resolved(RenderedStack stack, SortedMap<ServiceName, ContentHash> services) {
    public Resolved {
      services = SortedCopies.copy(services);
    }
  }

  /** Returns the referenced secrets that do not exist. */
  public SortedSet<SecretName> missing(Map<SecretName, ClusterSecret> secrets) {
    SortedSet<SecretName> missing = new TreeSet<>(references.keySet());
    missing.removeAll(secrets.keySet());
    return missing;
  }

  /**
   * Replaces the placeholders with the current secrets, all of which must exist. Services that use
   * no secret keep their hash.
   *
   * @param services the content hashes before resolving
   */
  public Resolved resolve(
      StackName name,
      RenderedStack stack,
      SortedMap<ServiceName, ContentHash> services,
      SortedMap<SecretName, ClusterSecret> secrets) {
    SortedMap<SecretName, ContentHashedName> names = new TreeMap<>();
    for (var secret : references.keySet()) {
      names.put(secret, SecretReference.name(name, secret, lookUp(secrets, secret).version()));
    }
    SortedMap<ServiceName, ContentHash> resolved = new TreeMap<>();
    String compose = stack.compose();
    for (Map.Entry<ServiceName, ContentHash> service : services.entrySet()) {
      ContentHash content = content(service.getKey(), service.getValue(), names);
      resolved.put(service.getKey(), content);
      compose = compose.replace(service.getValue().value(), content.value());
    }
    for (Map.Entry<SecretName, SecretReference> reference : references.entrySet()) {
      String swarmName = lookUp(names, reference.getKey()).value();
      compose = compose.replace(reference.getValue().placeholder().value(), swarmName);
    }
    return new Resolved(
        new RenderedStack(compose, stack.configs(), withSecrets(stack, names, secrets)), resolved);
  }

  private static <T> T lookUp(Map<SecretName, T> all, SecretName secret) {
    T found = all.get(secret);
    if (found == null) {
      throw new IllegalArgumentException("secret " + secret + " does not exist");
    }
    return found;
  }

  private ContentHash content(
      ServiceName service, ContentHash before, SortedMap<SecretName, ContentHashedName> names) {
    StringBuilder all = new StringBuilder();
    references.forEach((secret, reference) -> {
      if (reference.services().contains(service)) {
        all.append('\n').append(lookUp(names, secret));
      }
    });
    return all.isEmpty()
        ? before
        : ContentHash.of((before.value() + all).getBytes(StandardCharsets.UTF_8));
  }

  private static SortedMap<ContentHashedName, SwarmConfigOrSecret> withSecrets(
      RenderedStack stack,
      SortedMap<SecretName, ContentHashedName> names,
      SortedMap<SecretName, ClusterSecret> secrets) {
    SortedMap<ContentHashedName, SwarmConfigOrSecret> all = new TreeMap<>(stack.secrets());
    names.forEach((secret, name) -> all.put(name, lookUp(secrets, secret).toSwarmObject()));
    return all;
  }
}
