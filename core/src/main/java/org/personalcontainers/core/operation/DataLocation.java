package org.personalcontainers.core.operation;

import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;

/** Where the files of a named volume, or of a directory that a stack mounts, are stored. */
public sealed interface DataLocation {
  /** Returns a phrase such as "local volume blog_db on pi1". */
  String description();

  record Block(BlockVolumeName name) implements DataLocation {
    @Override
    public String description() {
      return "block volume " + name;
    }
  }

  /** A Docker volume on one node's disk. */
  record Local(String name, NodeName node) implements DataLocation {
    public Local {
      if (!isValidName(name)) {
        throw new IllegalArgumentException(name + " is not the name of a Docker volume");
      }
    }

    /** This is Docker's rule. The agent uses the name as a part of a path. */
    public static boolean isValidName(String name) {
      return name.matches("[A-Za-z0-9][\\w.-]*");
    }

    @Override
    public String description() {
      return "local volume " + name + " on " + node;
    }
  }

  /** A directory on the shared volume that is mounted at {@code mount}. */
  record Shared(HostPath mount, HostPath path) implements DataLocation {
    public Shared {
      if (!path.isWithin(mount)) {
        throw new IllegalArgumentException(path + " is not a directory in " + mount);
      }
    }

    @Override
    public String description() {
      return "directory " + path;
    }
  }
}
