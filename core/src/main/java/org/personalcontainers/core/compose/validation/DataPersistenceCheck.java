package org.personalcontainers.core.compose.validation;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;

/** Warns about data that a service can lose. */
public record DataPersistenceCheck(ComposeDiagnostics diagnostics) {

  /** A well-known database image, from any registry or publisher, and its usual data paths. */
  private record Database(String name, Pattern image, List<String> directories) {
    Database(String name, String images, String... directories) {
      this(name, Pattern.compile("(?:.*/)?(?:" + images + ")(?:[:@].*)?"), List.of(directories));
    }

    /** Returns whether a mount at this path holds all or part of the data. */
    boolean storesDataIn(String target) {
      String mount = target.replaceAll("/*$", "") + "/";
      return directories.stream()
          .map(directory -> directory + "/")
          .anyMatch(directory -> directory.startsWith(mount) || mount.startsWith(directory));
    }
  }

  private static final List<Database> DATABASES =
      List.of(
          new Database(
              "PostgreSQL",
              "postgres|postgresql|postgis|pgvector|timescaledb",
              "/var/lib/postgresql",
              "/bitnami/postgresql"),
          new Database("MySQL", "mysql", "/var/lib/mysql", "/bitnami/mysql"),
          new Database("MariaDB", "mariadb", "/var/lib/mysql", "/bitnami/mariadb"),
          new Database("MongoDB", "mongo|mongodb", "/data/db", "/bitnami/mongodb"),
          new Database("Redis", "redis", "/data", "/bitnami/redis"),
          new Database("Valkey", "valkey", "/data", "/bitnami/valkey"),
          new Database(
              "InfluxDB",
              "influxdb",
              "/var/lib/influxdb",
              "/var/lib/influxdb2",
              "/var/lib/influxdb3"),
          new Database("Prometheus", "prometheus", "/prometheus"));

  /** Checks one mount of a service. */
  public void checkSource(ComposeNode service, ComposeNode node, ServiceMount mount) {
    // Swarm never restarts a container: the replacement gets a new anonymous volume.
    if (mount instanceof ServiceMount.Volume(var volume, _, _) && volume.isEmpty()) {
      diagnostics.warn(
          node,
          "this volume is anonymous and is deleted with its container",
          useNamedVolume(service, mount.target()));
    }
  }

  /** Returns the name of the database that keeps its data in this mount. */
  public static Optional<String> databaseIn(String image, String target) {
    return database(image).filter(found -> found.storesDataIn(target)).map(Database::name);
  }

  private static Optional<Database> database(String image) {
    return DATABASES.stream().filter(known -> known.image().matcher(image).matches()).findFirst();
  }

  private static String useNamedVolume(ComposeNode service, String target) {
    return "use a named volume, such as %s-data:%s".formatted(service.path().last(), target);
  }
}
