package org.personalcontainers.core.compose.yaml;

import static org.personalcontainers.core.compose.document.ValueSchema.ScalarType.TEXT;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.personalcontainers.core.compose.document.MappingSchemaBuilder;
import org.personalcontainers.core.compose.document.UnsupportedKeys;
import org.personalcontainers.core.compose.document.ValueSchema;
import org.personalcontainers.core.compose.document.ValueSchema.AnyKeys;
import org.personalcontainers.core.compose.document.ValueSchema.AnyOf;
import org.personalcontainers.core.compose.document.ValueSchema.FixedKeys;
import org.personalcontainers.core.compose.document.ValueSchema.ListOf;
import org.personalcontainers.core.compose.document.ValueSchema.ScalarType;

/** The schema of a swarm compose file (version 3.13), and the keys that are translated to it. */
final class ComposeSchema {
  private static final String UNSUPPORTED = "swarm does not support it";

  /** The keys whose list is one value, and not a set of independent entries. */
  static final Set<String> COMMANDS = Set.of("command", "entrypoint", "test");

  static final ValueSchema TEXTS = new ListOf(TEXT);
  private static final ValueSchema TEXT_OR_TEXTS = anyOf(TEXT, TEXTS);
  private static final ValueSchema TEXT_BY_NAME = new AnyKeys(ScalarType.LABEL);
  static final ValueSchema LABELS = anyOf(TEXTS, TEXT_BY_NAME);
  private static final ValueSchema EXTERNAL =
      anyOf(MappingSchemaBuilder.of(TEXT, "name").build(), ScalarType.OPTIONAL_FLAG);

  static final FixedKeys DOCUMENT =
      MappingSchemaBuilder.of(TEXT, "version")
          .and(new AnyKeys(service()), "services")
          .and(new AnyKeys(network()), "networks")
          .and(new AnyKeys(volume()), "volumes")
          .and(new AnyKeys(config()), "configs")
          .and(new AnyKeys(secret()), "secrets")
          .build(UnsupportedKeys.forDocument());

  /** The schema of {@code x-settings}. */
  static final ValueSchema SETTINGS =
      new AnyKeys(
          MappingSchemaBuilder.of(TEXT, "question", "when")
              .and(ScalarType.LABEL, "default")
              .and(oneOf("text", "number", "flag", "domain", "secret", "password", "login"), "type")
              .build());

  private ComposeSchema() {}

  private static ValueSchema service() {
    ValueSchema grants = new ListOf(anyOf(TEXT, grant()));
    return MappingSchemaBuilder.of(TEXT, "image", "hostname", "isolation", "restart", "stop_signal")
        .and(TEXT, "user", "working_dir")
        .and(ScalarType.FLAG, "init", "read_only", "stdin_open", "tty")
        .and(ScalarType.OPTIONAL_FLAG, OnlyIfFilter.KEY, OnlyIfFilter.UNLESS)
        .and(ScalarType.COUNT, "oom_score_adj")
        .and(
            anyOf(TEXT, MappingSchemaBuilder.of(TEXT, "cron", "time_zone").build()),
            ServiceKeyTranslator.SCHEDULE)
        .and(ScalarType.DURATION, "stop_grace_period")
        .and(TEXT_OR_TEXTS, "command", "entrypoint", "dns", "dns_search", "tmpfs")
        .and(anyOf(TEXT, new ListOf(anyOf(TEXT, envFile()))), "env_file")
        .and(TEXTS, "cap_add", "cap_drop")
        .and(new ListOf(anyOf(TEXT, device())), HostAccessKeys.DEVICES)
        .and(TEXT, HostAccessKeys.LAN_ADDRESS)
        .and(LABELS, "labels", "extra_hosts", "sysctls")
        .and(
            anyOf(new ListOf(ScalarType.ENV_ENTRY), new AnyKeys(ScalarType.ENV_VALUE)),
            "environment")
        .and(new ListOf(anyOf(TEXT, port())), "ports")
        .and(anyOf(TEXTS, new AnyKeys(attachment())), "networks")
        .and(UnsupportedKeys.NETWORK_MODES, "network_mode")
        .and(
            MappingSchemaBuilder.of(
                    TEXT, SharedNetworks.OWNER, SharedNetworks.STACK, SharedNetworks.DEVICES)
                .build(),
            SharedNetworks.KEY)
        .and(new ListOf(anyOf(TEXT, mount())), "volumes")
        .and(grants, "configs", "secrets")
        .and(deploy(), "deploy")
        .and(healthcheck(), "healthcheck")
        .and(
            MappingSchemaBuilder.of(TEXT, "driver").and(TEXT_BY_NAME, "options").build(), "logging")
        .and(new AnyKeys(anyOf(limit(), ScalarType.COUNT)), "ulimits")
        .and(MappingSchemaBuilder.of(TEXT, "config", "file", "registry").build(), "credential_spec")
        .and(TEXT, "container_name")
        .and(TEXTS, "links", "expose")
        .and(anyOf(TEXTS, new AnyKeys(dependency())), "depends_on")
        .and(ScalarType.SIZE, "mem_limit", "mem_reservation")
        .and(ScalarType.BYTES, "shm_size")
        .and(ScalarType.CPUS, "cpus")
        .and(ScalarType.COUNT, "pids_limit", "scale")
        .build(UnsupportedKeys.forService());
  }

