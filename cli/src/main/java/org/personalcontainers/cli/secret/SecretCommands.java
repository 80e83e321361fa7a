package org.personalcontainers.cli.secret;

import java.util.List;
import java.util.stream.Collectors;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.SecretApi;
import org.personalcontainers.core.api.workload.SecretList;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.StackName;

/** The {@code pcctl secret} command group. */
public final class SecretCommands {

  private SecretCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("set", "Create or update a secret", SecretCommands::setCommand)
        .add("ls", "List secrets", SecretCommands::listCommand)
        .add("rotate", "Change the value of an existing secret", SecretCommands::rotateCommand)
        .add("rm", "Remove a secret", SecretCommands::removeCommand);
  }

  private static CliCommand setCommand() {
    return SecretChangeFlow.command("pcctl secret set NAME [--from-file FILE | --random] [OPTIONS]")
        .description(
            """
            Prompts for the value or reads it from standard input. The value is never displayed. A
            stack with "secrets: {NAME: {external: true}}" can read it from /run/secrets/NAME.

            Services that already use the secret are updated according to their update_config.
            Overwriting a secret asks for confirmation, so scripts must pass --yes. To overwrite a
            secret with --random, use pcctl secret rotate.
            """)
        .examples(
            "pcctl secret set token",
            "pcctl secret set db.password --random",
            "pcctl secret set tls.key --from-file tls.key",
            "printf %s \"$TOKEN\" | pcctl secret set token")
        .runs(SecretChangeFlow::set);
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl secret ls [--output FORMAT]")
        .description("Shows which stacks use each secret. Secret values are never displayed.")
        .examples("pcctl secret ls", "pcctl secret ls --output json")
        .runs(SecretCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    SecretList response = cli.send(SecretApi.LIST_SECRETS);
    var rows = TextTable.builder("NAME", "UPDATED", "USER", "VERSION", "USED BY");
    for (SecretList.Secret secret : response.secrets()) {
      rows.add(listRow(secret));
    }
    return cli.print(response, rows.build());
  }

  private static List<String> listRow(SecretList.Secret secret) {
    var value = secret.value();
    return List.of(
        secret.name().value(),
        value.map(current -> StateLabels.time(current.at())).orElse("unreadable; set it again"),
        value.map(SecretList.Version::by).orElse(""),
        value.map(current -> String.valueOf(current.number())).orElse(""),
        secret.stacks().stream().map(StackName::value).collect(Collectors.joining(", ")));
  }

  private static CliCommand rotateCommand() {
    return SecretChangeFlow.command(
            "pcctl secret rotate NAME [--from-file FILE | --random] [OPTIONS]")
        .description(
            """
            Works like pcctl secret set. It asks for confirmation, so scripts must pass --yes. Use
            --dry-run to list the services that would be updated. If another system checks the
            secret, such as a database password, change the value there too. Swarm keeps the
            previous value for rollback until those services are updated again.
            """)
        .examples(
            "pcctl secret rotate token",
            "pcctl secret rotate token --random --dry-run",
            "pcctl secret rotate tls.key --from-file tls.key")
        .runs(SecretChangeFlow::rotate);
  }

  private static CliCommand removeCommand() {
    return CliCommand.of("pcctl secret rm NAME [OPTIONS]")
        .description("Fails if a stack uses the secret. The value cannot be restored.")
        .examples("pcctl secret rm token", "pcctl secret rm token --dry-run")
        .add(CliOptions.yes(), CliOptions.dryRun())
        .add(OutputFormat.option(), EndpointResolver.option())
        .argument("NAME", "Secret name")
        .runs(SecretCommands::remove);
  }

  private static ExitCode remove(Invocation cli) {
    SecretName name = SecretChangeFlow.parseName(cli);
    ApiCall<NoBody, NoBody> request = SecretApi.REMOVE_SECRET.with(ApiParameters.SECRET, name);
    if (cli.isDryRun()) {
      cli.send(request.dryRun());
      return printRemoval(name, "would be removed", cli);
    }
    String question =
        "Permanently remove secret " + name + " from cluster " + cli.client().cluster() + "?";
    if (!cli.confirm(question)) {
      return ExitCode.FAILURE;
    }
    cli.send(request);
    return printRemoval(name, "removed", cli);
  }

  private static ExitCode printRemoval(SecretName name, String result, Invocation cli) {
    String message = "Secret " + name + " " + result + ".";
    return cli.printMessage("secret", name.value(), message);
  }
}
