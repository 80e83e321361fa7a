package org.personalcontainers.gluster.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.personalcontainers.gluster.command.GlusterCli.XmlElementParser;
import org.personalcontainers.gluster.command.XmlElement;

/** Output of Gluster 11.1, recorded on real nodes. */
public final class GlusterSamples {
  static final List<String> ALL =
      List.of(
          "busy.xml",
          "done.xml",
          "heal-summary.xml",
          "heal-summary-alone.xml",
          "heal-summary-split-brain.xml",
          "heal-summary-third-off.xml",
          "no-volumes.xml",
          "pool-list.xml",
          "pool-list-alone.xml",
          "pool-list-fresh.xml",
          "pool-list-third-off.xml",
          "root-partition.xml",
          "root-partition-and-volume-id.xml",
          "volume-info.xml",
          "volume-info-arbiter.xml",
          "volume-info-empty.xml",
          "volume-info-three.xml",
          "volume-status.xml",
          "volume-status-alone.xml",
          "volume-status-third-off.xml");

  static final String DAEMON_DOWN =
      "Connection failed. Please check if gluster daemon is operational.\n";

  private GlusterSamples() {}

  public static String text(String name) {
    try (InputStream stream = GlusterSamples.class.getResourceAsStream(name)) {
      return new String(
          Objects.requireNonNull(stream, name).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static XmlElement element(String name) {
    return XmlElementParser.parse(text(name));
  }
}
