package org.personalcontainers.lab.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/** The app in counter.yml, with each kind of database. Its stack has the name of the constant. */
enum CounterApp {
  /** Starts first: its installation syncs for minutes, and longer beside other writers. */
  MARIADB(
      "mariadb:11.8",
      "mariadb --skip-ssl -NB -h db -u root app -e",
      "/var/lib/mysql",
      "MARIADB_ROOT_PASSWORD_FILE: /run/secrets/counter-password, MARIADB_DATABASE: app"),
  POSTGRES(
      DatabaseStack.POSTGRES_IMAGE,
      "psql -qAt -F ' ' -h db -U postgres -d app -c",
      "/var/lib/postgresql/data",
      "POSTGRES_PASSWORD_FILE: /run/secrets/counter-password, POSTGRES_DB: app"),
  SQLITE(
      DatabaseStack.SQLITE_IMAGE,
      "sqlite3 -separator ' ' -cmd '.timeout 9000' -cmd '.output /dev/null' -cmd 'pragma journal_mode=wal' -cmd .output /data/db",
      "",
      "");

  static final String PASSWORD = "old-password-4711";
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private final String image;
  private final String client;
  private final String directory;
  private final String environment;

  CounterApp(String image, String client, String directory, String environment) {
    this.image = image;
    this.client = client;
    this.directory = directory;
    this.environment = environment;
  }

  static void loadImages(RealLab lab) {
    LabStack.loadImages(lab, "traefik", POSTGRES.image, MARIADB.image, SQLITE.image);
  }

  /** PostgreSQL's app also has a local volume. */
  String compose() {
    String database =
        """
        db:
          image: %s
          stop_signal: %s
          secrets: [counter-password]
          environment: {%s}
          volumes: ["data:%s"]
        """
            .formatted(image, this == POSTGRES ? "SIGINT" : "SIGTERM", environment, directory)
            .indent(2);
    try (InputStream file =
        Objects.requireNonNull(CounterApp.class.getResourceAsStream("counter.yml"))) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8)
          .replace("@IMAGE@", image)
          .replace("@CLIENT@", client)
          .replace(
              "@APP_MOUNT@",
              switch (this) {
                case POSTGRES -> "local:/local";
                case MARIADB -> "/opt/docker/services/mariadb/more:/more";
                case SQLITE -> "data:/data";
              })
          .replace("@DATABASE@", this == SQLITE ? "" : database);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String noteFile() {
    return "/opt/docker/services/" + this + "/files/note";
  }

  /**
   * Waits until the app answers over HTTPS with the note, and returns its rows, of which none is
   * missing.
   */
  long awaitRows(RealNode node, String note) {
    String host = this + ".lab.test";
    AtomicReference<String> answer = new AtomicReference<>("");
    Await.until(
        TIMEOUT,
        this + " to answer with " + note,
        () -> {
          answer.set(
              node.run(
                      "curl",
                      "-ksf",
                      "-m9",
                      "-u",
                      "admin:" + PASSWORD,
                      "--resolve",
                      host + ":443:127.0.0.1",
                      "https://" + host + "/cgi-bin/rows")
                  .text());
          return Objects.requireNonNull(answer.get()).matches("\\d+\\s\\d+ " + note);
        });
    String[] fields = Objects.requireNonNull(answer.get()).split("\\s", -1);
    if (!fields[0].equals(fields[1])) {
      throw new LabException(
          "%s has %s rows up to number %s".formatted(this, fields[0], fields[1]));
    }
    return Long.parseLong(fields[0]);
  }

  /** Runs a script in the container of a service, on whichever node it is. */
  String exec(RealNode node, String service, String script) {
    return node.output("pcctl", "stack", "exec", toString(), service, "sh", "-c", script);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
