package org.personalcontainers.manager.control.preview;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.StackName;

/** The desired stacks and certificates of a golden plan case. */
public record GoldenDesiredState(
    SortedMap<StackName, DesiredStack> stacks, Optional<ContentHash> certificates) {
  private static final JsonCodec<GoldenDesiredState> CODEC = JsonCodec.of(GoldenDesiredState.class);

  /** Loads stacks.json, or returns an empty state if the file is missing. */
  public static GoldenDesiredState of(Path folder) throws IOException {
    Path file = folder.resolve("stacks.json");
    return Files.exists(file)
        ? CODEC.read(Files.readAllBytes(file))
        : new GoldenDesiredState(new TreeMap<>(), Optional.empty());
  }
}
