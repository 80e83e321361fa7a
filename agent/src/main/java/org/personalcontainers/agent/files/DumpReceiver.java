package org.personalcontainers.agent.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.personalcontainers.core.api.workload.ImportMessages;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.compose.database.DatabaseScripts;

/** Replaces the content of a mount with a new database that has loaded the upload. */
record DumpReceiver(FileScript.Place place, boolean isShared, ImportMessages.Dump dump)
    implements UploadReceiver {
  /** The server logs to standard error, and the cause of a failure is at its end. */
  private static final String LOAD =
      """
      trap 'rm -f "$0" "$0.log"' EXIT
      docker run --interactive --env-file="$0" "$@" > "$0.log" 2>&1 || { tail -c 290 "$0.log" >&2; exit 1; }
      """;

  private String container() {
    return "pcctl-import-" + ContentHash.of(place.root().toString()).value().substring(0, 12);
  }

  private Path environmentFile() {
    return Path.of("/run/personal-containers", container());
  }

  @Override
  public FileScript start(BooleanSupplier isLate) throws IOException, InterruptedException {
    cleanUp(isLate);
    place.run("find . -mindepth 1 -delete; chown -- \"$argument\" .", dump.owner(), isLate);
    Files.createFile(
        environmentFile(),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.write(environmentFile(), environment());
    List<String> server = new ArrayList<>(dump.command());
    if (dump.engine() == DatabaseEngine.MARIADB) {
      // A row can be twice as large in the dump, and one sync at the end is enough.
      server.addAll(List.of("--max-allowed-packet=1G", "--loose-debug-no-sync"));
    }
    List<String> command =
        new ArrayList<>(
            List.of(
                "sh",
                "-c",
                LOAD,
                environmentFile().toString(),
                "--name=" + container(),
                "--user=" + dump.user(),
                // The dump has what the image's initialization scripts have created.
                "--tmpfs=/docker-entrypoint-initdb.d",
                "--volume=" + place.root() + ":" + dump.directory()));
    command.addAll(
        DatabaseScripts.isolatedRun(
            dump.engine(),
            dump.engine() == DatabaseEngine.MARIADB ? "import" : "load",
            dump.image().value(),
            server));
    return new FileScript(command, place.isDetached(), isLate);
  }

  /** The last value of a variable counts. The dump creates PostgreSQL's databases. */
  private List<String> environment() {
    List<String> all = new ArrayList<>(dump.environment());
    if (dump.engine() == DatabaseEngine.POSTGRESQL) {
      String arguments = "POSTGRES_INITDB_ARGS=";
      all.add(
          all.stream().filter(it -> it.startsWith(arguments)).findFirst().orElse(arguments)
              + " --no-sync");
      all.add("POSTGRES_DB=postgres");
    }
    return all;
  }

  @Override
  public void complete(BooleanSupplier isLate) throws IOException, InterruptedException {
    place.run(isShared ? "find . -type f -exec sync {} +" : "sync --file-system .", "", isLate);
  }

  @Override
  public void cleanUp(BooleanSupplier isLate) throws IOException, InterruptedException {
    String script =
        "rm -f \"$1\" \"$1.log\"; docker rm --force --volumes \"$0\" 2> /dev/null; true";
    try (FileScript removal =
        new FileScript(
            List.of("sh", "-c", script, container(), environmentFile().toString()),
            () -> false,
            isLate)) {
      removal.await();
    }
  }
}
