package org.personalcontainers.gluster.plan;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;

/**
 * The options that are set on every managed volume. Other options that the operator sets are left
 * alone.
 */
public final class VolumeOptions {
  /** Without this option, any host on the LAN can mount the volume. */
  private static final String AUTH_ALLOW = "auth.allow";

  /** Bricks also close the connections of a name that is removed from this option. */
  private static final String SSL_ALLOW = "auth.ssl-allow";

  /**
   * With an eager lock, a busy client acknowledges syncs before it records that a brick has missed
   * them. If that client fails, the next one can read the outdated copy, and a heal can choose it
   * as the source. See ADR 71.
   */
  private static final String EAGER_LOCK = "cluster.eager-lock";

  /**
   * A brick drops the locks of a client that disconnects. Its queued writes, such as those of a
   * heal, could otherwise overwrite newer ones.
   */
  private static final String DROP_QUEUED_REQUESTS = "performance.iot-cleanup-disconnected-reqs";

  /** The operator may have set names or patterns, which only Gluster can evaluate. */
  private static final Pattern PLAIN_ADDRESSES = Pattern.compile("[0-9.,]+");

  /**
   * Clients cache attributes and missing names, and the bricks notify them of changes. The timeout
   * limits the effect of a lost notification. quick-read is off because it keeps serving old
   * content after another node has overwritten a small file. These are set only on new volumes, so
   * that the operator can tune them.
   */
  private static final Map<String, String> CACHES =
      Map.of(
          "features.cache-invalidation", "on",
          "performance.cache-invalidation", "on",
          "performance.md-cache-timeout", "30",
          "performance.nl-cache", "on",
          "performance.nl-cache-timeout", "30",
          "performance.quick-read", "off");

  /**
   * The leader keeps these on the block store. With shards, a heal copies only the shards that
   * changed. Without full locks, writes to different ranges do not wait for each other or for a
   * heal. Existing files keep their format, and without sharding only the first shard of an image
   * is visible.
   */
  public static final Map<String, String> SHARDING =
      Map.ofEntries(
          Map.entry("features.shard", "on"),
          Map.entry("features.shard-block-size", (BlockVolumeName.SHARD_BYTES >> 20) + "MB"),
          Map.entry(
              "features.shard-lru-limit",
              Long.toString(BlockVolumeGroup.MAX_LIMIT_BYTES / BlockVolumeName.SHARD_BYTES)),
          Map.entry("cluster.data-self-heal-algorithm", "full"),
          Map.entry("cluster.ensure-durability", "on"),
          Map.entry("cluster.full-lock", "off"),
          Map.entry("cluster.lookup-optimize", "off"),
          Map.entry("cluster.optimistic-change-log", "off"),
          Map.entry("cluster.shd-max-threads", "2"),
          Map.entry("performance.enable-least-priority", "off"));

  /**
   * For the block store. Nothing is cached, because ext4 relies on the order of its writes. A brick
   * soon closes the connection of a lost node, and drops its locks and its queued requests.
   */
  public static final Map<String, String> BLOCK_STORE =
      Map.ofEntries(
          Map.entry(EAGER_LOCK, "off"),
          Map.entry("network.remote-dio", "disable"),
          Map.entry("performance.io-cache", "off"),
          Map.entry(DROP_QUEUED_REQUESTS, "on"),
          Map.entry("performance.open-behind", "off"),
          Map.entry("performance.quick-read", "off"),
          Map.entry("performance.read-ahead", "off"),
          Map.entry("performance.stat-prefetch", "off"),
          Map.entry("performance.strict-o-direct", "on"),
          Map.entry("performance.write-behind", "off"),
          Map.entry("server.keepalive-interval", "1"),
          Map.entry("server.keepalive-time", "2"),
          Map.entry("server.tcp-user-timeout", "5"));

  private VolumeOptions() {}

  static SortedMap<String, String> of(PlanningInput input, VolumeName volume) {
    TreeMap<String, String> options = new TreeMap<>();
    if (volume.equals(BlockVolumeName.STORE)) {
      options.putAll(SHARDING);
    }
    options.put(EAGER_LOCK, "off");
    options.put(DROP_QUEUED_REQUESTS, "on");
    if (input.areMembersKnown()) {
      options.put(AUTH_ALLOW, addresses(input));
    }
    // The default of 42 s blocks every writer for more than a minute when a node dies.
    options.put("network.ping-timeout", "5");
    // Writing to a single remaining brick would cause split-brain.
    options.put("cluster.quorum-type", "auto");
    if (input.ledger().usesStorageTls() && !input.ledger().isSwitchingStorageTls()) {
      options.putAll(tls(input, true));
    }
    return SortedCopies.copy(options);
  }

  /**
   * Returns the options that turn TLS on or off. Bricks read the first two only when they start.
   */
  static SortedMap<String, String> tls(PlanningInput input, boolean enabled) {
    TreeMap<String, String> options = new TreeMap<>();
    options.put("client.ssl", enabled ? "on" : "off");
    options.put("server.ssl", enabled ? "on" : "off");
    SortedSet<String> names = input.ledger().storageNames();
    if (enabled && !names.isEmpty()) {
      options.put(SSL_ALLOW, String.join(",", names));
    }
    return options;
  }

  /** Returns true if the volume requires TLS and does not accept the node's certificate yet. */
  static boolean deniesCertificate(GlusterVolume volume, Ledger ledger, NodeName node) {
    List<String> allowed = List.of(volume.options().getOrDefault(SSL_ALLOW, "").split(","));
    return ledger.usesStorageTls() && ledger.storageName(node).filter(allowed::contains).isEmpty();
  }

  /**
   * A new volume has no clients to lock out, so it gets auth.allow even while the swarm members are
   * unknown.
   */
  static SortedMap<String, String> forNewVolume(PlanningInput input, VolumeName volume) {
    TreeMap<String, String> options = new TreeMap<>(of(input, volume));
    options.putAll(volume.equals(BlockVolumeName.STORE) ? BLOCK_STORE : CACHES);
    options.putAll(HealOptions.FOR_NEW_VOLUME);
    // At INFO, each heal query adds a dozen lines to every brick's log, which wears out SD cards.
    options.put("diagnostics.brick-log-level", "WARNING");
    options.put(AUTH_ALLOW, addresses(input));
    return SortedCopies.copy(options);
  }

  private static String addresses(PlanningInput input) {
    return input.allowedAddresses().stream()
        .map(IpAddress::value)
        .collect(Collectors.joining(",", "", ",127.0.0.1"));
  }

  /** Returns true if the volume is certain to deny a mount from this address. */
  static boolean denies(GlusterVolume volume, IpAddress address) {
    String allowed = volume.options().getOrDefault(AUTH_ALLOW, "*");
    return PLAIN_ADDRESSES.matcher(allowed).matches()
        && !("," + allowed + ",").contains("," + address + ",");
  }
}
