package org.personalcontainers.agent.mount;

import java.io.IOException;
import java.util.Optional;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.status.GlusterVolume;

/**
 * The program that mount(8) runs for the type {@link MountTable#GLUSTER}. It starts Gluster's
 * client with the heal fix. See ADR 97.
 *
 * <p>It is not part of the package, because the mount units outlive the package.
 */
final class GlusterMountScript {
  static final String PATH = "/usr/sbin/mount." + MountTable.GLUSTER;

  static final String TEXT =
      "#!/bin/sh\n"
          + MountUnit.HEADER
          + """
          [ ! -x %1$s ] || exec %1$s run /sbin/mount.glusterfs "$@"
          exec /sbin/mount.glusterfs "$@"
          """
              .formatted(GlusterVolume.HEAL_FIX_SCRIPT);

  private GlusterMountScript() {}

  static void install(NodeFileSystem files) throws IOException {
    if (!files.read(PATH).equals(Optional.of(TEXT))) {
      files.writeExecutable(PATH, TEXT);
    }
  }
}
