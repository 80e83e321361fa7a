package org.personalcontainers.cli.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.IpAddress;

/** A cluster.yml that was read from disk or from standard input. */
final class ClusterSpecFile {
  /** Far above the parser's own limit. It keeps a wrong file name from exhausting memory. */
  private static final int MAX_BYTES = 16 * 1024 * 1024;

  private final String name;
  private final byte[] bytes;

  private ClusterSpecFile(String name, byte[] bytes) {
    this.name = name;
    this.bytes = bytes;
  }

  static ClusterSpecFile load(String name, InputStream standardInput) {
    return name.equals("-") ? fromStdin(standardInput) : fromDisk(name);
  }

  /** Wraps text that has already been read. */
  static ClusterSpecFile ofText(String name, String text) {
    return new ClusterSpecFile(name, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the name to use in messages. */
  String name() {
    return name;
  }

  ClusterSpecResult parse() {
    return ClusterYaml.parse(name, bytes, ClusterSpecFile::resolveHostName);
  }

  /**
   * Returns the text if the file is valid. Otherwise throws one exception that lists all errors.
   */
  String validatedText() {
    if (parse() instanceof ClusterSpecResult.Invalid(List<FileProblem> problems)) {
      throw CliException.invalidFile(name, problems);
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static ClusterSpecFile fromStdin(InputStream standardInput) {
    try {
      return new ClusterSpecFile("standard input", readBounded(standardInput));
    } catch (IOException e) {
      throw CliException.invalidInput("cannot read standard input: " + e.getMessage());
    }
  }

  private static ClusterSpecFile fromDisk(String name) {
    try {
      Path path = Path.of(name);
      if (Files.isDirectory(path)) {
        throw CliException.invalidInput(
            name + " is a directory; specify a file, such as cluster.yml");
      }
      try (InputStream file = Files.newInputStream(path)) {
        return new ClusterSpecFile(name, readBounded(file));
      }
    } catch (NoSuchFileException e) {
      throw CliException.invalidInput("no such file: " + name);
    } catch (AccessDeniedException e) {
      throw CliException.invalidInput(
          "cannot read " + name + ": permission denied; check the file's permissions or use sudo");
    } catch (InvalidPathException | IOException e) {
      throw CliException.invalidInput("cannot read " + name + ": " + e.getMessage());
    }
  }

  private static byte[] readBounded(InputStream stream) throws IOException {
    return stream.readNBytes(MAX_BYTES);
  }

  /** Uses the system resolver, which has its own timeouts. */
  private static Optional<IpAddress> resolveHostName(String hostName) {
    try {
      return Optional.of(new IpAddress(InetAddress.getByName(hostName).getHostAddress()));
    } catch (UnknownHostException | IllegalArgumentException unknown) {
      return Optional.empty();
    }
  }
}
