package org.personalcontainers.cli.stack;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.StackSource;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.rendered.GzipCodec;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.ExternalReferences;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.value.StackName;

/** The {@code pcctl stack} commands that read a compose file. */
final class ComposeCommands {
  static final String NAME = "--name";
  private static final String OFFLINE = "--offline";

  private ComposeCommands() {}

  static CliCommand deployCommand() {
    return CliCommand.change("pcctl stack deploy [FILE|DIRECTORY|STACK|URL|-] [OPTIONS]")
        .description(
            """
            Variables are read from .env next to the file, --env-file and --set; later sources win.
            Configs, secrets and env_file entries are uploaded. A relative bind mount of a small
            file becomes a config. A directory is uploaded to /opt/docker/services/STACK, unless it
            already exists there. An empty or missing one that a service writes to becomes a block
            volume.

            Waits until all services are running, or shows why they are not. A failed update is
            rolled back. Deploying an unchanged stack restarts nothing.
            """)
        .examples(
            "pcctl stack deploy core",
            "pcctl stack deploy blog.yml",
            "pcctl stack deploy --domain git.example.org",
            "pcctl stack deploy --storage ./media=shared",
            "pcctl stack deploy --build",
            "pcctl stack deploy -c docker-compose.yml blog",
            "pcctl stack deploy . --name blog --set DOMAIN=blog.example.org",
            "pcctl stack deploy blog.yml --dry-run",
            "cat blog.yml | pcctl stack deploy - --name blog")
        .with(VariableOptions::addTo)
        .option("NAME", "Stack name (default: the project, file or directory name)", NAME)
        .add(CliOptions.noBackup())
        .flag("Build the services that have a build key, and push their images", StackBuilder.BUILD)
        .flag("Also upload new and changed files to directories that exist", LocalBindUploads.SYNC)
        .optionalArgument(
            "FILE",
            "Compose file, directory, https:// URL, built-in stack, or - for standard input"
                + " (default: the current directory)")
        .runs(ComposeCommands::deploy);
  }

  private static ExitCode deploy(Invocation cli) {
    ComposeInput compose = ProjectLoader.load(cli);
    StackName name = compose.name(cli.option(NAME));
    return StackChangeFlow.deploy(name, compose, ComposeVariables.resolve(cli, compose), cli);
  }

  static CliCommand diffCommand() {
    return CliCommand.of("pcctl stack diff [FILE|DIRECTORY|STACK|URL|-] [OPTIONS]")
        .description(
            """
            Compares each service with the running stack, and the file with the last deployed file.
            This command never prompts and changes nothing.
            """)
        .examples("pcctl stack diff blog.yml", "pcctl stack diff core")
        .with(VariableOptions::addTo)
        .option("NAME", "Stack name (default: the project, file or directory name)", NAME)
        .add(OutputFormat.option(), EndpointResolver.option())
        .flag("Assume that the services with a build key are built", StackBuilder.BUILD)
        .optionalArgument(
            "FILE",
            "Compose file, directory, https:// URL, built-in stack, or - for standard input"
                + " (default: the current directory)")
        .runs(ComposeCommands::diff);
  }

  private static ExitCode diff(Invocation cli) {
    ComposeInput compose = ProjectLoader.load(cli);
    StackName name = compose.name(cli.option(NAME));
    return StackChangeFlow.diff(name, compose, new StackBuilder(name, compose).values(cli), cli);
  }

  static CliCommand configCommand() {
    return CliCommand.of("pcctl stack config [FILE|DIRECTORY] [OPTIONS]")
        .description(
            """
            Prints the file that pcctl stack deploy sends: merged with its override file, and with the files that it includes
            and extends. Errors in a merged file refer to these lines. Variables are not replaced.
            """)
        .examples("pcctl stack config", "pcctl stack config blog | cat -n")
        .with(VariableOptions::addTo)
        .optionalArgument("FILE", "Compose file or directory (default: the current directory)")
        .runs(cli -> {
          cli.out().print(ProjectLoader.load(cli).text());
          return ExitCode.SUCCESS;
        });
  }

