package org.personalcontainers.core.compose.database;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * How a service is backed up, according to its image and its service or container labels.
 *
 * @param stop whether its stack stops during a backup
 * @param excludes paths in the container
 * @param dump a shell command that prints a dump
 */
public record BackupLabels(
    boolean enabled,
    boolean stop,
    List<String> excludes,
    Optional<String> dump,
    Optional<DatabaseEngine> database) {
  public static final String LABEL = "org.personalcontainers.backup";
  private static final List<String> SUFFIXES =
      List.of("", ".stop", ".exclude", ".dump", ".database");

  public static BackupLabels of(ComposeService service) {
    Map<String, String> labels = new TreeMap<>(service.metadata().labels());
    labels.putAll(service.metadata().deployLabels());
    return of(labels, service.image());
  }

  /** Throws {@link InvalidValueException} for an invalid label. */
  public static BackupLabels of(Map<String, String> labels, String image) {
    for (String name : labels.keySet()) {
      if (name.startsWith(LABEL) && !SUFFIXES.contains(name.substring(LABEL.length()))) {
        throw new InvalidValueException(
            "unknown label " + name,
            "use " + LABEL + ", or add .stop, .exclude, .dump or .database");
      }
    }
    List<String> excludes =
        Stream.of(labels.getOrDefault(LABEL + ".exclude", "").split(",", -1))
            .map(path -> path.strip().replaceFirst("/$", ""))
            .filter(path -> !path.isEmpty())
            .toList();
    if (!excludes.stream().allMatch(path -> path.matches("(/(?!\\.\\.?(/|$))[^/]+)+"))) {
      throw new InvalidValueException(
          "invalid value of " + LABEL + ".exclude",
          "use absolute paths in the container, such as /cache,/data/tmp");
    }
    String database = keyword(labels, ".database", "", "postgresql", "mariadb", "mongodb", "none");
    return new BackupLabels(
        keyword(labels, "", "true", "false").equals("true"),
        keyword(labels, ".stop", "false", "true").equals("true"),
        excludes,
        Optional.ofNullable(labels.get(LABEL + ".dump")),
        database.isEmpty()
            ? DatabaseEngine.ofImage(image)
            : Stream.of(DatabaseEngine.values())
                .filter(it -> it.keyword().equals(database))
                .findFirst());
  }

  /** The first choice is the default. */
  private static String keyword(Map<String, String> labels, String suffix, String... choices) {
    String value = labels.getOrDefault(LABEL + suffix, choices[0]);
    if (!List.of(choices).contains(value)) {
      throw new InvalidValueException(
          "invalid value of " + LABEL + suffix,
          Stream.of(choices)
              .filter(it -> !it.isEmpty())
              .collect(Collectors.joining(", ", "use one of: ", "")));
    }
    return value;
  }
}
