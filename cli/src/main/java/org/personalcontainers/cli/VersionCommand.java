package org.personalcontainers.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.KeyValueOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.process.BuildVersion;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl version}. */
final class VersionCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl version [--output FORMAT]",
            List.of(),
            List.of("pcctl version", "pcctl version --output json"))
        .addOption(OutputFormat.option());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    SequencedMap<String, String> fields = new LinkedHashMap<>();
    fields.put("pcctl", BuildVersion.NUMBER);
    fields.put("java", System.getProperty("java.runtime.version"));
    new KeyValueOutput(fields).print(console.out(), format);
    return ExitCode.SUCCESS;
  }
}
