package org.personalcontainers.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.CliResult;
import org.personalcontainers.cli.change.ReconcileProgressWatcher;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.output.OutputFormat;

final class FailoverTransportTest {
  @TempDir private Path directory = Path.of("");

  /**
   * Without the option, the command would use another cluster on a manager node or with another
   * current context.
   */
  @Test
  void resumeHintIncludesContext() {
    CliConsole console =
        new CliConsole(
            InputStream.nullInputStream(),
            System.out,
            System.err,
            new CliResult.FakeEnvironment(Map.of(), CliEnvironment.OutputKind.PIPE));
    ClusterContext office = new ClusterContext(directory.resolve("office"));
    FailoverTransport transport =
        new FailoverTransport(
            office,
            url -> {
              throw new AssertionError(url);
            },
            System.err);
    try (ApiClient client = new ApiClient(transport, console);
        ReconcileProgressWatcher watch =
            new ReconcileProgressWatcher(client, console, OutputFormat.TABLE)) {
      Thread.currentThread().interrupt();
      CliException stopped = assertThrows(CliException.class, () -> watch.awaitConvergence(0));
      assertEquals(
          "interrupted\n"
              + "The cluster continues in the background. To resume watching, run: pcctl cluster"
              + " status --watch --context office",
          stopped.getMessage());
    }
  }
}
