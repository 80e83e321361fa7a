package org.personalcontainers.core.compose.rendered;

import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ContentHash;

/**
 * The current value of a cluster secret.
 *
 * @param content the value in base64
 * @param version changes with the value, but cannot be used to guess it
 */
public record ClusterSecret(String content, ContentHash version) {
  SwarmConfigOrSecret toSwarmObject() {
    return new SwarmConfigOrSecret(content, new TreeMap<>(), Optional.empty());
  }

  @Override
  public String toString() {
    return "ClusterSecret[***]";
  }
}
