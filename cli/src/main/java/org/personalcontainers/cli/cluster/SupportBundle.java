package org.personalcontainers.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.doctor.SecretRedactor;
import org.personalcontainers.core.doctor.SupportFiles;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.transport.disk.IoErrorText;

/** Builds a ZIP archive from files that the manager and the agents have already redacted. */
final class SupportBundle {
  private final CliConsole console;
  private final SortedMap<String, String> files = new TreeMap<>();

  SupportBundle(CliConsole console, Checklist checklist) {
    this.console = console;
    files.put("checklist.txt", new SecretRedactor(List.of()).redact(checklist.text()));
    files.put("pcctl-version.txt", BuildVersion.NUMBER + "\n");
  }

  /** A source that fails is reported and left out. */
  void add(String directory, Supplier<SupportFiles> source) {
    try {
      // A name from a node must not be able to escape from the directory when it is extracted.
      source
          .get()
          .files()
          .forEach((name, text) ->
              files.put(directory + "/" + name.replaceAll("[^\\w.-]|\\.\\.", "_"), text));
    } catch (CliException e) {
      console.warn("the bundle does not contain " + directory + ": " + e.getMessage());
    }
  }

  /** A temporary file has mode 0600 from the start. */
  void write(Path file) {
    try {
      Path temporary =
          Files.createTempFile(file.toAbsolutePath().resolveSibling(""), ".bundle", "");
      try {
        writeZip(temporary);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(temporary);
      }
    } catch (IOException e) {
      throw CliException.failed("cannot write " + file + ": " + IoErrorText.of(e));
    }
    console.out().flush();
    console
        .err()
        .println(
            "Wrote "
                + file
                + ". It contains host names, addresses and logs; review it before you share it.");
  }

  private void writeZip(Path file) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (Map.Entry<String, String> entry : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue().getBytes(UTF_8));
      }
    }
  }
}
