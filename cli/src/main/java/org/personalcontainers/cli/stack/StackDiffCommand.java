package org.personalcontainers.cli.stack;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack diff}. */
final class StackDiffCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    CommandSpec spec =
        HelpPage.of(
            "pcctl stack diff [FILE|DIRECTORY|STACK|URL|-] [OPTIONS]",
            List.of(
                "Compares each service with the running stack, and the file with the last deployed"
                    + " file.",
                "This command never prompts and changes nothing."),
            List.of("pcctl stack diff blog.yml", "pcctl stack diff core"));
    return VariableOptions.addTo(spec)
        .addOption(
            CliOptions.value(
                "NAME",
                "Stack name (default: the file or directory name)",
                StackDeployCommand.NAME))
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option())
        .addOption(
            CliOptions.flag(
                "Assume that the services with a build key are built", StackBuilder.BUILD))
        .addPositional(
            CliOptions.positional(
                0,
                "0..1",
                "FILE",
                "Compose file, directory, https:// URL, built-in stack, or - for standard input"
                    + " (default: the current directory)"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    ComposeInput compose = ComposeInput.of(args, console);
    StackName name =
        compose.name(Optional.ofNullable(args.matchedOptionValue(StackDeployCommand.NAME, null)));
    return StackChangeFlow.diff(
        name, compose, new StackBuilder(name, compose).values(args, console), args, console);
  }
}
