package org.personalcontainers.core.compose;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The databases that a backup dumps. */
public enum DatabaseEngine {
  POSTGRESQL(
      "postgres|postgresql|postgis|pgvector|pgvecto-rs|vchord-postgres|pgautoupgrade|timescaledb",
      "/var/lib/postgresql(/data(/pgdata)?|/[0-9]+(/docker)?)?"),
  /** Includes MySQL. */
  MARIADB("mariadb|mysql", "/var/lib/mysql"),
  MONGODB("mongo|mongodb", "/data/db");

  @SuppressWarnings("ImmutableEnumChecker") // Pattern is immutable.
  private final Pattern image;

  private final String dataDirectory;

  DatabaseEngine(String images, String dataDirectory) {
    this.image = Pattern.compile("(?:.*/)?(?:" + images + ")(?:[:@].*)?");
    this.dataDirectory = dataDirectory;
  }

  /** Recognizes an image from any registry or publisher. */
  public static Optional<DatabaseEngine> ofImage(String image) {
    return Stream.of(values()).filter(engine -> engine.image.matcher(image).matches()).findFirst();
  }

  /** Returns whether the official image keeps its data in a mount at this path. */
  public boolean isDataDirectory(String target, Map<String, String> environment) {
    return (this == POSTGRESQL && environment.containsKey("PGDATA"))
        ? Path.of(environment.get("PGDATA")).startsWith(target)
        : target.matches(dataDirectory + "/?");
  }

  public String keyword() {
    return name().toLowerCase(Locale.ROOT);
  }
}
