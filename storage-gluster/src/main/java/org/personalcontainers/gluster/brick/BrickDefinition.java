package org.personalcontainers.gluster.brick;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;

/**
 * A brick in glusterd's state directory. No command shows its client name.
 *
 * @param hostname the name or address with which the brick was added
 * @param client the name by which other bricks refer to this one, such as {@code docker-client-0}
 */
public record BrickDefinition(String hostname, String client) {
  public static BrickDefinition read(Path root, VolumeName volume, PeerId host, HostPath path)
      throws IOException {
    Path directory = root.resolve("var/lib/glusterd/vols/" + volume + "/bricks");
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        Properties brick = new Properties();
        brick.load(new StringReader(Files.readString(file)));
        if (host.value().equals(brick.getProperty("uuid"))
            && path.value().equals(brick.getProperty("path"))) {
          return new BrickDefinition(
              brick.getProperty("hostname", ""), brick.getProperty("brick-id", ""));
        }
      }
    }
    throw new IOException(path + " is not a brick of volume " + volume);
  }
}
