package org.personalcontainers.core.compose.database;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The commands that dump and load a database in a container of its own image. */
public final class DatabaseScripts {
  /** Runs the server for one action, which gets the container's input and output. */
  private static final String WITH_SERVER =
      """
      engine=$1 action=$2; shift 2
      "$@" </dev/null >&2 &
      export SERVER_PID=$!
      until sh -c "$0" sh "${engine}_ready" </dev/null >/dev/null 2>&1; do
        kill -0 $SERVER_PID 2>/dev/null || exit 1
        sleep 1
      done
      sh -c "$0" sh "${engine}_$action"; result=$?
      kill $SERVER_PID; wait $SERVER_PID
      exit $result
      """;

  private DatabaseScripts() {}

  /** Returns the command for an action of database.sh, in a container that runs the server. */
  public static List<String> action(DatabaseEngine engine, String action) {
    return List.of("sh", "-c", script(), "sh", engine.keyword() + "_" + action);
  }

  /**
   * Returns the last arguments of {@code docker run} for a container that nothing else can reach,
   * and that exits after the action.
   *
   * @param server the image's entrypoint and its arguments
   */
  public static List<String> isolatedRun(
      DatabaseEngine engine, String action, String image, List<String> server) {
    return Stream.concat(
            Stream.of(
                "--rm",
                "--network=none",
                "--no-healthcheck",
                "--log-driver=none",
                "--shm-size=256m",
                "--entrypoint=sh",
                "--",
                image,
                "-c",
                WITH_SERVER,
                script(),
                engine.keyword(),
                action),
            server.stream())
        .toList();
  }

  private static String script() {
    try (InputStream in = DatabaseScripts.class.getResourceAsStream("database.sh")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
