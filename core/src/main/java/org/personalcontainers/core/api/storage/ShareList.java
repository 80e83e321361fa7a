package org.personalcontainers.core.api.storage;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.spec.SharePassword;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.status.ShareStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.ShareUrl;
import org.personalcontainers.core.value.StackName;

/** The NAS shares in cluster.yml. */
public record ShareList(List<Share> shares) {
  public ShareList {
    shares = List.copyOf(shares);
  }

  /**
   * One share and its users.
   *
   * @param nodes omits the nodes whose state is unknown
   * @param backups whether it has the backup repository
   */
  public record Share(
      ShareName name,
      ShareSpec config,
      HostPath path,
      SortedMap<NodeName, ShareStatus> nodes,
      List<StackName> stacks,
      boolean backups) {}

  /** The settings of a share. The password is stored as a secret. */
  public record Settings(
      ShareUrl url,
      Optional<String> user,
      Optional<SharePassword> password,
      Optional<String> options) {}
}
