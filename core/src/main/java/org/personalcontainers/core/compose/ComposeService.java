package org.personalcontainers.core.compose;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.SortedCopies;

/** One service of a compose file. */
public record ComposeService(
    ServiceName name, String image, Resources resources, References references, Metadata metadata) {
  /** The ports, mounts, env files, devices and LAN address of the service. */
  public record Resources(
      List<ServicePort> ports,
      List<ServiceMount> mounts,
      List<RequiredFile> envFiles,
      Optional<HostAccess> hostAccess) {
    public Resources {
      ports = List.copyOf(ports);
      mounts = List.copyOf(mounts);
      envFiles = List.copyOf(envFiles);
    }
  }

  /** The top-level objects that the service references by name. */
  public record References(
      SortedSet<ResourceName> networks,
      SortedSet<ResourceName> configs,
      SortedSet<ResourceName> secrets) {
    public References {
      networks = SortedCopies.copy(networks);
      configs = SortedCopies.copy(configs);
      secrets = SortedCopies.copy(secrets);
    }
  }

  /**
   * The labels and placement constraints.
   *
   * @param labels the container labels
   * @param deployLabels the service labels
   */
  public record Metadata(
      SortedMap<String, String> labels,
      SortedMap<String, String> deployLabels,
      List<String> constraints) {
    public Metadata {
      labels = SortedCopies.copy(labels);
      deployLabels = SortedCopies.copy(deployLabels);
      constraints = List.copyOf(constraints);
    }
  }

  /** Omits the details, which may contain secrets. */
  @Override
  public String toString() {
    return "ComposeService[" + name + "]";
  }

  public ComposeService withMounts(List<ServiceMount> mounts) {
    var changed = new Resources(resources.ports, mounts, resources.envFiles, resources.hostAccess);
    return new ComposeService(name, image, changed, references, metadata);
  }

  /** Returns the NAS shares that the service mounts. */
  public List<ShareName> shares() {
    return resources.mounts().stream().flatMap(mount -> mount.share().stream()).distinct().toList();
  }
}
