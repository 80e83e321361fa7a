package org.personalcontainers.core.compose.yaml;

import java.util.Optional;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServicePort;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.spec.tree.YamlNode.Scalar;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.ShareName;

/**
 * Applies defaults to a service: a stopped container restarts without delay, because the delay adds
 * to the failover time, and a failed update is rolled back.
 */
final class ServiceDefaults {
  private static final String POLICY = "restart_policy";
  private static final String ON_FAILURE = "on-failure";

  /** The usual name for the host network. */
  private static final ResourceName HOST = new ResourceName("host");

  private ServiceDefaults() {}

  /**
   * Applies the defaults.
   *
   * @param isDependent whether the service needs another one, such as a database. It may exit at
   *     once for as long as that is away, and restarts without a delay would use a whole core.
   */
  static Mapping apply(Mapping service, ComposeService parsed, boolean isDependent) {
    return YamlTreeEdits.update(
        service,
        "deploy",
        deploy ->
            withDeployDefaults(
                withRestartPolicy(deploy, service), parsed, isDependent ? "3s" : "0s"));
  }

  /**
   * Translates {@code restart:} into a restart policy. Docker reads that key only if there is no
   * policy, and every service gets one here.
   */
  private static Mapping withRestartPolicy(Mapping deploy, Mapping service) {
    String restart = scalar(service, "restart").orElse("");
    if (deploy.entry(POLICY).isPresent()) {
      return deploy;
    }
    if (restart.equals("no")) {
      return withoutRestarts(deploy);
    }
    if (!restart.startsWith(ON_FAILURE)) {
      return deploy;
    }
    Mapping policy =
        YamlTreeEdits.with(
            YamlTreeEdits.empty(deploy.position()),
            "condition",
            YamlTreeEdits.text(deploy.position(), ON_FAILURE));
    String attempts = restart.substring(ON_FAILURE.length()).replace(":", "");
    return YamlTreeEdits.with(
        deploy,
        POLICY,
        attempts.isEmpty()
            ? policy
            : YamlTreeEdits.with(
                policy,
                "max_attempts",
                new Scalar(deploy.position(), attempts, YamlNode.Style.PLAIN)));
  }

  /** Such a container can exit early by design, which swarm would count as a failed update. */
  private static Mapping withoutRestarts(Mapping deploy) {
    Mapping once =
        YamlTreeEdits.update(
            deploy, POLICY, policy -> YamlTreeEdits.withDefault(policy, "condition", "none"));
    return isJob(deploy)
        ? once
        : YamlTreeEdits.update(
            once,
            "update_config",
            update -> YamlTreeEdits.withDefault(update, "failure_action", "continue"));
  }

  private static Mapping withDeployDefaults(Mapping deploy, ComposeService parsed, String delay) {
    Mapping withDelay =
        YamlTreeEdits.update(
            deploy, POLICY, policy -> YamlTreeEdits.withDefault(policy, "delay", delay));
    if (isJob(deploy)) {
      return withDelay;
    }
    Mapping withRollback =
        YamlTreeEdits.update(
            waitsForMount(deploy) || parsed.resources().hostAccess().isPresent()
                ? withUnlimitedAttempts(withDelay)
                : withDelay,
            "update_config",
            update -> YamlTreeEdits.withDefault(update, "failure_action", "rollback"));
    return canStartFirst(deploy, parsed)
        ? YamlTreeEdits.update(
            withRollback,
            "update_config",
            update -> YamlTreeEdits.withDefault(update, "order", "start-first"))
        : withRollback;
  }

  private static boolean waitsForMount(Mapping deploy) {
    return new ComposeNode(KeyPath.ROOT, deploy)
        .itemsAt("placement", "constraints").stream()
            .flatMap(constraint -> constraint.text().stream())
            .anyMatch(constraint ->
                constraint.contains(BlockVolumeName.LABEL_PREFIX)
                    || constraint.contains(ShareName.LABEL_PREFIX));
  }

  /**
   * After a boot, tasks fail until their volume or device is there, and would use up all attempts.
   */
  private static Mapping withUnlimitedAttempts(Mapping deploy) {
    return YamlTreeEdits.update(
        deploy, POLICY, policy -> YamlTreeEdits.without(policy, "max_attempts"));
  }

  private static boolean isJob(Mapping deploy) {
    return mode(deploy).endsWith("-job");
  }

  private static String mode(Mapping deploy) {
    return scalar(deploy, "mode").orElse("replicated");
  }

  private static Optional<String> scalar(Mapping mapping, String key) {
    return mapping.at(key).filter(Scalar.class::isInstance).map(value -> ((Scalar) value).text());
  }

  /** Returns whether the service's tasks cannot all run on one node. */
  static boolean needsSeveralNodes(Mapping deploy, ComposeService parsed) {
    boolean atMostOne = scalar(deploy, "replicas").orElse("1").matches("[01]");
    return mode(deploy).startsWith("global") || (!atMostOne && isOnePerNode(deploy, parsed));
  }

  /**
   * Returns whether an old and a new task can run at the same time without sharing files or
   * competing for a node.
   */
  private static boolean canStartFirst(Mapping deploy, ComposeService parsed) {
    return mode(deploy).equals("replicated")
        && !isOnePerNode(deploy, parsed)
        && parsed.resources().hostAccess().isEmpty()
        && parsed.resources().mounts().stream().allMatch(ServiceDefaults::isPrivateToTask);
  }

  /**
   * Returns whether a host port, the host network or a replica limit prevents a second task on the
   * same node.
   */
  private static boolean isOnePerNode(Mapping deploy, ComposeService parsed) {
    return YamlTreeEdits.child(deploy, "placement")
            .flatMap(placement -> placement.entry("max_replicas_per_node"))
            .isPresent()
        || parsed.resources().ports().stream()
            .anyMatch(port -> port.mode() == ServicePort.Mode.HOST)
        || parsed.references().networks().contains(HOST);
  }

  private static boolean isPrivateToTask(ServiceMount mount) {
    return switch (mount) {
      case ServiceMount.Ephemeral ephemeral -> true;
      case ServiceMount.HostBind _, ServiceMount.LocalBind _ -> false;
      case ServiceMount.Volume volume -> volume.volume().isEmpty();
    };
  }
}