  private static ValueSchema device() {
    return MappingSchemaBuilder.of(TEXT, "source", "target", "permissions").build();
  }

  private static ValueSchema envFile() {
    return MappingSchemaBuilder.of(TEXT, "path")
        .and(ScalarType.FLAG, "required")
        .build(Map.of("format", UnsupportedKeys.ENV_FORMAT));
  }

  private static ValueSchema dependency() {
    return MappingSchemaBuilder.of(
            oneOf("service_started", "service_healthy", "service_completed_successfully"),
            "condition")
        .and(ScalarType.FLAG, "required", "restart")
        .build();
  }

  private static ValueSchema limit() {
    return MappingSchemaBuilder.of(ScalarType.COUNT, "soft", "hard").build();
  }

  private static ValueSchema port() {

    return MappingSchemaBuilder.of(ScalarType.COUNT, "target", "published")
        .and(TEXT, "protocol", "mode", "host_ip")
        .build(UnsupportedKeys.ignoreAll(UNSUPPORTED, "name", "app_protocol"));
  }

  private static ValueSchema attachment() {
    return MappingSchemaBuilder.of(TEXTS, "aliases")
        .and(TEXT_BY_NAME, "driver_opts")
        .build(
            UnsupportedKeys.ignoreAll(
                "swarm assigns service addresses automatically",
                "ipv4_address",
                "ipv6_address",
                "link_local_ips",
                "mac_address",
                "priority",
                "gw_priority",
                "interface_name"));
  }

  private static ValueSchema mount() {
    ValueSchema bind =
        MappingSchemaBuilder.of(TEXT, "propagation")
            .build(
                UnsupportedKeys.ignoreAll(UNSUPPORTED, "create_host_path", "selinux", "recursive"));
    ValueSchema volume =
        MappingSchemaBuilder.of(ScalarType.FLAG, "nocopy")
            .build(UnsupportedKeys.ignoreAll(UNSUPPORTED, "subpath", "labels"));
    ValueSchema tmpfs =
        MappingSchemaBuilder.of(ScalarType.BYTES, "size")
            .build(UnsupportedKeys.ignoreAll(UNSUPPORTED, "mode"));
    return MappingSchemaBuilder.of(TEXT, "type", "source", "target", "consistency")
        .and(ScalarType.FLAG, "read_only")
        .and(bind, "bind")
        .and(volume, "volume")
        .and(tmpfs, "tmpfs")
        .build(UnsupportedKeys.ignoreAll(UNSUPPORTED, "image"));
  }

  private static ValueSchema grant() {
    return MappingSchemaBuilder.of(TEXT, "source", "target", "uid", "gid")
        .and(ScalarType.MODE, "mode")
        .build();
  }

  private static ValueSchema healthcheck() {
    return MappingSchemaBuilder.of(TEXT_OR_TEXTS, "test")
        .and(ScalarType.DURATION, "interval", "timeout", "start_period", "start_interval")
        .and(ScalarType.COUNT, "retries")
        .and(ScalarType.FLAG, "disable")
        .build();
  }

  private static ValueSchema deploy() {
    ValueSchema restart =
        MappingSchemaBuilder.of(oneOf("any", "on-failure", "none"), "condition")
            .and(ScalarType.DURATION, "delay", "window")
            .and(ScalarType.COUNT, "max_attempts")
            .build();
    return MappingSchemaBuilder.of(
            oneOf("replicated", "global", "replicated-job", "global-job"), "mode")
        .and(oneOf("vip", "dnsrr"), "endpoint_mode")
        .and(ScalarType.COUNT, "replicas")
        .and(LABELS, "labels")
        .and(placement(), "placement")
        .and(resources(), "resources")
        .and(restart, "restart_policy")
        .and(update(), "update_config", "rollback_config")
        .build();
  }

