package org.personalcontainers.cli.stack;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack deploy}. */
final class StackDeployCommand implements CliCommand {
  static final String NAME = "--name";

  @Override
  public CommandSpec spec() {
    CommandSpec spec =
        SpecChangeFlow.helpPage(
            "pcctl stack deploy [FILE|DIRECTORY|STACK|URL|-] [OPTIONS]",
            List.of(
                "Variables are read from .env next to the file, --env-file and --set; later sources"
                    + " win.",
                "Configs, secrets and env_file entries are uploaded. A relative bind mount of a"
                    + " small file becomes a config. A directory is uploaded to"
                    + " /opt/docker/services/STACK, unless it already exists there.",
                "",
                "Waits until all services are running, or shows why they are not. A failed update"
                    + " is rolled back.",
                "Deploying an unchanged stack restarts nothing."),
            List.of(
                "pcctl stack deploy core",
                "pcctl stack deploy blog.yml",
                "pcctl stack deploy --build",
                "pcctl stack deploy -c docker-compose.yml blog",
                "pcctl stack deploy . --name blog --set DOMAIN=blog.example.org",
                "pcctl stack deploy blog.yml --dry-run",
                "cat blog.yml | pcctl stack deploy - --name blog"));
    return VariableOptions.addTo(spec)
        .addOption(
            CliOptions.value("NAME", "Stack name (default: the file or directory name)", NAME))
        .addOption(CliOptions.noBackup())
        .addOption(
            CliOptions.flag(
                "Build the services that have a build key, and push their images",
                StackBuilder.BUILD))
        .addOption(
            CliOptions.flag(
                "Also upload new and changed files to directories that exist",
                LocalBindUploads.SYNC))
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
    StackName name = compose.name(Optional.ofNullable(args.matchedOptionValue(NAME, null)));
    return StackChangeFlow.deploy(
        name, compose, ComposeVariables.resolve(args, compose, console), args, console);
  }
}
