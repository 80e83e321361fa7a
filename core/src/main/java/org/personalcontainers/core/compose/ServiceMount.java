package org.personalcontainers.core.compose;

import java.util.Optional;
import org.personalcontainers.core.value.ShareName;

/** A mount of a service. */
public sealed interface ServiceMount {
  String target();

  MountOptions options();

  /** Returns the NAS share that has the source. */
  default Optional<ShareName> share() {
    return this instanceof HostBind bind ? ShareName.containing(bind.source()) : Optional.empty();
  }

  /** A bind mount of an absolute path on the node. */
  record HostBind(String source, String target, MountOptions options) implements ServiceMount {}

  /** A bind mount of a path on the user's machine. The manager replaces it before rendering. */
  record LocalBind(BindSourcePath source, String target, MountOptions options)
      implements ServiceMount {}

  /** A named or anonymous volume. */
  record Volume(Optional<ResourceName> volume, String target, MountOptions options)
      implements ServiceMount {}

  /** A tmpfs or another mount that is removed with the container. */
  record Ephemeral(Type type, Optional<String> source, String target, MountOptions options)
      implements ServiceMount {
    public enum Type {
      TMPFS,
      NPIPE,
      CLUSTER,
      IMAGE
    }
  }
}
