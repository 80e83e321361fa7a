package org.personalcontainers.cli.stack;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.DeployStackRequest;
import org.personalcontainers.core.api.StackSource;
import org.personalcontainers.core.compose.GzipCodec;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.RenderResult;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.ExternalReferences;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.spec.tree.FileProblem;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack check}. */
final class StackCheckCommand implements CliCommand {
  private static final String OFFLINE = "--offline";

  @Override
  public CommandSpec spec() {
    CommandSpec spec =
        HelpPage.of(
            "pcctl stack check [FILE|DIRECTORY|STACK|URL|-] [OPTIONS]",
            List.of(
                "Reports the same errors and warnings as pcctl stack deploy, and changes nothing."
                    + " Exits with 0 if the file is valid.",
                "Without a cluster, it cannot check external networks and secrets, conflicts with"
                    + " other stacks, or your role."),
            List.of(
                "pcctl stack check blog.yml", "pcctl stack check . --set DOMAIN=blog.example.org"));
    return VariableOptions.addTo(spec)
        .addOption(
            CliOptions.value(
                "NAME",
                "Stack name (default: the file or directory name)",
                StackDeployCommand.NAME))
        .addOption(CliOptions.flag("Do not contact a cluster", OFFLINE))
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
    OutputFormat format = OutputFormat.of(args);
    ComposeInput compose = ComposeInput.of(args, console);
    StackName name =
        compose.name(
            Optional.<String>ofNullable(args.matchedOptionValue(StackDeployCommand.NAME, null))
                .or(compose::defaultName)
                .or(() -> Optional.of("stdin")));
    VariableValues values = new StackBuilder(name, compose).values(args, console);
    Optional<String> onCluster =
        CliOptions.isSet(args, OFFLINE)
            ? Optional.empty()
            : checkOnCluster(name, compose, values, args, console);
    String message = onCluster.orElseGet(() -> checkOffline(name, compose, values, console));
    MessageOutput.of("file", compose.label(), message).print(console.out(), format);
    return ExitCode.SUCCESS;
  }

  /** Sends the dry run of a deployment. Returns empty if no cluster is available to this user. */
  private static Optional<String> checkOnCluster(
      StackName name,
      ComposeInput compose,
      VariableValues values,
      ParseResult args,
      CliConsole console) {
    boolean connected = false;
    try (ApiClient client = new EndpointResolver(console).findManager(args).orElse(null)) {
      if (client == null) {
        return Optional.empty();
      }
      StackSource source = StackChangeFlow.fetchSource(client, name);
      connected = true;
      ValidatedStack stack = ValidatedStack.of(compose, values, source.settings());
      DeployStackRequest request = stack.toRequest(console);
      client
          .send(ApiEndpoints.DEPLOY_STACK.call(request).with(ApiParameters.STACK, name).dryRun())
          .notices()
          .forEach(console::warn);
      return Optional.of(describe(stack));
    } catch (CliException e) {
      if (connected || e.code() == ExitCode.INVALID_INPUT) {
        throw e;
      }
      console.warn(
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
