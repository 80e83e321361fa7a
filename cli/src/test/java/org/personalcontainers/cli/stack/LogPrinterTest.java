package org.personalcontainers.cli.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.CliResult;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.core.compose.ServiceName;
import org.yaml.snakeyaml.Yaml;

final class LogPrinterTest {
  private static final StackLogs.Line LINE =
      new StackLogs.Line(
          Instant.EPOCH, new ServiceName("web"), "pi1", "t", StackLogs.Stream.STDOUT, "one");

  /** While following, a response arrives every few seconds. */
  @Test
  void separatesYamlDocumentsAndSkipsEmptyOnes() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);
    CliResult.FakeEnvironment environment =
        new CliResult.FakeEnvironment(Map.of(), CliEnvironment.OutputKind.PIPE);
    CliConsole console =
        new CliConsole(InputStream.nullInputStream(), printed, printed, environment);
    LogPrinter printer = new LogPrinter(console, OutputFormat.YAML);
    printer.print(new StackLogs(List.of(LINE), "1.0", List.of()));
    printer.print(new StackLogs(List.of(), "1.0", List.of()));
    printer.print(new StackLogs(List.of(LINE), "2.0", List.of()));
    List<Object> documents = new ArrayList<>();
    new Yaml().loadAll(out.toString(StandardCharsets.UTF_8)).forEach(documents::add);
    assertEquals(2, documents.size());
  }
}
