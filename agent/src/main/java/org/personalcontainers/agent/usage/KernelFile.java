package org.personalcontainers.agent.usage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The content of a file in /proc or /sys. */
public record KernelFile(String text) {
  public static KernelFile read(Path file) throws IOException {
    return new KernelFile(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
  }

  /** Returns empty if the kernel does not have the file, or cannot provide its content. */
  public static Optional<KernelFile> tryRead(Path file) {
    try {
      return Optional.of(read(file));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the entries that match the glob, or none if the directory does not exist. */
  public static List<Path> list(Path directory, String glob) throws IOException {
    List<Path> entries = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory, glob)) {
        stream.forEach(entries::add);
      }
    }
    return entries;
  }

  /** Returns the first number, or 0 if there is none. */
  public long number() {
    try {
      return Long.parseLong(text.strip().split("\\s", 2)[0]);
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** Returns the number on the line that starts with the key, or 0 if there is no such line. */
  public long field(String key) {
    return text.lines()
        .filter(line -> line.startsWith(key))
        .findFirst()
        .map(line -> new KernelFile(line.substring(key.length())).number())
        .orElse(0L);
  }
}
