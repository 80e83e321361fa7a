package org.personalcontainers.core.plan;

import java.util.Optional;
import org.personalcontainers.core.value.VolumeName;

/**
 * The resource that a planned change is about.
 *
 * @param name empty if the cluster has one resource of this kind
 */
public record PlanSubject(Kind kind, String name) {
  /** The kinds of resources. */
  public enum Kind {
    NODE("node"),
    HOSTS_FILE("hosts file"),
    FIREWALL("firewall"),
    DOCKER_GROUP("docker group"),
    SWARM("swarm"),
    SWARM_MEMBER("swarm member"),
    MANAGERS("managers"),
    HEARTBEAT("heartbeat"),
    AVAILABILITY("availability of"),
    LABELS("labels of"),
    NETWORK("network"),
    MACVLAN_ROUTES("macvlan routes"),
    HOST_ACCESS("devices and LAN addresses"),
    GLUSTERD("glusterd"),
    GLUSTER_POOL("gluster pool"),
    STORAGE_TLS("storage TLS"),
    VOLUME("volume"),
    MOUNT("mount of volume"),
    DIRECTORY_TREE("directory tree of volume"),
    BLOCK_VOLUME("volume"),
    FENCE("storage fence"),
    SHARE("share"),
    STACK("stack"),
    INTERNAL_INGRESS("internal ingress"),
    FLOATING_ADDRESS("floating address"),
    CERTIFICATES("certificates"),
    OPERATION("operation");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    public PlanSubject named(Object name) {
      return new PlanSubject(this, name.toString());
    }

    public PlanSubject unnamed() {
      return named("");
    }
  }

  /** Returns the volume if this is a volume, its mount or its directory tree. */
  public Optional<VolumeName> volume() {
    return kind == Kind.VOLUME || kind == Kind.MOUNT || kind == Kind.DIRECTORY_TREE
        ? Optional.of(new VolumeName(name))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return name.isEmpty() ? kind.label : kind.label + " " + name;
  }
}
