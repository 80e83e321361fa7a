package org.personalcontainers.cli.stack;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.workload.DeployStackRequest.BindSource;
import org.personalcontainers.core.api.workload.DeployStackRequest.SourceType;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.rendered.GzipCodec;
import org.personalcontainers.transport.disk.IoErrorText;

/** Finds the sources of a compose file's bind mounts on this machine. */
record LocalBindSources(ComposeInput compose, CliConsole console) {
  /** Returns empty for a downloaded or built-in file, which must not read local files. */
  Optional<Path> resolve(BindSourcePath source) {
    try {
      return compose
          .directory()
          .map(directory ->
              source.value().startsWith("~")
                  ? home().resolve("." + source.value().substring(1))
                  : directory.resolve(source.value()))
          .map(path -> path.toAbsolutePath().normalize());
    } catch (InvalidPathException e) {
      throw CliException.invalidInput(
          "cannot read "
              + source
              + ": "
              + e.getReason()
              + "\nUse a UTF-8 locale, such as LANG=C.UTF-8");
    }
  }

  private Path home() {
    return Path.of(
        console.environment().variable("HOME").orElseGet(() -> System.getProperty("user.home")));
  }

  SortedMap<BindSourcePath, BindSource> describe(ComposeFile file) {
    SortedMap<BindSourcePath, BindSource> sources = new TreeMap<>();
    for (BindSourcePath source : file.localBindSources()) {
      try {
        Optional<Path> path = resolve(source);
        sources.put(source, path.isPresent() ? describe(source, path.get()) : of(SourceType.NONE));
      } catch (NoSuchFileException e) {
        sources.put(source, of(SourceType.NONE));
      } catch (IOException e) {
        throw unreadable(source, e);
      }
    }
    return sources;
  }

  private BindSource describe(BindSourcePath source, Path path) throws IOException {
    PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
    if (source.isOutside() && !compose.mayReadOutsideDirectory()) {
      throw CliException.invalidInput(
          compose.label()
              + " mounts "
              + source
              + ", which is outside the current directory\n"
              + "Save the compose file and deploy it by its path.");
    }
    if (attributes.isRegularFile()) {
      return new BindSource(
          attributes.permissions().contains(PosixFilePermission.OWNER_EXECUTE)
              ? SourceType.EXECUTABLE_FILE
              : SourceType.FILE,
          attributes.size() <= BindSource.MAX_CONFIG_BYTES
              ? Optional.of(GzipCodec.encode(Files.readAllBytes(path)))
              : Optional.empty());
    }
    if (!attributes.isDirectory()) {
      throw CliException.invalidInput(
          "bind mount source "
              + source
              + " is neither a file nor a directory\n"
              + "Use an absolute path that exists on the nodes.");
    }
    if (Files.exists(home()) && home().toRealPath().startsWith(path.toRealPath())) {
      console.warn(
          source
              + " is not uploaded because it contains your home directory, with your keys\n"
              + "To upload files, mount a subdirectory.");
      return of(SourceType.NONE);
    }
    // A directory that cannot be read matters only if it is uploaded.
    try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
      return of(children.iterator().hasNext() ? SourceType.DIRECTORY : SourceType.NONE);
    } catch (AccessDeniedException e) {
      return of(SourceType.DIRECTORY);
    }
  }

  private static BindSource of(SourceType type) {
    return new BindSource(type, Optional.empty());
  }

  static CliException unreadable(BindSourcePath source, IOException cause) {
    return CliException.invalidInput(
        "cannot read bind mount source "
            + source
            + ": "
            + IoErrorText.of(cause)
            + "\nMake it readable, or move it away to start with an empty directory.");
  }
}
