package org.personalcontainers.agent.mount;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.volume.MountStatus;

/** Writes the current brick nodes into the mount unit of a volume. */
public record MountServerUpdater(Path root, CommandRunner runner) {
  /** Does nothing unless the agent has written a unit for this volume. */
  public void update(BackgroundJob.SetMountServers job) throws IOException {
    NodeFileSystem files = new NodeFileSystem(root);
    MountUnit unit =
        new MountUnit(job.mountPoint(), new MountStatus.Source.Volume(job.volume()), job.servers());
    String path = SystemdClient.UNIT_DIRECTORY + unit.name();
    boolean outdated =
        files
            .read(path)
            .filter(text -> text.startsWith(MountUnit.HEADER))
            .flatMap(MountUnit::parse)
            .filter(old ->
                old.source().equals(unit.source())
                    && !Set.copyOf(old.servers()).equals(Set.copyOf(unit.servers())))
            .isPresent();
    if (outdated) {
      files.write(path, unit.text(VolfileServers.self(files)));
      new SystemdClient(runner).daemonReload();
    }
  }
}
