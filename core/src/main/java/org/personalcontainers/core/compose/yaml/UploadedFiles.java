package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.personalcontainers.core.compose.LocalFilePath;

/**
 * The files that were uploaded with a compose file. Records the paths that are requested but
 * missing.
 */
final class UploadedFiles {
  private final Map<LocalFilePath, byte[]> contents;
  private final List<LocalFilePath> missing = new ArrayList<>();

  UploadedFiles(Map<LocalFilePath, byte[]> contents) {
    this.contents = contents;
  }

  Optional<byte[]> find(LocalFilePath path) {
    Optional<byte[]> content = Optional.ofNullable(contents.get(path));
    if (content.isEmpty()) {
      missing.add(path);
    }
    return content;
  }

  List<LocalFilePath> missing() {
    return List.copyOf(new TreeSet<>(missing));
  }
}
