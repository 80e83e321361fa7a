package org.personalcontainers.agent.usage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The content of a file in /proc or /sys. */
record KernelFile(String text) {
  static KernelFile read(Path file) throws IOException {
    return new KernelFile(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
  }

  /** Returns the entries that match the glob, or none if the directory does not exist. */
  static List<Path> list(Path directory, String glob) throws IOException {
    List<Path> entries = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory, glob)) {
        stream.forEach(entries::add);
      }
    }
    return entries;
  }

  /** Returns the first number, or 0 if there is none. */
  long number() {
    try {
      return Long.parseLong(text.strip().split("\\s", 2)[0]);
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** Returns the number on the line that starts with the key, or 0 if there is no such line. */
  long field(String key) {
    return text.lines()
        .filter(line -> line.startsWith(key))
        .findFirst()
        .map(line -> new KernelFile(line.substring(key.length())).number())
        .orElse(0L);
  }
}
