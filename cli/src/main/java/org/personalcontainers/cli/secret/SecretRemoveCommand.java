package org.personalcontainers.cli.secret;

import java.util.List;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.spec.SecretName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl secret rm}. */
final class SecretRemoveCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl secret rm NAME [OPTIONS]",
            List.of("Fails if a stack uses the secret. The value cannot be restored."),
            List.of("pcctl secret rm token", "pcctl secret rm token --dry-run"))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun())
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option())
        .addPositional(CliOptions.positional(0, "1", "NAME", "Secret name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    SecretName name = SecretChangeFlow.parseName(args);
    ApiCall<NoBody, NoBody> request = ApiEndpoints.REMOVE_SECRET.with(ApiParameters.SECRET, name);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        client.send(request.dryRun());
        return printResult(name, "would be removed", console, format);
      }
      String question =
          "Permanently remove secret " + name + " from cluster " + client.cluster() + "?";
      if (ConfirmationPrompt.confirm(question, args, console) == ConfirmationPrompt.Choice.NO) {
        return ExitCode.FAILURE;
      }
      client.send(request);
      return printResult(name, "removed", console, format);
    }
  }

  private static ExitCode printResult(
      SecretName name, String result, CliConsole console, OutputFormat format) {
    String message = "Secret " + name + " " + result + ".";
    MessageOutput.of("secret", name.value(), message).print(console.out(), format);
    return ExitCode.SUCCESS;
  }
}
