package org.personalcontainers.gluster.brick;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.volume.VolumeFilePath;

/**
 * Handles file names as bytes. Java's strings would change a name that is not valid in the locale.
 */
public final class RawPaths {
  private static final String WITH_ARGUMENTS = "xargs -rd '\\n' printf '%b\\0' | xargs -r0 \"$@\"";

  private RawPaths() {}

  public static byte[] bytes(Path path) {
    String encoded = path.toUri().getRawPath().replaceFirst("(?<=.)/$", "").replace("+", "%2B");
    return URLDecoder.decode(encoded, StandardCharsets.ISO_8859_1)
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  /** Returns the last element of a path as a path in a volume, such as {@code /app.yml}. */
  static VolumeFilePath name(Path path) {
    return VolumeFilePath.of(bytes(Path.of("/").resolve(path.getFileName())));
  }

  public static Path resolve(Path directory, VolumeFilePath path) {
    String encoded = HexFormat.of().withPrefix("%").formatHex(path.bytes()).replace("%2f", "/");
    return directory.resolve(Path.of("/").relativize(Path.of(URI.create("file://" + encoded))));
  }

  /** Runs a command with more arguments. The exit code is 123 if the command fails. */
  public static CommandRunner.Result run(
      CommandRunner runner, Duration timeout, List<String> command, List<byte[]> arguments) {
    StringBuilder lines = new StringBuilder();
    for (byte[] argument : arguments) {
      for (byte character : argument) {
        if (character > ' ' && character != '\\') {
          lines.append((char) character);
        } else {
          lines.append("\\0").append(Integer.toOctalString(0x200 | (character & 0xff)), 1, 4);
        }
      }
      lines.append('\n');
    }
    List<String> argv = new ArrayList<>(List.of("sh", "-c", WITH_ARGUMENTS, "sh"));
    argv.addAll(command);
    return runner.run(timeout, argv, lines.toString());
  }
}
