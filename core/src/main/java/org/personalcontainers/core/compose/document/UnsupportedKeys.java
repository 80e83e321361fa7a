package org.personalcontainers.core.compose.document;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.compose.document.ValueSchema.Dropped;
import org.personalcontainers.core.compose.document.ValueSchema.Ignored;
import org.personalcontainers.core.compose.document.ValueSchema.Rejected;
import org.personalcontainers.core.compose.document.ValueSchema.Restricted;
import org.personalcontainers.core.compose.document.ValueSchema.Rule;

/** The compose keys that swarm does not support, each with a warning or an error. */
public final class UnsupportedKeys {
  private static final String NO_EQUIVALENT = "swarm has no equivalent";

  /**
   * An error and not a warning, because a user who specifies one address wants the port closed on
   * the others.
   */
  public static final Rejected HOST_ADDRESS =
      new Rejected(
          "swarm publishes ports on all addresses of a node",
          "remove the IP address to publish on all addresses; to keep the port private, do not"
              + " publish it and connect the services through a shared network");

  public static final Rejected ENV_FORMAT =
      new Rejected(
          "env file formats are not supported",
          "remove format, and put values that contain $ in single quotes");

  public static final Rejected NO_DEVICES =
      new Rejected(
          "swarm does not support device reservations",
          "use generic_resources: instead, and configure those resources in the node's Docker"
              + " daemon");

  public static final Restricted NETWORK_MODES =
      new Restricted(
          Map.of(
              "bridge",
              new Dropped(),
              "default",
              new Dropped(),
              "none",
              useNetworkInstead("closed", "{internal: true}")),
          Set.of("host", "service:", "container:"),
          Optional.of(useNetworkInstead("NAME", "{external: true}")));

  private static final Rejected NODE_LOCAL_DRIVER =
      new Rejected(
          "a stack creates this type of network on one node only, where services cannot use it",
          "define the network under networks: in cluster.yml, and set external: true here");

  public static final Restricted NETWORK_DRIVERS =
      new Restricted(
          Map.of(
              "bridge",
              new Dropped(),
              "macvlan",
              NODE_LOCAL_DRIVER,
              "ipvlan",
              NODE_LOCAL_DRIVER,
              "host",
              new Rejected(
                  "the host network already exists on each node and cannot be created",
                  "use {external: true, name: host}")),
          Set.of(),
          Optional.empty());

  private UnsupportedKeys() {}

  private static Rejected useNetworkInstead(String network, String definition) {
    return new Rejected(
        "swarm does not support this network mode, so the service would use the networks of the"
            + " stack",
        "use networks: [%1$s], and add networks: {%1$s: %2$s} at the top level"
            .formatted(network, definition));
  }

  public static Map<String, Rule> forService() {
    Map<String, Rule> rules = new HashMap<>();
    addIgnored(rules);
    addUnknownToSwarm(rules);
    addMisplaced(rules);
    addForbidden(rules);
    return rules;
  }

  private static void addIgnored(Map<String, Rule> rules) {
    ignore(
        rules,
        "build",
        "the nodes pull the image from its registry",
        "to build and push it instead, run: pcctl stack deploy --build");
    ignore(
        rules,
        "privileged",
        "swarm does not support privileged services",
        "list the devices that it needs under devices:, and the capabilities under cap_add:");
    ignore(rules, "device_cgroup_rules", NO_EQUIVALENT, "list the devices under devices:");

    ignore(
        rules,
        "external_links",
        "containers outside the stack are reached through a shared network",
        "use an external network");

    for (String key :
        List.of(
            "cgroup_parent",
            "cgroupns_mode",
            "domainname",
            "ipc",
            "mac_address",
            "pid",
            "security_opt",
            "userns_mode")) {
      ignore(rules, key, "swarm ignores it", "remove it");
    }
  }

  /** Docker would reject the whole file for any of these keys. */
  private static void addUnknownToSwarm(Map<String, Rule> rules) {
    for (String key :
        List.of(
            "annotations",
            "blkio_config",
            "cgroup",
            "cpu_count",
            "cpu_percent",
            "cpu_period",
            "cpu_rt_period",
            "cpu_rt_runtime",
            "cpu_shares",
            "cpuset",
            "dns_opt",
            "gpus",
            "group_add",
            "mem_swappiness",
            "memswap_limit",
            "oom_kill_disable",
            "runtime",
            "storage_opt",
            "use_api_socket",
            "uts")) {
      ignore(rules, key, NO_EQUIVALENT, "remove it");
    }
    ignore(rules, "cpu_quota", NO_EQUIVALENT, "use cpus: instead");
    for (String key : List.of("attach", "develop", "pull_policy", "pull_refresh_after")) {
      rules.put(key, new Dropped());
    }
    ignore(
        rules,
        "platform",
        NO_EQUIVALENT,
        "use a constraint such as deploy: {placement: {constraints: [node.platform.arch =="
            + " aarch64]}}");
  }

  /** Keys that belong under {@code deploy}. */
  private static void addMisplaced(Map<String, Rule> rules) {
    for (String key :
        List.of(
            "mode",
            "replicas",
            "placement",
            "resources",
            "restart_policy",
            "rollback_config",
            "update_config",
            "endpoint_mode")) {
      reject(rules, key, key + " is not allowed at the service level", "move it under deploy:");
    }

    reject(
        rules,
        "constraints",
        "constraints is not allowed at the service level",
        "use deploy: {placement: {constraints: [...]}}");
  }

  private static void addForbidden(Map<String, Rule> rules) {

    reject(
        rules,
        "volumes_from",
        "swarm does not support volumes_from",
        "list the volume under volumes: in both services");
    reject(
        rules,
        "volume_driver",
        "volume_driver cannot be set on a service",
        "set it in the volume definition: volumes: {NAME: {driver: ...}}");
    reject(
        rules,
        "label_file",
        "label_file is not supported",
        "list the labels under deploy: {labels: ...}");
    reject(
        rules,
        "provider",
        "swarm does not support provider services",
        "remove the service, and set the values that it provides under environment:");
    for (String key : List.of("models", "pre_start", "post_start", "pre_stop")) {
      reject(
          rules,
          key,
          "swarm does not support " + key,
          "remove the key, or build this behavior into the image");
    }
  }

  public static Map<String, Rule> forDocument() {
    Map<String, Rule> rules = new HashMap<>();
    rules.put("name", new Dropped());
    reject(
        rules,
        "include",
        "the included files were not sent with this one",
        ComposeErrorHints.MERGE_FILES);
    reject(rules, "models", "swarm does not support models", "remove them");
    return rules;
  }

  public static Map<String, Rule> ignoreAll(String reason, String... keys) {
    Map<String, Rule> rules = new HashMap<>();
    for (String key : keys) {
      ignore(rules, key, reason, "remove it");
    }
    return rules;
  }

  private static void ignore(Map<String, Rule> rules, String key, String reason, String remedy) {
    rules.put(key, new Ignored(reason, remedy));
  }

  private static void reject(Map<String, Rule> rules, String key, String message, String remedy) {
    rules.put(key, new Rejected(message, remedy));
  }
}
