package org.personalcontainers.core.compose.database;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.image.ImageDetails;

/** The databases that the cluster recognizes. It waits until they are ready, and dumps them. */
public enum DatabaseEngine {
  POSTGRESQL(
      "postgres|postgresql|postgis|pgvector|pgvecto-rs|vchord-postgres|pgautoupgrade|timescaledb",
      "/var/lib/postgresql(/data(/pgdata)?|/[0-9]+(/docker)?)?",
      "postgres"),
  /** Includes MySQL. */
  MARIADB("mariadb|mysql", "/var/lib/mysql", "mariadbd|mysqld"),
  MONGODB("mongo|mongodb", "/data/db", "mongod");

  /** The service label of a database whose tasks run only when it accepts connections. */
  public static final String LABEL = "org.personalcontainers.database";

  /** A deployment fails if the container of a database is not ready after this time. */
  public static final Duration START_TIMEOUT = Duration.ofMinutes(10);

  @SuppressWarnings("ImmutableEnumChecker") // Pattern is immutable.
  private final Pattern image;

  private final String dataDirectory;

  private final String server;

  DatabaseEngine(String images, String dataDirectory, String server) {
    this.image = Pattern.compile("(?:.*/)?(?:" + images + ")(?:[:@].*)?");
    this.dataDirectory = dataDirectory;
    this.server = server;
  }

  /** Recognizes an image from any registry or publisher. */
  public static Optional<DatabaseEngine> ofImage(String image) {
    return Stream.of(values()).filter(engine -> engine.image.matcher(image).matches()).findFirst();
  }

  /** Returns whether the official image keeps its data in a mount at this path. */
  public boolean isDataDirectory(String target, Map<String, String> environment) {
    return configuredDirectory(environment)
        .map(path -> (path + "/").startsWith(target.replaceFirst("/*$", "/")))
        .orElseGet(() -> target.matches(dataDirectory + "/?"));
  }

  /** Returns the data directory that the environment sets. */
  public Optional<String> configuredDirectory(Map<String, String> environment) {
    return Optional.ofNullable(environment.get("PGDATA"))
        .filter(path -> this == POSTGRESQL && path.startsWith("/"))
        .map(ImageDetails::normalize);
  }

  /** Returns whether a command that starts with this word runs the server, and not a client. */
  public boolean startsServer(String firstWord) {
    return firstWord.startsWith("-") || firstWord.matches("(.*/)?(" + server + ")");
  }

  public String keyword() {
    return name().toLowerCase(Locale.ROOT);
  }
}
