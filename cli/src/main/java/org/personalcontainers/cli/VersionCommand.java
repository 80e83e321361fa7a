package org.personalcontainers.cli;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.KeyValueOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.process.BuildVersion;

/** {@code pcctl version}. */
final class VersionCommand {

  private VersionCommand() {}

  static CliCommand command() {
    return CliCommand.of("pcctl version [--output FORMAT]")
        .examples("pcctl version", "pcctl version --output json")
        .add(OutputFormat.option())
        .runs(VersionCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    SequencedMap<String, String> fields = new LinkedHashMap<>();
    fields.put("pcctl", BuildVersion.NUMBER);
    fields.put("java", System.getProperty("java.runtime.version"));
    new KeyValueOutput(fields).print(cli.out(), cli.format());
    return ExitCode.SUCCESS;
  }
}
