package org.personalcontainers.core.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the JSON format with golden files, so that a reviewer notices a change and can consider
 * released versions. {@code mvn test -Dtest=JsonGoldenTest -Dgolden=write} regenerates the files.
 */
class JsonGoldenTest {
  private static final Path FOLDER = Path.of("src/test/resources/json");
  private static final long SEED = 7;

  @Test
  void matchesGoldenFiles() throws IOException {
    SortedMap<String, String> actual = samples();
    if (System.getProperty("golden", "").equals("write")) {
      write(actual);
    }
    assertEquals(join(stored()), join(actual));
  }

  private static SortedMap<String, String> samples() {
    SortedMap<String, String> samples = new TreeMap<>();
    for (Class<?> message : SerializedTypes.MESSAGES) {
      samples.put(folder(message) + ".json", sample(message, message));
    }
    for (Class<?> type : SerializedTypes.sealedTypes()) {
      for (Class<?> leaf : CodecFactory.leaves(type)) {
        samples.put(folder(type) + "/" + CodecFactory.kind(leaf) + ".json", sample(type, leaf));
      }
    }
    return samples;
  }

  private static String folder(Class<?> type) {
    Class<?> enclosing = type.getEnclosingClass();
    return enclosing == null
        ? CodecFactory.kind(type)
        : CodecFactory.kind(enclosing) + "-" + CodecFactory.kind(type);
  }

  private static String sample(Class<?> type, Class<?> leaf) {
    Object value = ValueGenerator.plain(SEED + leaf.getSimpleName().length()).of(leaf);
    return JsonText.pretty(new CodecFactory().of(type).write(value));
  }

  private static void write(SortedMap<String, String> samples) throws IOException {
    for (String stale : stored().keySet()) {
      Files.delete(FOLDER.resolve(stale));
    }
    for (var sample : samples.entrySet()) {
      Path file = FOLDER.resolve(sample.getKey());
      Files.createDirectories(file.getParent());
      Files.writeString(file, sample.getValue());
    }
  }

  private static SortedMap<String, String> stored() throws IOException {
    SortedMap<String, String> stored = new TreeMap<>();
    Files.createDirectories(FOLDER);
    try (Stream<Path> files = Files.walk(FOLDER)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        stored.put(
            FOLDER.relativize(file).toString(), Files.readString(file, StandardCharsets.UTF_8));
      }
    }
    return stored;
  }

  private static String join(SortedMap<String, String> samples) {
    StringBuilder all = new StringBuilder();
    samples.forEach((name, text) -> all.append("== ").append(name).append('\n').append(text));
    return all.toString();
  }
}
