package org.personalcontainers.agent.background;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.personalcontainers.agent.backup.Restic;

/** Lists and inspects the files of a container through a sandbox. */
record FileScanner(Path source, List<String> excludes) {
  /** dd does not wait for the writer of a FIFO. */
  private static final String PRINT_SQLITE =
      """
      for file; do
        [ "$(dd if="$file" iflag=nonblock,nofollow bs=15 count=1 status=none)" != "SQLite format 3" ] || printf '%s\\0' "$file"
      done
      """;

  /** Passes each regular file and its size to the visitor. */
  void walk(ObjLongConsumer<Path> visitor) throws IOException {
    List<String> find = new ArrayList<>(List.of("find", source.toString()));
    excludes.forEach(path ->
        find.addAll(
            List.of("-path", Restic.literal(source.resolve(path).toString()), "-prune", "-o")));
    find.addAll(List.of("-type", "f", "-printf", "%s %p\\0"));
    read(
        find,
        List.of(),
        line -> {
          int space = line.indexOf(' ');
          visitor.accept(
              Path.of(line.substring(space + 1)), Long.parseLong(line.substring(0, space)));
        });
  }

  /** Returns the files that begin with the header of a SQLite database. */
  List<Path> sqliteDatabases(Collection<Path> files) throws IOException {
    List<Path> found = new ArrayList<>();
    if (!files.isEmpty()) {
      read(
          List.of("xargs", "-0", "sh", "-c", PRINT_SQLITE, "sh"),
          files,
          line -> found.add(Path.of(line)));
    }
    return found;
  }

  private void read(List<String> program, Collection<Path> input, Consumer<String> consumer)
      throws IOException {
    Process process =
        new ProcessBuilder(
                Sandbox.reading(DataJobs.directoryOf(source))
                    .command(program.toArray(String[]::new)))
            .start();
    Thread.startVirtualThread(() -> {
      try (PrintStream out =
          new PrintStream(process.getOutputStream(), false, StandardCharsets.UTF_8)) {
        input.forEach(file -> out.print(file + "\0"));
      }
    });
    CompletableFuture<Optional<String>> error = new CompletableFuture<>();
    Thread.startVirtualThread(() ->
        error.completeAsync(
            () ->
                process
                    .errorReader(StandardCharsets.UTF_8)
                    .lines()
                    .filter(Restic.VANISHED.asPredicate().negate())
                    .reduce((first, _) -> first),
            Runnable::run));
    try (Scanner records =
        new Scanner(process.getInputStream(), StandardCharsets.UTF_8).useDelimiter("\0")) {
      records.forEachRemaining(consumer);
    }
    // Without the whole list, a database would be copied like any other file.
    if (error.join().isPresent() || process.onExit().join().exitValue() > 1) {
      throw new IOException(
          "cannot read the files in "
              + source
              + ": "
              + error.join().orElse("the program was killed"));
    }
  }
}
