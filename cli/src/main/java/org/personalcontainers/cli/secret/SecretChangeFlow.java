package org.personalcontainers.cli.secret;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.stack.StackProgressWatcher;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.SecretList;
import org.personalcontainers.core.api.SetSecretRequest;
import org.personalcontainers.core.api.SetSecretResult;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.SecretName;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Sets the value of a secret and waits until the stacks that use it are running again. */
record SecretChangeFlow(ApiClient client, ParseResult args, CliConsole console) {
  static CommandSpec helpPage(String synopsis, List<String> description, List<String> examples) {
    return SecretInput.addOptions(SpecChangeFlow.helpPage(synopsis, description, examples))
        .addPositional(
            CliOptions.positional(
                0, "1", "NAME", "Secret name: letters and digits, with . - or _ between them"));
  }

  /** Creates or updates a secret. A random value never replaces an existing one. */
  static ExitCode set(ParseResult args, CliConsole console) {
    SecretName name = parseName(args);
    return SecretInput.isRandom(args)
        ? createRandom(name, args, console)
        : execute(name, ApiEndpoints.SET_SECRET.with(ApiParameters.SECRET, name), args, console);
  }

  /** The manager rejects the request if the secret exists, so no confirmation is needed. */
  private static ExitCode createRandom(SecretName name, ParseResult args, CliConsole console) {
    SetSecretRequest request = SecretInput.readRequest(name.value(), args, console);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      return new SecretChangeFlow(client, args, console)
          .send(
              ApiEndpoints.SET_SECRET
                  .call(request)
                  .with(ApiParameters.SECRET, name)
                  .with(ApiParameters.CREATE_ONLY, true));
    }
  }

  static ExitCode rotate(ParseResult args, CliConsole console) {
    SecretName name = parseName(args);
    return execute(
        name, ApiEndpoints.ROTATE_SECRET.with(ApiParameters.SECRET, name), args, console);
  }

  /**
   * An interactive user confirms before entering the value. A script needs no confirmation if the
   * value is unchanged.
   */
  private static ExitCode execute(
      SecretName name,
      ApiCall<SetSecretRequest, SetSecretResult> call,
      ParseResult args,
      CliConsole console) {
    boolean interactive = console.isTerminal();
    if (interactive && confirmBeforeInput(name, args, console) == ConfirmationPrompt.Choice.NO) {
      return ExitCode.FAILURE;
    }
    SetSecretRequest request = SecretInput.readRequest(name.value(), args, console);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      SecretChangeFlow flow = new SecretChangeFlow(client, args, console);
      boolean confirmed =
          interactive
              || flow.confirmOverwrite(name, () -> flow.wouldChange(call.withBody(request)))
                  == ConfirmationPrompt.Choice.YES;
      return confirmed ? flow.send(call.withBody(request)) : ExitCode.FAILURE;
    }
  }

  private static ConfirmationPrompt.Choice confirmBeforeInput(
      SecretName name, ParseResult args, CliConsole console) {
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      return new SecretChangeFlow(client, args, console).confirmOverwrite(name, () -> true);
    }
  }

  /** Asks for confirmation, because the previous value cannot be restored. */
  private ConfirmationPrompt.Choice confirmOverwrite(SecretName name, BooleanSupplier overwrites) {
    if (CliOptions.isSet(args, CliOptions.DRY_RUN) || CliOptions.isSet(args, CliOptions.YES)) {
      return ConfirmationPrompt.Choice.YES;
    }
    return client.send(ApiEndpoints.LIST_SECRETS).secrets().stream()
        .filter(secret -> secret.name().equals(name) && overwrites.getAsBoolean())
        .findFirst()
        .map(secret -> ConfirmationPrompt.confirm(question(secret), args, console))
        .orElse(ConfirmationPrompt.Choice.YES);
  }

  private String question(SecretList.Secret secret) {
    String stacks =
        secret.stacks().stream().map(StackName::value).collect(Collectors.joining(", "));
    return "Cluster %s already has secret %s%s. Its current value will be lost. Continue?"
        .formatted(client.cluster(), secret.name(), stacks.isEmpty() ? "" : ", used by " + stacks);
  }

  private boolean wouldChange(ApiCall<SetSecretRequest, SetSecretResult> call) {
    return client.send(call.dryRun()).outcome() != Outcome.UNCHANGED;
  }

  static SecretName parseName(ParseResult args) {
    try {
      return new SecretName(args.matchedPositionalValue(0, ""));
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(String.valueOf(invalid.getMessage()));
    }
  }

  private ExitCode send(ApiCall<SetSecretRequest, SetSecretResult> call) {
    boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);
    SetSecretResult change = client.send(dryRun ? call.dryRun() : call);
    new ResponseOutput<>(JsonCodec.of(SetSecretResult.class), change, List.of(table(change)))
        .print(console.out(), OutputFormat.of(args));
    return dryRun || CliOptions.isSet(args, CliOptions.NO_WAIT) ? ExitCode.SUCCESS : watch(change);
  }

  private static TextTable table(SetSecretResult change) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of(change.secret() + " " + describeOutcome(change)));
    for (SetSecretResult.UpdatedStack updated : change.stacks()) {
      String services =
          updated.services().stream()
              .map(service -> updated.stack() + "_" + service)
              .collect(Collectors.joining(", "));
      rows.add(List.of("  updating " + (services.isEmpty() ? updated.stack() : services)));
    }
    for (StackName stack : change.deferred()) {
      rows.add(
          List.of("  " + stack + " will use the new value when it is next deployed or started"));
    }
    return new TextTable(rows);
  }

  private static String describeOutcome(SetSecretResult change) {
    return switch (change.outcome()) {
      case CHANGED -> "saved";
      case UNCHANGED -> "unchanged";
      case DRY_RUN -> "would be saved";
    };
  }

  /** Watches the stacks one at a time; the cluster updates them independently. */
  private ExitCode watch(SetSecretResult change) {
    return change.stacks().stream()
        .map(this::watch)
        .filter(code -> code != ExitCode.SUCCESS)
        .min(Comparator.comparingInt(ExitCode::number))
        .orElse(ExitCode.SUCCESS);
  }

  /**
   * If a stack was redeployed in the meantime, reports that and continues with the other stacks.
   */
  private ExitCode watch(SetSecretResult.UpdatedStack updated) {
    try {
      return new StackProgressWatcher(client, console, OutputFormat.of(args), updated.stack())
          .awaitRunning(updated.content());
    } catch (CliException error) {
      console.error(updated.stack() + ": " + error.getMessage());
      return error.code();
    }
  }
}
