package org.personalcontainers.core.compose.rendered;

import java.util.SortedMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.value.SortedCopies;

/**
 * A stack that is ready to be deployed to swarm. It may contain secrets.
 *
 * @param compose the self-contained input for {@code docker stack deploy}
 * @param configs the configs to create before deploying
 * @param secrets the secrets to create before deploying
 */
public record RenderedStack(
    String compose,
    SortedMap<ContentHashedName, SwarmConfigOrSecret> configs,
    SortedMap<ContentHashedName, SwarmConfigOrSecret> secrets) {
  public RenderedStack {
    configs = SortedCopies.copy(configs);
    secrets = SortedCopies.copy(secrets);
  }

  /**
   * Returns the hash of the whole stack. It covers configs and secrets too, because their names in
   * the file contain content hashes.
   */
  public ContentHash content() {
    return ContentHash.of(compose);
  }

  public RenderedStack withCompose(String text) {
    return new RenderedStack(text, configs, secrets);
  }

  @Override
  public String toString() {
    return "RenderedStack[***]";
  }
}