  private static ValueSchema placement() {
    return MappingSchemaBuilder.of(TEXTS, "constraints")
        .and(new ListOf(MappingSchemaBuilder.of(TEXT, "spread").build()), "preferences")
        .and(ScalarType.COUNT, "max_replicas_per_node")
        .build();
  }

  private static ValueSchema resources() {
    ValueSchema discrete =
        MappingSchemaBuilder.of(TEXT, "kind").and(ScalarType.COUNT, "value").build();
    ValueSchema generic = MappingSchemaBuilder.of(discrete, "discrete_resource_spec").build();
    ValueSchema reservations =
        MappingSchemaBuilder.of(ScalarType.CPUS, "cpus")
            .and(ScalarType.SIZE, "memory")
            .and(new ListOf(generic), "generic_resources")
            .build(Map.of("devices", UnsupportedKeys.NO_DEVICES));
    ValueSchema limits =
        MappingSchemaBuilder.of(ScalarType.CPUS, "cpus")
            .and(ScalarType.SIZE, "memory")
            .and(ScalarType.COUNT, "pids")
            .build();
    return MappingSchemaBuilder.of(limits, "limits").and(reservations, "reservations").build();
  }

  private static ValueSchema update() {
    return MappingSchemaBuilder.of(ScalarType.COUNT, "parallelism")
        .and(ScalarType.DURATION, "delay", "monitor")
        .and(oneOf("pause", "continue", "rollback"), "failure_action")
        .and(oneOf("start-first", "stop-first"), "order")
        .and(ScalarType.RATIO, "max_failure_ratio")
        .build();
  }

  private static ValueSchema network() {
    ValueSchema subnet =
        MappingSchemaBuilder.of(TEXT, "subnet")
            .build(
                UnsupportedKeys.ignoreAll(
                    "swarm assigns the addresses in a subnet automatically",
                    "gateway",
                    "ip_range",
                    "aux_addresses"));
    return MappingSchemaBuilder.of(TEXT, "name")
        .and(UnsupportedKeys.NETWORK_DRIVERS, "driver")
        .and(TEXT_BY_NAME, "driver_opts")
        .and(
            MappingSchemaBuilder.of(TEXT, "driver")
                .and(new ListOf(subnet), "config")
                .build(UnsupportedKeys.ignoreAll(UNSUPPORTED, "options")),
            "ipam")
        .and(EXTERNAL, "external")
        .and(ScalarType.FLAG, "internal", "attachable")
        .and(LABELS, "labels")
        .build(UnsupportedKeys.ignoreAll(UNSUPPORTED, "enable_ipv4", "enable_ipv6"));
  }

  private static ValueSchema volume() {
    return MappingSchemaBuilder.of(TEXT, "name", "driver")
        .and(oneOf("block", "local", "shared"), VolumeMount.STORAGE_KEY)
        .and(ScalarType.BYTES, VolumeMount.SIZE_KEY, VolumeMount.INITIAL_SIZE_KEY)
        .and(TEXT_BY_NAME, "driver_opts")
        .and(EXTERNAL, "external")
        .and(LABELS, "labels")
        .build();
  }

  private static ValueSchema config() {
    return MappingSchemaBuilder.of(
            TEXT, "name", "file", "content", "environment", "template_driver")
        .and(ScalarType.OPTIONAL_FLAG, OnlyIfFilter.KEY)
        .and(EXTERNAL, "external")
        .and(LABELS, "labels")
        .build();
  }

  private static ValueSchema secret() {
    return MappingSchemaBuilder.of(TEXT, "name", "file", "environment", "driver", "template_driver")
        .and(ScalarType.OPTIONAL_FLAG, OnlyIfFilter.KEY)
        .and(TEXT_BY_NAME, "driver_opts")
        .and(EXTERNAL, "external")
        .and(LABELS, "labels")
        .build();
  }

  private static ValueSchema oneOf(String... choices) {
    return new ValueSchema.OneOf(List.of(choices));
  }

  private static ValueSchema anyOf(ValueSchema... alternatives) {
    return new AnyOf(List.of(alternatives));
  }
}