  static CliCommand checkCommand() {
    return CliCommand.of("pcctl stack check [FILE|DIRECTORY|STACK|URL|-] [OPTIONS]")
        .description(
            """
            Reports the same errors and warnings as pcctl stack deploy, and changes nothing. Exits
            with 0 if the file is valid. Without a cluster, it cannot check external networks and
            secrets, conflicts with other stacks, or your role.
            """)
        .examples("pcctl stack check blog.yml", "pcctl stack check . --set DOMAIN=blog.example.org")
        .with(VariableOptions::addTo)
        .option("NAME", "Stack name (default: the project, file or directory name)", NAME)
        .flag("Do not contact a cluster", OFFLINE)
        .add(OutputFormat.option(), EndpointResolver.option())
        .flag("Assume that the services with a build key are built", StackBuilder.BUILD)
        .optionalArgument(
            "FILE",
            "Compose file, directory, https:// URL, built-in stack, or - for standard input"
                + " (default: the current directory)")
        .runs(ComposeCommands::check);
  }

  private static ExitCode check(Invocation cli) {
    ComposeInput compose = ProjectLoader.load(cli);
    StackName name =
        compose.name(cli.option(NAME).or(compose::defaultName).or(() -> Optional.of("stdin")));
    VariableValues values = new StackBuilder(name, compose).values(cli);
    Optional<String> onCluster =
        cli.isSet(OFFLINE) ? Optional.empty() : checkOnCluster(name, compose, values, cli);
    String message = onCluster.orElseGet(() -> checkOffline(name, compose, values, cli.console()));
    return cli.printMessage("file", compose.label(), message);
  }

  /** Sends the dry run of a deployment. Returns empty if no cluster is available to this user. */
  private static Optional<String> checkOnCluster(
      StackName name, ComposeInput compose, VariableValues values, Invocation cli) {
    boolean connected = false;
    try (ApiClient client =
        new EndpointResolver(cli.console()).findManager(cli.args()).orElse(null)) {
      if (client == null) {
        return Optional.empty();
      }
      StackSource source = StackChangeFlow.fetchSource(client, name);
      connected = true;
      ValidatedStack stack = ValidatedStack.of(compose, values, source.settings());
      DeployStackRequest request = stack.toRequest(cli.console());
      client
          .send(WorkloadApi.DEPLOY_STACK.call(request).with(ApiParameters.STACK, name).dryRun())
          .notices()
          .forEach(cli::warn);
      return Optional.of(describe(stack));
    } catch (CliException e) {
      if (connected || e.code() == ExitCode.INVALID_INPUT) {
        throw e;
      }
      cli.warn(
          "checking without the cluster: "
              + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
      return Optional.empty();
    }
  }

  private static String checkOffline(
      StackName name, ComposeInput compose, VariableValues values, CliConsole console) {
    ValidatedStack stack =
        ValidatedStack.of(compose, values, VariableValues.builtIn(name).byName());
    Map<LocalFilePath, byte[]> files = new TreeMap<>();
    stack
        .toRequest(console)
        .files()
        .forEach((path, text) -> files.put(path, GzipCodec.decode(text)));
    if (ComposeYaml.render(stack.file(), name, files)
        instanceof RenderResult.Invalid(var problems)) {
      throw CliException.invalidFile(problems.getFirst().file(), problems);
    }
    stack.notices().stream().map(FileProblem::withRemedyLine).forEach(console::warn);
    String externals =
        ExternalReferences.of(stack.file()).stream()
            .map(reference -> reference.resource().toString())
            .collect(Collectors.joining(", "));
    return describe(stack) + (externals.isEmpty() ? "" : "; the cluster must have " + externals);
  }

  private static String describe(ValidatedStack stack) {
    int fileCount = stack.file().requiredFiles().size();
    return "%s is valid: %s%s"
        .formatted(
            stack.compose().label(),
            count(stack.file().services().size(), "service"),
            fileCount == 0 ? "" : ", " + count(fileCount, "file") + " referenced");
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
