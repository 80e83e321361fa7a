package org.personalcontainers.core.ledger;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * Whether Gluster uses TLS, and the machines that can access it.
 *
 * @param keys the public storage key of each node. It is recorded so that a node stays trusted
 *     while it is unreachable
 */
public record StorageTlsRecord(boolean enabled, SortedMap<NodeName, String> keys) {
  /** A common name has at most 63 characters here, 17 of which are the suffix. */
  private static final int MAX_NODE_NAME = 46;

  public StorageTlsRecord {
    keys = SortedCopies.copy(keys);
  }

  public static StorageTlsRecord of(boolean enabled) {
    return new StorageTlsRecord(enabled, new TreeMap<>());
  }

  /**
   * Returns the common name of the node's certificate. It depends on the key, so the certificate of
   * an earlier machine with the same node name has another one.
   */
  public Optional<String> commonName(ClusterId cluster, NodeName node) {
    String prefix = node.value().substring(0, Math.min(node.value().length(), MAX_NODE_NAME));
    return Optional.ofNullable(keys.get(node))
        .map(key -> ContentHash.of((cluster.value() + " " + key).getBytes(StandardCharsets.UTF_8)))
        .map(hash -> prefix + "." + hash.value().substring(0, 16));
  }

  public SortedSet<String> commonNames(ClusterId cluster) {
    return SortedCopies.copy(
        keys.keySet().stream().flatMap(node -> commonName(cluster, node).stream()).toList());
  }

  StorageTlsRecord withKey(NodeName node, String key) {
    return new StorageTlsRecord(enabled, SortedCopies.with(keys, node, key));
  }

  StorageTlsRecord withoutKey(NodeName node) {
    return new StorageTlsRecord(enabled, SortedCopies.without(keys, node));
  }
}
